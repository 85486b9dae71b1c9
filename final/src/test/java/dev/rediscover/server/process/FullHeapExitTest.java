package dev.rediscover.server.process;

import static dev.rediscover.server.testing.DataDirectories.assertRecovers;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.Main;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A server whose heap is full explains that and exits, also with G1, which plain `java -jar` uses.
@Timeout(300)
final class FullHeapExitTest {
  private static final String G1 = "-XX:+UseG1GC";
  private static final String ADVICE = "Restart with a larger -Xmx";

  @TempDir private Path folder;

  /// Starts the server, then fills the heap to the last byte in another thread.
  static final class HeapFiller {
    static Object[] held;

    private HeapFiller() {}

    public static void main(String[] arguments) {
      Main.main(arguments);
      Thread.ofPlatform().start(HeapFiller::fill);
    }

    private static void fill() {
      for (int size = 4096; ; size /= 2) {
        try {
          while (true) {
            Object[] next = new Object[size];
            next[0] = held;
            held = next;
          }
        } catch (OutOfMemoryError full) {
          if (size == 1) {
            throw full;
          }
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {G1, "-XX:+UseSerialGC"})
  void errorInAnotherThread(String collector) throws Exception {
    // If the event loop fails first, Netty may be the one that reports the error.
    assertThat(outputOfFailure(collector, HeapFiller.class))
        .containsAnyOf(ADVICE, "java.lang.OutOfMemoryError: Java heap space");
    assertThat(folder.resolve("dump.rdb")).doesNotExist();
    assertRecovers(serverOn(folder), Map.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"no", "yes"})
  void datasetLargerThanTheHeap(String appendonly) throws Exception {
    try (RunningServer server =
        RunningServer.started("dir", folder.toString(), "appendonly", appendonly)) {
      fill(server);
    }
    Path file =
        folder.resolve(
            appendonly.equals("no") ? "dump.rdb" : "appendonlydir/appendonly.aof.1.incr.aof");
    byte[] saved = Files.readAllBytes(file);
    assertThat(outputOfFailure(G1, Main.class, "--appendonly", appendonly)).contains(ADVICE);
    assertThat(file).hasBinaryContent(saved);
    try (RunningServer larger = serverOn(folder, "appendonly", appendonly).begun()) {
      assertThat(larger.ask("DBSIZE")).isEqualTo(":10000\r\n");
    }
  }

  @Test
  void primaryLargerThanTheReplicasHeap() throws Exception {
    try (RunningServer primary =
        RunningServer.started("dir", folder.toString(), "repl-diskless-sync-delay", "0")) {
      fill(primary);
      String address = "127.0.0.1 " + primary.port();
      assertThat(outputOfFailure(G1, Main.class, "--replicaof", address, "--dbfilename", "r.rdb"))
          .contains(ADVICE);
      try (RunningServer larger =
          serverOn(folder, "replicaof", address, "dbfilename", "r.rdb").begun()) {
        Poll.eventually(
            "the replica has all keys", () -> larger.ask("DBSIZE").equals(":10000\r\n"));
      }
    }
  }

  private static void fill(RunningServer server) {
    try (Wire wire = server.connect()) {
      wire.ask("EVAL", "for i = 1, 10000 do redis.call('setrange', i, 5000, 'x') end", "0");
      assertThat(wire.ask("SAVE")).isEqualTo("+OK\r\n");
    }
  }

  private String outputOfFailure(String collector, Class<?> main, String... flags)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(ProcessHandle.current().info().command().orElse("java"));
    command.addAll(List.of(collector, "-XX:TieredStopAtLevel=1", "-Xmx40m"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(List.of("--port", "0", "--dir", folder.toString()));
    command.addAll(List.of(flags));
    Path log = folder.resolve("log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      boolean exited = process.waitFor(WaitLimit.seconds() * 3L, TimeUnit.SECONDS);
      assertThat(exited).as("exited, with the output %s", Files.readString(log)).isTrue();
      assertThat(process.exitValue()).isEqualTo(1);
      return Files.readString(log);
    } finally {
      process.destroyForcibly().waitFor();
    }
  }
}
