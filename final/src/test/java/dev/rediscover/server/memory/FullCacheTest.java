package dev.rediscover.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.ServerBuild;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What large writes cost a full cache with a small heap, a replica and the AOF.
@Timeout(300)
final class FullCacheTest {
  private static final int MB = 1 << 20;
  private static final String VALUE = "v".repeat(10_000);

  private int keys;

  private static long evicted(CappedNode node) {
    return Long.parseLong(node.info("stats", "evicted_keys"));
  }

  /// Writes until keys are evicted, and waits for the replica.
  private void fill(CappedNode primary) {
    long before = evicted(primary);
    while (evicted(primary) < before + 100) {
      primary.send(
          IntStream.range(0, 50).mapToObj(_ -> new String[] {"SET", "k" + keys++, VALUE}).toList());
    }
    assertThat(primary.send(commands("SET small v", "WAIT 1 0"))).endsWith(":1\r\n");
  }

  private static List<String[]> commands(String... lines) {
    return List.of(lines).stream().map(line -> line.split(" ")).toList();
  }

  private static List<List<String[]>> writes(int bytes) {
    String value = "x".repeat(bytes);
    String elements = String.join(" ", Collections.nCopies(bytes / 1000, "x".repeat(1000)));
    return List.of(
        commands("SET large " + value),
        commands("RPUSH large " + elements),
        commands("SETRANGE large " + bytes + " x"),
        commands("MULTI", "HSET large field " + value, "EXEC"),
        commands("EVAL return(redis.call('SET','large',ARGV[1])) 0 " + value));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "64mb"})
  void largeWrite_evictsAtMostThreeTimesItsSize_orIsRefusedAndEvictsNothing(
      String maxmemory, @TempDir Path folder) {
    ServerBuild build = ServerBuild.cached().with("@jvm-flags").with("-Xmx128m");
    var primary = new CappedNode(() -> build, folder.resolve("primary"));
    var replica = new CappedNode(() -> build, folder.resolve("replica"));
    try {
      List<String> flags = new ArrayList<>(List.of("--appendonly", "yes"));
      Collections.addAll(flags, "--maxmemory", maxmemory, "--maxmemory-policy", "allkeys-lru");
      Collections.addAll(flags, "--auto-aof-rewrite-percentage", "0");
      Collections.addAll(flags, "--repl-diskless-sync-delay", "0");
      primary.start(flags);
      replica.start(List.of("--replicaof", "127.0.0.1 " + primary.port()));
      Poll.eventually(
          "it is in sync", () -> replica.reports("replication", "master_link_status:up"));
      for (int megabytes : new int[] {1, 8, 16}) {
        for (List<String[]> write : writes(megabytes * MB)) {
          fill(primary);
          long before = evicted(primary);
          primary.send(write);
          boolean isStored = primary.ask("EXISTS", "large").equals(":1\r\n");
          long evictedBytes = (evicted(primary) - before) * VALUE.length();
          assertThat(isStored || megabytes > 1).as("a write of 1 MiB is accepted").isTrue();
          // A cache that is full to the last byte evicts a few keys for any connection.
          assertThat(evictedBytes)
              .as("evicted for %s of %d MiB", write.getFirst()[0], megabytes)
              .isLessThanOrEqualTo(isStored ? 3L * megabytes * MB : MB / 8);
          primary.call("DEL", "large");
        }
      }
      primary.checkAlive();
    } finally {
      primary.kill();
      replica.kill();
    }
  }
}
