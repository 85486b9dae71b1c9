package dev.rediscover.server.persistence;

import static dev.rediscover.server.testing.DataDirectories.OK;
import static dev.rediscover.server.testing.DataDirectories.awaitSameOffset;
import static dev.rediscover.server.testing.DataDirectories.start;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// FLUSHALL replaces the RDB file before it replies. Closing a [RunningServer] saves nothing, like
/// `kill -9`. A key that is written right after FLUSHALL would keep a background save from
/// finishing first, because of `rdb-key-save-delay`.
final class FlushAllTest {
  private static final String SAVE_POINT = "3600 1000000";

  @TempDir private Path dir;

  private static void saveAKeyAndStallLaterSaves(RunningServer server) {
    server.ask("SET", "flushed", "1");
    assertThat(server.ask("SAVE")).isEqualTo(OK);
    server.ask("CONFIG", "SET", "rdb-key-save-delay", "600000000");
  }

  private String keysAfterRestart() {
    try (RunningServer server = start(dir)) {
      return server.ask("DBSIZE").strip();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "FLUSHALL",
        "FLUSHALL ASYNC",
        "MULTI;FLUSHALL;EXEC",
        "EVAL \"return redis.call('FLUSHALL')\" 0",
        "BGSAVE;FLUSHALL",
        "BGREWRITEAOF;FLUSHALL"
      })
  void keysDoNotReturnAfterACrash(String commands) {
    String unsaved;
    try (RunningServer server = start(dir, "save", SAVE_POINT);
        Wire wire = server.connect()) {
      saveAKeyAndStallLaterSaves(server);

      wire.send(commands.replace(";", "\r\n") + "\r\nSET later 1\r\nECHO done\r\n");
      for (String line = wire.readLine(); !line.equals("done\r\n"); line = wire.readLine()) {
        assertThat(line).doesNotStartWith("-");
      }

      unsaved = server.info("rdb_changes_since_last_save");
    }
    assertThat(keysAfterRestart()).isEqualTo(":0");
    assertThat(unsaved).as("the later write").isEqualTo("1");
  }

  @Test
  void replicaSavesToo(@TempDir Path primaryDir) {
    try (RunningServer primary = start(primaryDir, "repl-diskless-sync-delay", "0");
        RunningServer replica = start(dir, "save", SAVE_POINT)) {
      primary.ask("SET", "flushed", "1");
      replica.ask("REPLICAOF", "127.0.0.1", "" + primary.port());
      awaitSameOffset(primary, replica);
      replica.awaitIdle();
      saveAKeyAndStallLaterSaves(replica);

      primary.ask("EVAL", "redis.call('FLUSHALL') redis.call('SET', 'later', 1)", "0");
      awaitSameOffset(primary, replica);
    }
    assertThat(keysAfterRestart()).isEqualTo(":0");
  }

  /// With the offset from before FLUSHALL, a restarted primary would let a replica that missed the
  /// command continue with the old keys.
  @Test
  void fileRecordsNoReplicationOffset(@TempDir Path replicaDir) throws IOException {
    try (RunningServer primary = start(dir, "save", SAVE_POINT, "repl-diskless-sync-delay", "0");
        RunningServer replica = start(replicaDir, "replicaof", "127.0.0.1 " + primary.port())) {
      awaitSameOffset(primary, replica);
      saveAKeyAndStallLaterSaves(primary);
      assertThat(Files.readString(dir.resolve("dump.rdb"), ISO_8859_1)).contains("repl-id");

      primary.ask("FLUSHALL");

      assertThat(Files.readString(dir.resolve("dump.rdb"), ISO_8859_1)).doesNotContain("repl-id");
    }
  }

  @Test
  void withoutSavePoints_theFileIsKept() {
    try (RunningServer server = start(dir)) {
      saveAKeyAndStallLaterSaves(server);
      assertThat(server.ask("FLUSHALL")).isEqualTo(OK);
    }
    assertThat(keysAfterRestart()).isEqualTo(":1");
  }

  @Test
  void replayFromTheAof_leavesTheFileAlone() {
    try (RunningServer server = start(dir, "appendonly", "yes")) {
      server.ask("FLUSHALL");
      saveAKeyAndStallLaterSaves(server);
    }
    start(dir, "appendonly", "yes", "save", SAVE_POINT).close();
    assertThat(keysAfterRestart()).isEqualTo(":1");
  }
}
