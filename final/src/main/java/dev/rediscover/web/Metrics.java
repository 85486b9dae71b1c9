package dev.rediscover.web;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.Quantile;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// `/metrics`: what a node says of itself, as Prometheus reads it.
///
/// What INFO tells goes into a registry that lives for one answer: a replica that is gone leaves no line behind. Only
/// the JVM's own metrics, which listen to its collector, have one that stays.
///
/// Thread: any.
public final class Metrics implements AutoCloseable {
  private static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";
  private static final String LATENCY = "latency_percentiles_usec_";
  private static final double MICROS = 1e6;

  private final PrometheusMeterRegistry jvm = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final JvmGcMetrics collector = new JvmGcMetrics();

  /// The metrics of a feature.
  public interface Source {
    /// @param info the fields of INFO
    void addTo(Sink sink, Map<String, String> info);
  }

  /// Collects the metrics of one scrape. Their names get the prefix `redis_`.
  public interface Sink {
    /// Exports fields of INFO. Each line of a table has a field and the name of its metric.
    void addFields(String gauges, String counters);

    void gauge(String name, double value, String help, Tags tags);
  }

  private Metrics() {
    new JvmMemoryMetrics().bindTo(jvm);
    new JvmThreadMetrics().bindTo(jvm);
    collector.bindTo(jvm);
  }

  /// Answers `/metrics`. A node that does not say anything is `redis_up 0`.
  public static Metrics addTo(Routes routes, ServerObserver watch, List<Source> sources) {
    Metrics metrics = new Metrics();
    routes.get(
        "/metrics",
        _ ->
            watch
                .own()
                .handle(
                    (report, silent) -> new Answer(silent == null ? report : null).text(sources))
                .thenApply(text -> new Reply(200, TYPE, bytes(text + metrics.jvm.scrape()))));
    return metrics;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    collector.close();
    jvm.close();
  }

  /// One answer.
  private static final class Answer implements Sink {
    private final PrometheusMeterRegistry registry =
        new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final NodeReport report;

    /// A gauge loses the suffix `_info`, and an info metric cannot share a registry with its namesake.
    private final PrometheusMeterRegistry infos =
        new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    /// A summary whose quantiles come from elsewhere is nothing that Micrometer knows.
    private final SummarySnapshot.Builder latencies =
        SummarySnapshot.builder()
            .name("redis_latency_percentiles_usec")
            .help("Command latency percentiles in microseconds");

    Answer(NodeReport report) {
      this.report = report;
    }

    String text(List<Source> sources) {
      gauge(
          "up", report == null ? 0 : 1, "1 if the event loop responds, otherwise 0", Tags.empty());
      if (report != null) {
        addRows(MetricNames.ROWS);
        sources.forEach(source -> source.addTo(this, report.info()));
        addInstance();
        addPauses();
        report.info().forEach(this::addLine);
        addPrimary();
        SummarySnapshot summary = latencies.build();
        registry.getPrometheusRegistry().register(() -> summary);
      }
      String text = registry.scrape() + infos.scrape();
      infos.close();
      registry.close();
      return text;
    }

    @Override
    public void gauge(String name, double value, String help, Tags tags) {
      Gauge.builder("redis_" + name, () -> value).description(help).tags(tags).register(registry);
    }

    private void counter(String name, double value, String help, Tags tags) {
      FunctionCounter.builder("redis_" + name, this, _ -> value)
          .description(help)
          .tags(tags)
          .register(registry);
    }

    @Override
    public void addFields(String gauges, String counters) {
      addRows(MetricNames.rows(gauges, counters));
    }

    private void addRows(List<MetricNames.Row> rows) {
      for (MetricNames.Row row : rows) {
        String text = report.info().getOrDefault(row.field(), report.cluster().get(row.field()));
        if (text != null) {
          String help = "INFO field " + row.field();
          if (row.onlyGrows()) {
            counter(row.name(), number(text), help, Tags.empty());
          } else {
            gauge(row.name(), number(text), help, Tags.empty());
          }
        }
      }
    }

    /// `ok` is 1, and any other word 0.
    private static double number(String text) {
      try {
        return Double.parseDouble(text);
      } catch (NumberFormatException word) {
        return text.equals("ok") ? 1 : 0;
      }
    }

    private Tags tags(String... fields) {
      Tags tags = Tags.empty();
      for (String field : fields) {
        tags = tags.and(field, report.info().getOrDefault(field, ""));
      }
      return tags;
    }

    private void addInstance() {
      Tags tags =
          tags("role", "redis_version", "redis_build_id", "redis_mode", "os", "maxmemory_policy")
              .and(tags("tcp_port", "run_id", "process_id", "master_replid"));
      gauge("instance", 1, "Same as redis_instance_info", tags);
      Labels labels = Labels.EMPTY;
      for (Tag tag : tags) {
        labels = labels.add(tag.getKey(), tag.getValue());
      }
      InfoSnapshot instance =
          InfoSnapshot.builder()
              .name("redis_instance")
              .help("Role, version and identity of the server")
              .dataPoint(new InfoDataPointSnapshot(labels))
              .build();
      infos.getPrometheusRegistry().register(() -> instance);
      double startedAt = number(report.info().getOrDefault("server_time_usec", "0")) / MICROS;
      double uptime = number(report.info().getOrDefault("uptime_in_seconds", "0"));
      gauge(
          "start_time_seconds",
          Math.floor(startedAt - uptime),
          "Start time as a Unix timestamp",
          Tags.empty());
      if (!report.info().containsKey("db0")) {
        addDatabase("db0", Map.of("keys", 0.0, "expires", 0.0, "avg_ttl", 0.0));
      }
    }

