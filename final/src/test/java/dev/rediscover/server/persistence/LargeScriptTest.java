package dev.rediscover.server.persistence;

import static dev.rediscover.server.testing.DataDirectories.assertRecovers;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ServerProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The AOF's buffer does not have to hold all effects of a script.
final class LargeScriptTest {
  private static final int CEILING = 8 << 20;
  private static final String OVERWRITE =
      "local v = string.rep('v', 50000) for i = 1, ARGV[1] do redis.call('SET', 'k', i .. v) end";

  @ParameterizedTest
  @ValueSource(strings = {"always", "everysec"})
  void effectsLargerThanTheCeiling_areAcceptedAndReplayed(String fsync, @TempDir Path dir) {
    String[] settings = {"dir", dir.toString(), "appendonly", "yes", "appendfsync", fsync};
    try (RunningServer server = RunningServer.started(settings)) {
      Poll.eventually(
          "the AOF has its base", () -> server.info("aof_rewrite_in_progress").equals("0"));
      server.setCeiling(MemoryCeiling.fixed(CEILING, CEILING));

      assertThat(server.ask("EVAL", OVERWRITE, "0", "200")).isEqualTo("$-1\r\n");
    }
    try (RunningServer restarted = RunningServer.started(settings)) {
      assertThat(restarted.ask("GETRANGE", "k", "0", "3")).isEqualTo("$4\r\n200v\r\n");
    }
  }

  /// A file size limit of 18 MiB stands in for a small disk, which only root could mount.
  @ParameterizedTest
  @ValueSource(strings = {"always", "everysec"})
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs ulimit")
  @Timeout(120)
  void effectsLargerThanTheDisk_areDroppedAfterACrash(String fsync, @TempDir Path dir) {
    Path aof = dir.resolve("appendonlydir/appendonly.aof.1.incr.aof");
    List<String> limited =
        List.of("bash", "-c", "ulimit -f 18432 && _JAVA_OPTIONS=-Xmx96m exec \"$@\"", "bash");
    try (var process =
            ServerProcess.startIn(limited, dir, "--appendonly=yes", "--appendfsync=" + fsync);
        Wire wire = process.connect();
        Wire other = process.connect()) {
      wire.ask("SET", "k", "old");
      wire.sendCommand("EVAL", OVERWRITE, "0", "480");
      if (fsync.equals("always")) {
        assertThat(process.exitCode()).isOne();
      } else {
        Poll.eventually("the write fails", () -> other.ask("PING").startsWith("-MISCONF"));
        Poll.eventually("the written part is synced", () -> hasChecksumAfterMulti(aof));
        process.signal("KILL");
      }
    }
    assertThat(aof.toFile().length())
        .as("the part of the script that reached the disk")
        .isGreaterThan(1 << 20);
    assertRecovers(serverOn(dir, "appendonly", "yes", "appendfsync", fsync), Map.of("k", "old"));
  }

  private static boolean hasChecksumAfterMulti(Path aof) {
    String log = Unchecked.get(() -> Files.readString(aof, StandardCharsets.ISO_8859_1));
    return log.indexOf("#SUM", log.indexOf("MULTI")) > 0;
  }
}
