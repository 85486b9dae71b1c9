package dev.rediscover.server.persistence;

import static dev.rediscover.server.testing.DataDirectories.assertRecovers;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static dev.rediscover.server.testing.DataDirectories.start;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A standalone server in the directory of an embedded server that has crashed.
final class RecoveryAofGuardTest {
  private static final String[] RECOVERY = {
    "appendonly", "yes", "appenddirname", "appendonlydir.recovery"
  };

  @Test
  void start_isRefused_untilItLoadsTheRecoveryAof(@TempDir Path dir) {
    try (RunningServer crashed = start(dir, RECOVERY)) {
      crashed.ask("SET", "key", "value");
    }

    assertThatThrownBy(() -> start(dir).close())
        .hasMessageContaining("set appendonly yes and appenddirname appendonlydir.recovery");
    assertRecovers(serverOn(dir, RECOVERY), Map.of("key", "value"));
  }
}
