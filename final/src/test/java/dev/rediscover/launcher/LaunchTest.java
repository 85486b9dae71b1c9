package dev.rediscover.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The launchers choose the program and the data directory from the arguments.
@Timeout(120)
final class LaunchTest {
  @ParameterizedTest
  @CsvSource({
    "'', false, data",
    "--port|7000, false, data",
    "--cluster-enabled|yes|--raft-members|a:1, false, data",
    "--requirepass|a --raft --dir b, false, data",
    "--cluster, true, data/cluster",
    "--port|7000|--cluster=3, true, data/cluster",
    "--raft|3, true, data/raft",
    "--raft|3|--dir|x, true,",
    "--raft|--help, true,",
    "--version, false,",
    "--dir=x, false,",
    "--dir x, false,",
    "--config|a.conf, false,",
    "--include=a.conf, false,",
    "a.conf|--port|1, false,",
    "-|--port|1, false,",
    "--port|1|-, false,"
  })
  void argumentsSelectTheProgramAndDirectory(String words, boolean isPlayground, Path directory) {
    var launch = new Launch(words.isEmpty() ? List.of() : List.of(words.split("\\|", -1)));
    assertThat(launch.isPlayground()).isEqualTo(isPlayground);
    assertThat(launch.needsDirectory() ? launch.directoryIn(Path.of("data")) : null)
        .isEqualTo(directory);
  }

  @Test
  void serverUsesTheDataDirectoryAndTheJvmPrintsNoWarning(@TempDir Path folder) {
    Path data = folder.resolve("my course (1)/data");
    List<String> command =
        ServerBuild.current()
            .with("@jvm-flags")
            .with("-Drediscover.data=" + data)
            .command(Main.class);
    command.addAll(List.of("--bind", "127.0.0.1", "--port", "0"));
    try (ServerProcess server = ServerProcess.begin(command);
        Wire wire = server.connect()) {
      wire.send("SHUTDOWN SAVE\r\n");
      assertThat(server.exitCode()).isZero();
      assertThat(server.output()).doesNotContain("Native heap trim is not supported");
    }
    assertThat(data.resolve("dump.rdb")).exists();
    assertThat(data.resolve("owner-port")).exists();
  }
}
