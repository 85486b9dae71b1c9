package dev.rediscover.server.management;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.config.Config;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.HttpAnswer;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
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
  void pathsInTheHelpAndTheArchivesConfiguration_exist() throws IOException {
    String configuration =
        Files.readString(Path.of("../distribution/src/archive/conf/rediscover.conf"));
    int port = FreePorts.next();
    try (var _ = RunningServer.startedNow("admin-port", "" + port)) {
      for (String text : List.of(configuration, new Config().network.adminPort.help())) {
        assertThat(Pattern.compile("/(metrics|health)[\\w/]*").matcher(text).results())
            .isNotEmpty()
            .allSatisfy(
                path -> assertThat(HttpAnswer.get(port, path.group()).status()).isEqualTo(200));
      }
    }
  }

  @Test
  void noPercentiles_leaveTheLatencyMetricWithoutQuantiles() throws IOException {
    int port = FreePorts.next();
    try (RunningServer server =
        RunningServer.startedNow(
            "admin-port", "" + port, "latency-tracking-info-percentiles", "")) {
      server.ask("GET", "k");
      assertThat(HttpAnswer.get(port, "/metrics").body())
          .contains("redis_latency_percentiles_usec_count{cmd=\"get\"} 1")
          .doesNotContain("quantile=");
    }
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
