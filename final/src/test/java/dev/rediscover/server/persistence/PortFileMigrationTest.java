package dev.rediscover.server.persistence;

import static dev.rediscover.server.testing.DataDirectories.assertRecovers;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static dev.rediscover.server.testing.DataDirectories.start;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The `dump.port-N.rdb` that a server of version 1 used if `dump.rdb` was locked.
final class PortFileMigrationTest {
  private final String port = "" + FreePorts.next();
  private final String portFile = "dump.port-" + port + ".rdb";
  private final String keptFile = "dump.rdb.before-port-" + port;

  @TempDir private Path dir;

  @BeforeEach
  void savePortFile() throws IOException {
    save(portFile, "port file", 2000);
  }

  /// Writes an RDB file with the key `who`, and with this modification time.
  private void save(String file, String who, long second) throws IOException {
    try (RunningServer server = start(dir, "dbfilename", "new.rdb")) {
      server.ask("SET", "who", who);
      server.ask("SAVE");
    }
    Files.deleteIfExists(dir.resolve(file));
    Files.move(dir.resolve("new.rdb"), dir.resolve(file));
    Files.setLastModifiedTime(dir.resolve(file), FileTime.from(Instant.ofEpochSecond(second)));
  }

  private RunningServer onThePort() {
    return serverOn(dir, "port", port, "save", "3600 1");
  }

  @Test
  void portFileAlone_isRenamed() {
    assertRecovers(onThePort(), Map.of("who", "port file"));
    assertThat(dir.toFile().list()).containsExactly("dump.rdb");
  }

  @Test
  void staleFile_isKept_andALaterRestoreIsLoaded() throws IOException {
    save("dump.rdb", "stale", 1000);
    assertRecovers(onThePort(), Map.of("who", "port file"));
    assertThat(dir.toFile().list()).containsExactlyInAnyOrder("dump.rdb", keptFile);

    save("dump.rdb", "backup", 500);
    assertRecovers(onThePort(), Map.of("who", "backup"));
  }

  @Test
  void restoredBackup_isRefused_untilTheOperatorChooses() throws IOException {
    save("dump.rdb", "backup", 3000);
    assertThatThrownBy(() -> onThePort().begun().close())
        .hasMessageContainingAll("dump.rdb is newer", "move " + portFile, "dbfilename");

    assertRecovers(serverOn(dir, "port", port, "dbfilename", portFile), Map.of("who", "port file"));
    Files.delete(dir.resolve(portFile));
    assertRecovers(onThePort(), Map.of("who", "backup"));
  }

  @Test
  void fileOfARunningServer_isLeftAlone() throws IOException {
    save("dump.rdb", "other", 1000);
    try (RunningServer _ = start(dir, "save", "3600 1")) {
      assertRecovers(onThePort(), Map.of("who", "port file"));
    }
    assertRecovers(serverOn(dir), Map.of("who", "other"));
  }

  @Test
  void serverWhoseFileWasReplaced_isToldWhereItsDataIs() throws IOException {
    save("dump.rdb", "other", 1000);
    onThePort().begun().close();

    assertThatThrownBy(() -> start(dir).close()).hasMessageContainingAll(keptFile, "dbfilename");
    assertRecovers(serverOn(dir, "dbfilename", keptFile), Map.of("who", "other"));
  }

  @Test
  void portFileOfARunningServer_refusesTheReplacement() {
    try (RunningServer _ = start(dir, "dbfilename", portFile, "save", "3600 1")) {
      assertThatThrownBy(() -> onThePort().begun().close())
          .hasMessageContaining(portFile + " is in use");
    }
    assertThat(dir.toFile().list()).containsExactly(portFile);
  }
}
