package dev.rediscover.project.harness;

import dev.rediscover.lessons.chart.LineChart;
import dev.rediscover.lessons.course.HandoutLayout;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Runs `redis-benchmark` against the learner's server, Redis and Rediscover, and draws a chart.
///
/// The servers take turns within each round, so a change in the machine's load affects all of them.
public final class ProjectBenchmark {
  private static final List<String> DEPTHS = List.of("1", "4", "16", "64");
  private static final List<String> COMMANDS = List.of("SET", "GET");
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private ProjectBenchmark() {}

  public static void main(String[] args) throws IOException {
    if (!ServerCommand.isInstalled("redis-benchmark")) {
      System.out.println("redis-benchmark is not on the PATH. It comes with Redis: install the");
      System.out.println("package redis-tools (Debian, Ubuntu) or redis (Homebrew).");
      System.exit(1);
    }
    Path root = ServerCommand.repository();
    var servers = new LinkedHashMap<String, ServerCommand>();
    servers.put("yours", ServerCommand.selected(List.of()));
    if (ServerCommand.isInstalled("redis-server")) {
      servers.put("Redis", ServerCommand.of("redis-server"));
    } else {
      System.out.println("redis-server is not on the PATH, so the chart leaves it out.");
    }
    if (HandoutLayout.lacksServer(root)) {
      System.out.println("Rediscover is not part of this repository, so the chart leaves it out.");
    } else {
      // Recording the AOT cache in the background would disturb the measurement.
      String cache = "REDISCOVER_AOT=" + System.getenv().getOrDefault("REDISCOVER_AOT", "wait");
      servers.put(
          "Rediscover",
          ServerCommand.IS_WINDOWS
              ? ServerCommand.of(root.resolve("serve.cmd").toString())
              : ServerCommand.of("env", cache, "sh", root.resolve("serve").toString()));
      System.out.println("Starting the servers. Rediscover is built first if necessary.");
    }
    try {
      Path chart = root.resolve("exercises/project/target/benchmark.svg");
      measure(servers, Integer.getInteger("requests", 100_000), 3, System.out).write(chart);
      System.out.println("Chart: " + chart);
    } catch (StageFailure e) {
      System.out.println("The benchmark failed." + e.getMessage());
      System.exit(1);
    }
  }

  /// Runs a warm-up round and the given number of measured rounds, and prints the medians.
  public static LineChart measure(
      Map<String, ServerCommand> commands, int requests, int rounds, PrintStream out)
      throws IOException {
    var rates = new LinkedHashMap<String, Map<String, List<Double>>>();
    var servers = new ArrayList<StageServer>();
    try (var run = new StageRun(ServerCommand.of(), 0, Duration.ofSeconds(30), LIMIT)) {
      run.setRule("the server passes the stages up to p2.4, which redis-benchmark needs");
      try {
        commands.forEach(
            (name, command) -> servers.add(run.server(command, name, "--save", "").start()));
      } catch (UnsupportedOperationException notStarted) {
        throw run.failure("a running server", "the starter, so begin with stage p1.1");
      }
      for (int round = 0; round <= rounds; round++) {
        out.println(round == 0 ? "Warming up" : "Round " + round + " of " + rounds);
        for (String depth : DEPTHS) {
          for (StageServer server : servers) {
            Map<String, Double> measured = runOnce(run, server, depth, requests);
            for (String command : round == 0 ? List.<String>of() : COMMANDS) {
              rates
                  .computeIfAbsent(server.name() + " " + command, _ -> new LinkedHashMap<>())
                  .computeIfAbsent(depth, _ -> new ArrayList<>())
                  .add(measured.get(command));
            }
          }
        }
        Collections.rotate(servers, 1);
      }
    }
    var chart =
        new LineChart("Throughput, 50 clients", "pipeline depth", "1,000 requests/s", DEPTHS);
    out.printf(
        Locale.ROOT, "%n%-16s%12s%12s%12s%12s%n", "requests/s", "-P 1", "-P 4", "-P 16", "-P 64");
    new TreeMap<>(rates)
        .forEach((name, byDepth) -> {
          double[] medians =
              byDepth.values().stream().mapToDouble(ProjectBenchmark::median).toArray();
          out.printf(Locale.ROOT, "%-16s", name);
          Arrays.stream(medians).forEach(rate -> out.printf(Locale.ROOT, "%,12.0f", rate));
          out.println();
          chart.line(name, Arrays.stream(medians).map(rate -> rate / 1000).toArray());
        });
    return chart;
  }

  private static Map<String, Double> runOnce(
      StageRun run, StageServer server, String depth, int requests) throws IOException {
    long count = (long) (requests * Math.sqrt(Integer.parseInt(depth)));
    String line =
        String.format(
            Locale.ROOT,
            "redis-benchmark -h 127.0.0.1 -p %d -t set,get -r 100000 -n %d -P %s --csv",
            server.port(),
            count,
            depth);
    run.note(line);
    try (var benchmark = new ProcessTree(ServerCommand.split(line), ServerCommand.repository())) {
      benchmark.awaitExit(Duration.ofMinutes(2));
      var rates = new HashMap<String, Double>();
      Matcher row = Pattern.compile("\"(SET|GET)\",\"([\\d.]+)\"").matcher(benchmark.outputTail());
      while (row.find()) {
        rates.put(row.group(1), Double.parseDouble(row.group(2)));
      }
      if (rates.size() < COMMANDS.size()) {
        throw run.failure("results for SET and GET", "no results\n" + benchmark.outputTail());
      }
      return rates;
    }
  }

  private static double median(List<Double> values) {
    return values.stream().sorted().toList().get(values.size() / 2);
  }
}
