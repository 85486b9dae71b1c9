package dev.rediscover.server.persistence;

import static dev.rediscover.server.testing.DataDirectories.OK;
import static dev.rediscover.server.testing.DataDirectories.assertRecovers;
import static dev.rediscover.server.testing.DataDirectories.rewrite;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static dev.rediscover.server.testing.DataDirectories.start;
import static dev.rediscover.server.testing.DataDirectories.startWithAof;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.server.cluster.NodesFile;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two servers on one directory do not harm each other's data.
final class DirectoryLockTest {
  private static final String IN_USE = "in use by another";

  @TempDir private Path dir;

  private void assertProcessIsRefused(String... flags) {
    try (ServerProcess other = ServerProcess.startIn(dir, flags)) {
      assertThatThrownBy(other::port).hasMessageContaining(IN_USE);
      assertThat(other.exitCode()).isEqualTo(1);
    }
  }

  @Test
  void secondServerOnOneAof_isRefused_inThisJvmAndInAnother() {
    try (RunningServer first = startWithAof(dir)) {
      first.ask("SET", "a", "1");
      assertThatThrownBy(() -> startWithAof(dir).close()).hasMessageContaining(IN_USE);
      // The refusal within this JVM must not have dropped the operating system's lock.
      assertProcessIsRefused("--appendonly", "yes");
      first.ask("SET", "b", "1");
    }
    try (RunningServer again = startWithAof(dir)) {
      assertThat(again.ask("DBSIZE")).isEqualTo(":2\r\n");
    }
  }

  @Test
  void aofOfAnotherServer_isNeitherTurnedOnNorRewritten() {
    try (RunningServer first = startWithAof(dir);
        RunningServer second = start(dir)) {
      first.ask("SET", "a", "1");
      assertThat(second.ask("CONFIG", "SET", "appendonly", "yes")).startsWith("-ERR");
      assertThat(second.info("aof_enabled")).isEqualTo("0");
      assertThat(rewrite(second)).isEqualTo("err");
    }
    try (RunningServer again = startWithAof(dir)) {
      assertThat(again.ask("DBSIZE")).isEqualTo(":1\r\n");
    }
  }

  @Test
  void aofThatIsTurnedOnLater_isLocked_untilItIsTurnedOff() {
    try (RunningServer first = start(dir)) {
      assertThat(first.ask("CONFIG", "SET", "appendonly", "yes")).isEqualTo(OK);
      assertThatThrownBy(() -> startWithAof(dir).close()).hasMessageContaining(IN_USE);
      first.awaitIdle();
      first.ask("SET", "a", "1");
      first.ask("CONFIG", "SET", "appendonly", "no");
      Path lock = dir.resolve("appendonlydir.appendonly.aof.lock");
      first.await("the lock is released", () -> !Files.exists(lock));
      try (RunningServer second = startWithAof(dir)) {
        assertThat(second.ask("DBSIZE")).isEqualTo(":1\r\n");
        assertThat(rewrite(second)).isEqualTo("ok");
      }
      // The first server must read the manifest again.
      first.ask("SET", "b", "1");
      assertThat(rewrite(first)).isEqualTo("ok");
    }
    try (RunningServer again = startWithAof(dir)) {
      assertThat(again.ask("DBSIZE")).isEqualTo(":2\r\n");
    }
  }

  @Test
  void linkToTheAofDirectory_sharesItsLock(@TempDir Path other) throws IOException {
    try (RunningServer _ = startWithAof(dir)) {
      Files.createSymbolicLink(other.resolve("appendonlydir"), dir.resolve("appendonlydir"));
      assertThatThrownBy(() -> startWithAof(other).close()).hasMessageContaining(IN_USE);
      Files.delete(other.resolve("appendonlydir"));
    }
  }

  @Test
  void aofInTheDataDirectory_andTheSameOneNamedFromItsParent_excludeEachOther() throws IOException {
    Path inner = dir.resolve("appendonlydir");
    String[] inPlace = {"appendonly", "yes", "appenddirname", "."};
    try (RunningServer first = startWithAof(dir)) {
      first.ask("SET", "a", "1");
      assertThatThrownBy(() -> start(inner, inPlace).close()).hasMessageContaining(IN_USE);
    }
    Path leftByACrash = Files.createFile(dir.resolve("appendonlydir.appendonly.aof.lock"));
    try (RunningServer second = start(inner, inPlace)) {
      assertThat(second.ask("DBSIZE")).isEqualTo(":1\r\n");
      assertThat(leftByACrash).exists();
      assertThatThrownBy(() -> startWithAof(dir).close()).hasMessageContaining(IN_USE);
      assertProcessIsRefused("--appendonly", "yes");
    }
  }

