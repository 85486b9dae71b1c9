package dev.rediscover.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.lessons.Poll;
import dev.rediscover.lessons.Wire;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The AOF's buffer does not have to hold all effects of a script.
final class LargeScriptTest {
  private static final int CEILING = 8 << 20;
  private static final String OVERWRITE =
      "local v = string.rep('v', 50000) for i = 1, 200 do redis.call('SET', 'k', i .. v) end";

  @ParameterizedTest
  @ValueSource(strings = {"always", "everysec"})
  void effectsLargerThanTheCeiling_areAcceptedAndReplayed(String fsync, @TempDir Path dir) {
    String[] settings = {"dir", dir.toString(), "appendonly", "yes", "appendfsync", fsync};
    try (RunningServer server = RunningServer.started(settings);
        Wire wire = server.connect()) {
      Poll.eventually(
          "the AOF has its base", () -> server.info("aof_rewrite_in_progress").equals("0"));
      server.runOnEngine(
          () -> server.node().engine.budget().setCeiling(MemoryCeiling.fixed(CEILING, CEILING)));

      assertThat(wire.ask("EVAL", OVERWRITE, "0")).isEqualTo("$-1\r\n");
    }
    try (RunningServer restarted = RunningServer.started(settings);
        Wire wire = restarted.connect()) {
      assertThat(wire.ask("GETRANGE", "k", "0", "3")).isEqualTo("$4\r\n200v\r\n");
    }
  }
}
