package dev.rediscover.server.migration;

import static dev.rediscover.server.migration.MigrationCluster.MOVING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Large collections migrate in small commands, while clients change them.
@Timeout(120)
final class LargeCollectionTest {
  private static final int SOURCE = 0;
  private static final int TARGET = 1;
  private static final int ELEMENTS = 600;
  private static final String PADDING = "x".repeat(5000);

  @TempDir private Path folder;

  /// In a line, `@` stands for the hash tag and `~` for the padding.
  private static List<String[]> commands(Stream<String> lines) {
    return lines
        .map(line -> line.replace("@", MOVING).replace("~", PADDING).split(" ", -1))
        .toList();
  }

  @Test
  void everyType_arrivesInPieces_withItsTtlsAndGroups() throws IOException {
    try (var cluster = new MigrationCluster(folder)) {
      var client = new ModelClient(cluster);
      for (String add :
          List.of(
              "RPUSH @list #~",
              "RPUSH @deleted #~",
              "SADD @set #~",
              "HSET @hash # ~",
              "ZADD @zset #.1 #~",
              "XADD @stream #-1 field ~")) {
        client.run(commands(IntStream.range(0, ELEMENTS).mapToObj(i -> add.replace("#", "" + i))));
      }
      client.run(
          commands(
              Stream.of(
                  "EXPIRE @list 1000",
                  "HEXPIRE @hash 1000 FIELDS 2 7 599",
                  "ZADD @zset inf top",
                  "XGROUP CREATE @stream group 0",
                  "XREADGROUP GROUP group reader COUNT 3 STREAMS @stream >",
                  "XDEL @stream 1-1")));

      var largest = new AtomicInteger();
      MigrationRelay relay = cluster.relay(TARGET);
      relay.runUntil(MigrationRelay.sync("BEGIN").negate());
      cluster.migrate(SOURCE, TARGET);
      relay.awaitStop();
      client.run(
          commands(
              Stream.of(
                  "LSET @list -1 changed",
                  "DEL @deleted",
                  "SREM @set 599~",
                  "RENAME @set @renamed",
                  "HSET @hash 598 changed",
                  "ZINCRBY @zset 1 0~",
                  "XADD @stream 900-1 field new")));
      relay.runUntil(command -> {
        largest.accumulateAndGet(command.length(), Math::max);
        return false;
      });
      cluster.awaitMigrationsEnded();

      assertThat(cluster.migration(SOURCE, "message")).isEmpty();
      assertThat(cluster.owner()).isEqualTo(TARGET);
      assertThat(largest).as("the size of the largest command").hasValueLessThan(64 << 10);
      client.checkAllNodes();
    }
  }
}
