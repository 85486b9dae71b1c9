package dev.rediscover.server.process;

import static dev.rediscover.server.testing.DataDirectories.assertRecovers;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A fatal error exits with a non-zero status and does not save.
final class ExitStatusTest {
  @TempDir private Path folder;
  @AutoClose private ServerProcess process;

  private void start(String heap, String fault, String... flags) {
    List<String> command = ServerBuild.cached().with("-Xmx" + heap).command(FaultyMain.class);
    command.addAll(List.of(fault, "--port", "0"));
    command.addAll(List.of("--bind", "127.0.0.1", "--dir", folder.toString(), "--save", "3600 1"));
    command.addAll(List.of(flags));
    process = ServerProcess.begin(command);
  }

  private int exitStatus() {
    Poll.until("the server exits", () -> !process.process().isAlive());
    return process.exitCode();
  }

  @ParameterizedTest
  @ValueSource(strings = {"exit", "error"})
  void fatalError_exitsWithStatus1_andDoesNotSave(String fault) throws Exception {
    start("128m", fault);
    try (Wire wire = process.connect()) {
      wire.ask("SET", "a", "1");
      wire.ask("SAVE");
      wire.ask("SET", "a", "unsaved");
      process.process().getOutputStream().close();
      assertThat(exitStatus()).isEqualTo(1);
    }
    assertRecovers(serverOn(folder), Map.of("a", "1"));
  }

  @Test
  void forcedShutdownThatCannotSave_exitsWithStatus1() throws Exception {
    start("128m", "none", "--appendonly", "yes");
    try (Wire wire = process.connect()) {
      wire.ask("SET", "a", "1");
      Files.createDirectories(folder.resolve("dump.rdb/in-the-way"));
      wire.sendCommand("SHUTDOWN", "FORCE");
      assertThat(exitStatus()).isEqualTo(1);
    }
    assertRecovers(serverOn(folder, "appendonly", "yes"), Map.of("a", "1"));
  }

  @Test
  void datasetLargerThanTheHeap_failsTheStart() throws Exception {
    try (RunningServer server = RunningServer.started("dir", folder.toString());
        Wire wire = server.connect()) {
      for (int i = 0; i < 40; i++) {
        wire.ask("SETRANGE", "key" + i, "1000000", "x");
      }
      assertThat(wire.ask("SAVE")).isEqualTo("+OK\r\n");
    }
    byte[] saved = Files.readAllBytes(folder.resolve("dump.rdb"));
    start("32m", "none");
    assertThat(exitStatus()).isEqualTo(1);
    assertThat(folder.resolve("dump.rdb")).hasBinaryContent(saved);
    try (RunningServer larger = serverOn(folder).begun()) {
      assertThat(larger.ask("DBSIZE")).isEqualTo(":40\r\n");
    }
  }
}
