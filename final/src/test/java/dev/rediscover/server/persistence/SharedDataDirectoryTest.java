package dev.rediscover.server.persistence;

import static dev.rediscover.server.testing.DataDirectories.OK;
import static dev.rediscover.server.testing.DataDirectories.start;
import static dev.rediscover.server.testing.DataDirectories.startWithAof;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.rediscover.config.Config;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Servers that `./serve` starts in `data/` keep their data apart.
final class SharedDataDirectoryTest {
  @TempDir private Path data;

  /// Starts a server with the file names that it would get on `port`.
  private RunningServer serve(int port) throws IOException {
    Config config = new Config();
    config.general.dir.set(data.toString());
    config.network.port.set("" + port);
    SharedDataDirectory.assignNames(config);
    return start(
        data,
        "appendonly",
        "yes",
        "appenddirname",
        config.appendOnly.appenddirname.get(),
        "dbfilename",
        config.snapshots.dbfilename.get());
  }

  private void add(int port, int amount, int expected) throws IOException {
    try (RunningServer server = serve(port)) {
      assertThat(server.ask("INCRBY", "n", "" + amount)).isEqualTo(":" + expected + "\r\n");
      assertThat(server.ask("SAVE")).isEqualTo(OK);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {6379, 7000})
  void eachPortFindsItsOwnData_inAnyOrder(int first) throws IOException {
    add(first, 1, 1);
    assertThat(data.resolve("dump.rdb")).exists();
    add(6380, 10, 10);
    add(6380, 10, 20);
    try (RunningServer _ = serve(6380)) {
      add(first, 1, 2);
    }
    add(6380, 10, 30);
  }

  @Test
  void dataWithoutAnOwner_isFoundOnEveryPort_andStaysWithTheDefaultPort() throws IOException {
    try (RunningServer earlier = startWithAof(data)) {
      earlier.ask("SET", "n", "100");
      earlier.ask("SAVE");
    }
    byte[] saved = Files.readAllBytes(data.resolve("dump.rdb"));
    add(6380, 10, 110);
    add(6380, 10, 120);
    assertThat(data.resolve("dump.rdb")).hasBinaryContent(saved);
    add(6379, 1, 101);
    add(6380, 10, 130);
    add(6381, 5, 5);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void failedCopy_leavesNothingBehind() throws IOException {
    Files.writeString(Files.createDirectory(data.resolve("appendonlydir")).resolve("file"), "data");
    Files.createSymbolicLink(data.resolve("appendonlydir.port-6380"), data.resolve("missing"));
    assertThatIOException().isThrownBy(() -> serve(6380).close());
    assertThat(data.toFile().list())
        .containsExactlyInAnyOrder("appendonlydir", "appendonlydir.port-6380");
  }

  @Test
  void namesThatTheUserSet_stay() throws IOException {
    add(6379, 1, 1);
    Config config = new Config();
    config.general.dir.set(data.toString());
    config.network.port.set("6380");
    config.snapshots.dbfilename.set("mine.rdb");
    SharedDataDirectory.assignNames(config);
    assertThat(config.snapshots.dbfilename.get()).isEqualTo("mine.rdb");
    assertThat(config.cluster.clusterConfigFile.get()).isEqualTo("nodes.port-6380.conf");
  }
}
