package dev.rediscover.server.persistence;

import static dev.rediscover.server.testing.DataDirectories.OK;
import static dev.rediscover.server.testing.DataDirectories.rewrite;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.persistence.FileDirectory;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.WindowsLikeFileSystem;
import dev.rediscover.storage.Disk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The file layer on a file system with the restrictions of Windows.
final class WindowsFilesTest {
  @TempDir private Path dir;
  private final WindowsLikeFileSystem windows = new WindowsLikeFileSystem();
  private final Disk disk = path -> FileDirectory.of(windows.wrap(path));

  @Test
  void theFileSystem_hasTheRestrictions() throws IOException {
    Path folder = windows.wrap(dir);
    assertThatThrownBy(() -> FileChannel.open(folder)).isInstanceOf(AccessDeniedException.class);
    FileDirectory files = FileDirectory.of(folder);
    files.create("new").close();
    try (var _ = files.create("open")) {
      assertThatThrownBy(() -> files.rename("new", "open"))
          .isInstanceOf(AccessDeniedException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", "no"})
  void snapshotsAndRewrites_replaceTheirFiles(String preamble) {
    for (int round = 0; round < 2; round++) {
      try (RunningServer server =
          serverOn(dir, "appendonly", "yes", "aof-use-rdb-preamble", preamble).on(disk).begun()) {
        for (int i = 1; i <= 2; i++) {
          assertThat(server.ask("INCR", "n")).isEqualTo(":" + (2 * round + i) + "\r\n");
          assertThat(server.ask("DEBUG", "RELOAD")).isEqualTo(OK);
          assertThat(rewrite(server)).isEqualTo("ok");
        }
      }
      assertThat(windows.openFiles()).isEmpty();
    }
  }

  @Test
  void singleFileAof_isAdopted() throws IOException {
    Files.writeString(dir.resolve("old.aof"), "*2\r\n$4\r\nINCR\r\n$1\r\nn\r\n");
    FileDirectory.of(windows.wrap(dir.resolve("parts")))
        .adopt(windows.wrap(dir.resolve("old.aof")), "old.aof");
    assertThat(dir.resolve("parts/old.aof")).exists();
  }

  @Test
  void backgroundSave_waitsWhileAReplicaReadsTheFile() {
    try (RunningServer server = serverOn(dir, "rdbcompression", "no").on(disk).begun()) {
      server.ask("SETRANGE", "large", "30000000", "x");
      try (Wire replica = server.connect()) {
        replica.sendCommand("SYNC").readUntil("$");
        server.ask("CONFIG", "SET", "save", "1 1");
        server.ask("DEL", "large");
        assertThat(server.ask("BGSAVE")).contains("already in progress");
      }
      server.await("the save ends", () -> dir.resolve("dump.rdb").toFile().length() < 1000);
      assertThat(server.info("rdb_last_bgsave_status")).isEqualTo("ok");
    }
  }
}
