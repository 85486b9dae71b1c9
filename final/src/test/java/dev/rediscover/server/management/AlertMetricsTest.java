package dev.rediscover.server.management;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Wire;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.HttpAnswer;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The metrics that common alert rules for `redis_exporter` read.
@Timeout(60)
final class AlertMetricsTest {
  private static double value(String metrics, String name) {
    String prefix = "redis_" + name + " ";
    return metrics
        .lines()
        .filter(line -> line.startsWith(prefix))
        .mapToDouble(line -> Double.parseDouble(line.substring(prefix.length())))
        .findFirst()
        .orElseThrow(() -> new AssertionError(prefix + "is missing"));
  }

  @Test
  void metrics_reportCurrentSettingsAndTheSlowLog(@TempDir Path dir) throws IOException {
    int port = FreePorts.next();
    try (RunningServer server =
            RunningServer.startedNow("admin-port", "" + port, "dir", dir.toString());
        Wire wire = server.connect()) {
      wire.ask("CONFIG", "SET", "maxclients", "77", "maxmemory", "50mb");
      wire.ask("SET", "k", "v");
      wire.ask("SAVE");
      wire.ask("CONFIG", "SET", "slowlog-max-len", "3", "slowlog-log-slower-than", "0");
      for (int i = 0; i < 5; i++) {
        wire.ask("PING");
      }
      String metrics = HttpAnswer.get(port, "/metrics").body();
      assertThat(metrics).containsPattern("\nredis_instance_info\\{.*role=\"master\".*} 1");
      assertThat(value(metrics, "config_maxclients")).isEqualTo(77);
      assertThat(value(metrics, "config_maxmemory")).isEqualTo(50 << 20);
      assertThat(value(metrics, "slowlog_length")).isEqualTo(3);
      assertThat(value(metrics, "slowlog_last_id")).isGreaterThanOrEqualTo(4);
      assertThat(value(metrics, "last_slow_execution_duration_seconds")).isNotNegative();
      assertThat(value(metrics, "total_system_memory_bytes"))
          .isEqualTo(Double.parseDouble(server.info("total_system_memory")));
      assertThat(value(metrics, "latest_fork_seconds"))
          .isEqualTo(Double.parseDouble(server.info("latest_fork_usec")) / 1e6);
    }
  }
}
