package dev.rediscover.server.persistence;

import static dev.rediscover.server.testing.DataDirectories.assertRecovers;
import static dev.rediscover.server.testing.DataDirectories.awaitSameOffset;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The data of a full resync counts toward the replica's save points.
final class ResyncSaveTest {
  @Test
  void replicaOfAnIdlePrimary_savesAtItsSavePoint(@TempDir Path dir) {
    try (var primary = RunningServer.started("repl-diskless-sync-delay", "0");
        var replica = RunningServer.started("dir", dir.toString(), "save", "60 1")) {
      primary.ask("SET", "key", "value");
      replica.ask("REPLICAOF", "127.0.0.1", "" + primary.port());
      awaitSameOffset(primary, replica);

      replica.clock().advance(61_000);
      replica.runCron();
      replica.awaitIdle();

      assertThat(replica.info("rdb_saves")).isEqualTo("1");
    }
    assertRecovers(serverOn(dir), Map.of("key", "value"));
  }
}
