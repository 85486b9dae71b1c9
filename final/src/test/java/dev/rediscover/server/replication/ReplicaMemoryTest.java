package dev.rediscover.server.replication;

import static dev.rediscover.server.testing.DataDirectories.assertRecovers;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.Engine;
import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FakeReplica;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a replica buffers of its primary's writes.
@Timeout(180)
final class ReplicaMemoryTest {
  private static final String OVERWRITE =
      "local v = string.rep('v', 50000) for i = 1, ARGV[1] do redis.call('SET', 'k', v .. i) end";

  @TempDir private Path primaryDir;
  @TempDir private Path replicaDir;

  private RunningServer primary() {
    return RunningServer.started("dir", primaryDir.toString(), "repl-diskless-sync", "no");
  }

  private static void follow(Wire replica, RunningServer primary) {
    replica.ask("REPLICAOF", "127.0.0.1", "" + primary.port());
    Poll.eventually("the link is up", () -> replica.ask("INFO").contains("link_status:up"));
    Poll.eventually(
        "the AOF has its base",
        () -> {
          String info = replica.ask("INFO");
          return info.contains("aof_rewrite_in_progress:0")
              && info.contains("aof_rewrite_scheduled:0");
        });
  }

  private static void overwrite(Wire primary, int times, Wire replica) {
    assertThat(primary.ask("EVAL", OVERWRITE, "0", "" + times)).isEqualTo("$-1\r\n");
    Poll.eventually(
        "the replica has the last value",
        () -> replica.ask("GET", "k").equals(primary.ask("GET", "k")));
  }

  @Test
  void transactionLargerThanTheHeap_isAppliedAndLogged() {
    List<String> heap = List.of("env", "_JAVA_OPTIONS=-Xmx48m -Xmn4m");
    try (RunningServer primary = primary();
        Wire wire = primary.connect();
        ServerProcess replica = ServerProcess.startIn(heap, replicaDir, "--appendonly", "yes");
        Wire toReplica = replica.connect()) {
      follow(toReplica, primary);
      overwrite(wire, 1100, toReplica);
      Poll.eventually(
          "the AOF is written", () -> toReplica.ask("INFO").contains("aof_buffer_length:0"));
      assertThat(primary.info("sync_full")).isEqualTo("1");
      assertThat(toReplica.ask("INFO")).contains("aof_last_write_status:ok");
    }
    assertRecovers(
        serverOn(replicaDir, "appendonly", "yes"), Map.of("k", "v".repeat(50_000) + 1100));
  }

  @Test
  void transactionWrittenInParts_isReplayed() {
    String[] settings = {
      "dir", replicaDir.toString(), "appendonly", "yes", "appendfsync", "always"
    };
    String last;
    try (RunningServer primary = primary();
        Wire wire = primary.connect();
        RunningServer replica = RunningServer.started(settings);
        Wire toReplica = replica.connect()) {
      limit(replica, 4 << 20);
      follow(toReplica, primary);
      overwrite(wire, 100, toReplica);
      last = wire.ask("GET", "k");
    }
    try (RunningServer restarted = RunningServer.started(settings)) {
      assertThat(restarted.ask("GET", "k")).isEqualTo(last);
    }
  }

  @Test
  void stalledReplicaOfAReplica_isDisconnectedAtTheCeiling() {
    int ceiling = 8 << 20;
    try (RunningServer primary = primary();
        Wire wire = primary.connect();
        RunningServer replica =
            RunningServer.started("dir", replicaDir.toString(), "repl-diskless-sync-delay", "0");
        Wire toReplica = replica.connect()) {
      follow(toReplica, primary);
      limit(replica, ceiling);
      try (FakeReplica _ = new FakeReplica(replica.port())) {
        for (int i = 0; i < 10; i++) {
          overwrite(wire, 60 + i, toReplica);
        }
        assertThat(replica.info("connected_slaves")).isEqualTo("0");
        assertThat(replica.infoNumber("repl_backlog_histlen")).isLessThan(ceiling);
      }
    }
  }

  /// Making room would take so many DELs that the replication backlog could not hold them.
  @Test
  void largeWriteThatAFullPrimaryRefuses_evictsAlmostNothing() {
    int keys = 300_000;
    try (RunningServer primary =
            RunningServer.started(
                "maxmemory-policy", "allkeys-lru", "repl-diskless-sync-delay", "0");
        Wire wire = primary.connect();
        FakeReplica _ = new FakeReplica(primary.port())) {
      wire.ask("DEBUG", "PAUSE-CRON", "1");
      wire.ask("DEBUG", "POPULATE", "" + keys, "key", "8");
      primary.runOnEngine(() -> {
        Engine engine = primary.node().engine;
        engine.budget().setCeiling(MemoryCeiling.fixed(engine.memory().liveBytes(), 8 << 20));
      });

      assertThat(wire.ask("SET", "large", "v".repeat(1 << 20))).startsWith("-OOM ");

      assertThat(Integer.parseInt(primary.info("evicted_keys"))).isLessThan(keys / 100);
      assertThat(wire.ask("SET", "small", "v")).isEqualTo("+OK\r\n");
    }
  }

  private static void limit(RunningServer server, long ceiling) {
    server.setCeiling(MemoryCeiling.fixed(ceiling, ceiling / 4));
  }
}
