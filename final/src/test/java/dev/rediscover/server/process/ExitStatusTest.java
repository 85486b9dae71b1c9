package dev.rediscover.server.process;

import static dev.rediscover.server.testing.DataDirectories.ask;
import static dev.rediscover.server.testing.DataDirectories.assertRecovers;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ServerBuild;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A fatal error exits with a non-zero status and does not save.
final class ExitStatusTest {
  private static final String READY = "Ready to accept connections on port ";

  @TempDir private Path folder;
  private Process process;

  private void start(String heap, String fault, String... flags) throws IOException {
    List<String> command = ServerBuild.cached().with("-Xmx" + heap).command(FaultyMain.class);
    command.addAll(List.of(fault, "--port", "0"));
    command.addAll(List.of("--bind", "127.0.0.1", "--dir", folder.toString(), "--save", "3600 1"));
    command.addAll(List.of(flags));
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  private Wire connect() throws IOException {
    BufferedReader output = process.inputReader(UTF_8);
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.contains(READY)) {
        return Wire.to(Integer.parseInt(line.substring(line.indexOf(READY) + READY.length())));
      }
    }
    throw new AssertionError("the server exited before it was ready");
  }

  private int exitStatus() throws InterruptedException {
    assertThat(process.waitFor(WaitLimit.seconds() * 3L, TimeUnit.SECONDS)).as("exited").isTrue();
    return process.exitValue();
  }

  @AfterEach
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  @ParameterizedTest
  @ValueSource(strings = {"exit", "error"})
  void fatalError_exitsWithStatus1_andDoesNotSave(String fault) throws Exception {
    start("128m", fault);
    try (Wire wire = connect()) {
      wire.ask("SET", "a", "1");
      wire.ask("SAVE");
      wire.ask("SET", "a", "unsaved");
      process.getOutputStream().close();
      assertThat(exitStatus()).isEqualTo(1);
    }
    assertRecovers(serverOn(folder), Map.of("a", "1"));
  }

  @Test
  void forcedShutdownThatCannotSave_exitsWithStatus1() throws Exception {
    start("128m", "none", "--appendonly", "yes");
    try (Wire wire = connect()) {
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
      assertThat(ask(larger, "DBSIZE")).isEqualTo(":40\r\n");
    }
  }
}