    private void addPauses() {
      addScaled(
          "latest_fork_usec",
          "latest_fork_seconds",
          MICROS,
          "Longest pause of the event loop caused by the latest snapshot");
      addScaled("slowlog_length", "slowlog_length", 1, "Number of entries in the slow log");
      addScaled("slowlog_last_id", "slowlog_last_id", 1, "ID of the newest slow log entry");
      addScaled(
          "slowlog_last_usec",
          "last_slow_execution_duration_seconds",
          MICROS,
          "Duration of the newest slow log entry");
    }

    private void addScaled(String field, String name, double divisor, String help) {
      Long value = report.number(field);
      if (value != null) {
        gauge(name, value / divisor, help, Tags.empty());
      }
    }

    private void addPrimary() {
      if (report.isReplica()) {
        Tags tags = tags("master_host", "master_port");
        boolean isUp = "up".equals(report.info().get("master_link_status"));
        gauge("master_link_up", isUp ? 1 : 0, "1 if the link to the primary is up", tags);
        for (String field :
            new String[] {
              "master_last_io_seconds_ago", "master_sync_in_progress", "slave_repl_offset"
            }) {
          gauge(field, number(report.info().getOrDefault(field, "0")), "INFO field " + field, tags);
        }
      }
    }

    /// The lines of INFO that hold several values: `db0:keys=1,expires=0,avg_ttl=0`.
    private void addLine(String field, String text) {
      int name = field.indexOf('_') + 1;
      if (field.startsWith("cmdstat_")) {
        addCommand(field.substring(name), values(text));
      } else if (field.startsWith("errorstat_")) {
        Tags tags = Tags.of("err", field.substring(name));
        counter("errors_total", values(text).get("count"), "Error replies by error code", tags);
      } else if (field.startsWith(LATENCY)) {
        addLatency(field.substring(LATENCY.length()), values(text));
      } else if (field.matches("db\\d+")) {
        addDatabase(field, values(text));
      } else if (field.matches("slave\\d+")) {
        addReplica(text);
      }
    }

    private static Map<String, Double> values(String text) {
      Map<String, Double> values = new HashMap<>();
      words(text).forEach((name, word) -> values.put(name, number(word)));
      return values;
    }

    private void addCommand(String command, Map<String, Double> values) {
      Tags tags = Tags.of("cmd", command);
      counter("commands_total", values.get("calls"), "Calls per command", tags);
      counter(
          "commands_duration_seconds_total",
          values.get("usec") / MICROS,
          "Total execution time per command",
          tags);
      counter(
          "commands_rejected_calls_total",
          values.get("rejected_calls"),
          "Calls rejected before execution",
          tags);
      counter(
          "commands_failed_calls_total",
          values.get("failed_calls"),
          "Calls that failed during execution",
          tags);
    }

    private void addLatency(String command, Map<String, Double> percentiles) {
      List<Quantile> quantiles = new ArrayList<>();
      percentiles.forEach((name, micros) -> quantiles.add(new Quantile(part(name), micros)));
      Map<String, Double> all = values(report.info().get("cmdstat_" + command));
      latencies.dataPoint(
          SummaryDataPointSnapshot.builder()
              .labels(Labels.of("cmd", command))
              .quantiles(Quantiles.of(quantiles))
              .count(all.get("calls").longValue())
              .sum(all.get("usec"))
              .build());
    }

    /// `p99.9` is 0.999, and not a bit more.
    private static double part(String percentile) {
      return new BigDecimal(percentile.substring(1)).movePointLeft(2).doubleValue();
    }

    private void addDatabase(String name, Map<String, Double> values) {
      Tags tags = Tags.of("db", name);
      gauge("db_keys", values.get("keys"), "Number of keys per database", tags);
      gauge("db_keys_expiring", values.get("expires"), "Number of keys with a TTL", tags);
      gauge("db_avg_ttl_seconds", values.get("avg_ttl") / 1000, "Average remaining TTL", tags);
    }

    private static Map<String, String> words(String text) {
      Map<String, String> words = new HashMap<>();
      for (String pair : text.isEmpty() ? new String[0] : text.split(",")) {
        words.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
      }
      return words;
    }

    private void addReplica(String text) {
      Map<String, String> words = words(text);
      Tags tags =
          Tags.of("slave_ip", words.get("ip"), "slave_port", words.get("port"))
              .and("slave_state", words.get("state"));
      gauge(
          "connected_slave_offset_bytes",
          number(words.get("offset")),
          "Replication offset acknowledged by the replica",
          tags);
      gauge(
          "connected_slave_lag_seconds",
          number(words.get("lag")),
          "Time since the last acknowledgement from the replica",
          tags);
    }
  }
}
