package dev.rediscover.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The replication stream that a replica has not read does not count for `maxmemory`.
final class StalledReplicaTest {
  @Test
  void replicaThatReadsNothing_causesNoEviction(@TempDir Path dir) {
    try (RunningServer server =
            RunningServer.started(
                "dir", dir.toString(),
                "maxmemory-policy", "allkeys-random",
                "repl-backlog-size", "16kb",
                "repl-diskless-sync", "no");
        Wire wire = server.connect();
        Wire replica = server.connect()) {
      String value = "v".repeat(8 << 10);
      wire.ask("SET", "k", value);
      replica.sendCommand("PSYNC", "?", "-1");
      Poll.eventually("the replica is online", () -> wire.ask("INFO").contains("state=online"));
      long limit = Long.parseLong(server.info("used_memory")) + (128 << 10);
      wire.ask("CONFIG", "SET", "maxmemory", Long.toString(limit));

      while (Long.parseLong(server.info("mem_clients_slaves")) < 1 << 20) {
        for (int i = 0; i < 100; i++) {
          assertThat(wire.ask("SET", "k", value)).isEqualTo("+OK\r\n");
        }
      }
      assertThat(server.info("evicted_keys")).isEqualTo("0");
    }
  }
}
