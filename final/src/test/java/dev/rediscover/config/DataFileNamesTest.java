package dev.rediscover.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
final class DataFileNamesTest {
  @TempDir Path dir;

  @ParameterizedTest
  @CsvSource({
    "dbfilename, '', appendonly",
    "dbfilename, .., appendonly",
    "appendfilename, '', appendonly",
    "cluster-config-file, '', cluster-enabled"
  })
  void nameOfADirectory_isRefusedAtTheStart(String setting, String name, String feature) {
    assertThatThrownBy(
            () -> RunningServer.startedNow("dir", "" + dir, feature, "yes", setting, name).close())
        .hasMessage(setting + " " + name + ": can't be empty or a directory");
    assertThat(dir).isEmptyDirectory();
  }

  @Test
  void unusedNamesMayBeEmpty_butConfigSetRefusesAnEmptyRdbName() {
    try (RunningServer server =
        RunningServer.startedNow(
            "enable-protected-configs", "yes", "appendfilename", "", "cluster-config-file", "")) {
      assertThat(server.ask("CONFIG", "SET", "dbfilename", ""))
          .startsWith("-ERR")
          .contains("'dbfilename'", "can't be empty");
    }
  }
}
