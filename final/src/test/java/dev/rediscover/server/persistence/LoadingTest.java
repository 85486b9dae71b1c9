package dev.rediscover.server.persistence;

import static dev.rediscover.server.testing.DataDirectories.assertRecovers;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ServerProcess;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A node that starts listens before its data are loaded, and asks its clients for patience.
final class LoadingTest {
  private static final String PATIENCE = "-LOADING Redis is loading the dataset in memory\r\n";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"yes", "no"})
  void whileItLoads_nobodyIsServed_andSettingsOfTheFilesStay(String appendOnly) {
    String[] settings = {
      "dir", "" + folder, "appendonly", appendOnly, "aof-use-rdb-preamble", "no"
    };
    try (RunningServer server = RunningServer.started(settings)) {
      server.ask("MSET", "a", "1", "b", "2");
      server.ask("RPUSH", "c", "3");
      server.ask("SAVE");
    }
    try (ServerProcess server =
            ServerProcess.startIn(
                folder, "--appendonly", appendOnly, "--key-load-delay", "60000000");
        Wire wire = Wire.to(server.earlyPort())) {
      assertThat(wire.ask("GET", "a")).isEqualTo(PATIENCE);
      assertThat(wire.ask("CONFIG", "SET", "appendonly", "yes")).isEqualTo(PATIENCE);
      assertThat(wire.ask("CONFIG", "SET", "dir", "/")).startsWith("-");
      assertThat(wire.ask("INFO", "persistence")).contains("\r\nloading:1\r\n");
      assertThat(wire.ask("CONFIG", "SET", "key-load-delay", "0")).isEqualTo("+OK\r\n");
      server.port();
      assertThat(wire.ask("DBSIZE")).isEqualTo(":3\r\n");
      assertThat(wire.ask("CONFIG", "SET", "appendonly", "no")).isEqualTo("+OK\r\n");
    }
  }

  @ParameterizedTest
  @CsvSource({"yes, KILL", "no, TERM"})
  @Timeout(120)
  void signalDuringLoading_losesNothing(String appendOnly, String signal) {
    RunningServer stopped = serverOn(folder, "appendonly", appendOnly);
    try (RunningServer server = stopped.begun()) {
      server.ask("SET", "a", "1");
      server.ask("SET", "b", "2");
      server.ask("SAVE");
    }
    try (ServerProcess server =
            ServerProcess.startIn(
                folder,
                "--appendonly=" + appendOnly,
                "--key-load-delay=60000000",
                "--save",
                "3600 1");
        Wire wire = Wire.to(server.earlyPort())) {
      assertThat(wire.ask("GET", "a")).isEqualTo(PATIENCE);
      server.signal(signal);
      server.exitCode();
      assertThat(server.output()).doesNotContain("Ready to accept");
    }
    assertRecovers(stopped, Map.of("a", "1", "b", "2"));
  }
}