  @Test
  void serversWithDifferentFileNames_shareADirectory() {
    try (RunningServer first = startWithAof(dir);
        RunningServer second = start(dir, "appendonly", "yes", "appendfilename", "other.aof")) {
      assertThat(rewrite(first)).isEqualTo("ok");
      assertThat(rewrite(second)).isEqualTo("ok");
    }
  }

  @Test
  void replacement_isRefused_untilTheOldServerHasExited() {
    String[] saving = {"save", "3600 1"};
    try (RunningServer old = start(dir, saving)) {
      old.ask("SET", "who", "old");
      assertThatThrownBy(() -> start(dir, saving).close())
          .as("before the first save")
          .hasMessageContainingAll(IN_USE, "dbfilename");
      assertThat(old.ask("SAVE")).isEqualTo(OK);
      assertProcessIsRefused("--save", "3600 1");
    }
    assertThat(dir.toFile().list()).containsExactly("dump.rdb");
    assertRecovers(serverOn(dir, saving), Map.of("who", "old"));
  }

  @Test
  void serverWithoutSavePoints_starts_butCannotSaveToALockedFile() {
    try (RunningServer _ = start(dir, "save", "3600 1");
        RunningServer second = start(dir)) {
      assertThat(second.ask("SAVE")).startsWith("-ERR");
      assertThat(second.ask("CONFIG", "SET", "save", "3600 1")).contains(IN_USE);
      assertThat(second.ask("CONFIG", "SET", "save", "3600 1", "dbfilename", "own.rdb"))
          .isEqualTo(OK);
      assertThat(second.ask("SAVE")).isEqualTo(OK);
    }
    assertThat(dir.toFile().list()).containsExactly("own.rdb");
  }

  @Test
  void configSet_movesTheLock_unlessTheFileIsInUse(@TempDir Path other) {
    try (RunningServer first = start(dir, "save", "3600 1");
        RunningServer second = start(other, "save", "3600 1")) {
      assertThat(second.ask("CONFIG", "SET", "dir", dir.toString())).contains(IN_USE);
      assertThat(first.ask("CONFIG", "SET", "dir", other.toString())).contains(IN_USE);

      assertThat(first.ask("CONFIG", "SET", "dbfilename", "first.rdb")).isEqualTo(OK);
      assertThat(second.ask("CONFIG", "SET", "dir", dir.toString())).isEqualTo(OK);
      assertThat(second.ask("CONFIG", "SET", "dbfilename", "first.rdb")).contains(IN_USE);
      assertThat(other).isEmptyDirectory();
    }
  }

  @Test
  void configSet_toALinkToTheSameDirectory_keepsTheLock(@TempDir Path other) throws IOException {
    Path link = Files.createSymbolicLink(other.resolve("link"), dir);
    try (RunningServer server = start(dir, "save", "3600 1")) {
      assertThat(server.ask("CONFIG", "SET", "dir", link.toString())).isEqualTo(OK);
      assertThat(server.ask("SAVE")).isEqualTo(OK);
    }
    Files.delete(link);
  }

  @Test
  void concurrentSavesInOneProcess_useDifferentTemporaryFiles() {
    try (RunningServer first = start(dir, "dbfilename", "a.rdb", "rdb-key-save-delay", "60000000");
        RunningServer second = start(dir, "dbfilename", "b.rdb")) {
      first.ask("SET", "who", "first");
      first.ask("BGSAVE");
      first.onEngine(() -> first.node().diskThread.submit(() -> {}).get());
      assertThat(second.ask("SAVE")).isEqualTo(OK);
      first.ask("CONFIG", "SET", "rdb-key-save-delay", "0");
      first.awaitIdle();
      assertThat(first.info("rdb_last_bgsave_status")).isEqualTo("ok");
    }
  }

  @Test
  void nodesFile_staysLocked_afterARefusalInThisJvm() throws IOException {
    Path file = dir.resolve("nodes.conf");
    try (NodesFile _ = new NodesFile(file)) {
      assertThatThrownBy(() -> new NodesFile(file)).hasMessageContaining(IN_USE);
      assertProcessIsRefused("--cluster-enabled", "yes");
    }
  }
}
