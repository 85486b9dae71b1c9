package dev.rediscover.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The cost of network I/O: large values, pipelines, and the engine thread under `io-threads`.
@NullMarked
final class NetworkSection implements Section {
  private static final int WARM_UP_RUNS = 3;
  private static final int LARGE_KEYS = 500;
  private static final int EARLY_FROM = 8_000;
  private static final int EARLY_TO = 20_000;
  private static final int HUGE_BYTES = 10_000_000;

  /// One run against one server.
  private interface Run {
    double measure(Server server) throws IOException, InterruptedException;
  }

  private final Table table = new Table("", "ours / peer", Lab.OURS, "peer", "target");
  private final Map<String, Object> figures = new LinkedHashMap<>();
  private final List<Finding> findings = new ArrayList<>();
  private final boolean isComplete;

  private NetworkSection(boolean isComplete) {
    this.isComplete = isComplete;
  }

  static NetworkSection complete() {
    return new NetworkSection(true);
  }

  /// Only the CPU time of GET and SET with values of 100 KB.
  static NetworkSection largeValues() {
    return new NetworkSection(false);
  }

  @Override
  public Report run(Lab lab) throws IOException, InterruptedException {
    int scale = lab.options().quick() ? 1 : 10;
    try (Server ours = lab.start(lab.ours());
        Server peer = lab.start(lab.redis())) {
      for (String name : List.of("SET", "GET")) {
        BenchmarkTest small = BenchmarkTest.named(name);
        Run run = server -> micros(lab.benchmark().run(server, small, 16, 100_000L * scale));
        if (isComplete) {
          compare(lab, name + " at -P 16, CPU µs", Goal.ratioAtMost(0.7), ours, peer, run);
        } else {
          // The large requests alone are too few to warm up the request path.
          run.measure(ours);
          run.measure(peer);
        }
      }
      for (String name : List.of("SET", "GET")) {
        Run run = server -> largeMicros(lab, server, name, 1_500L * scale);
        compare(lab, name + " of 100 KB, CPU µs", Goal.ratioAtMost(1), ours, peer, run);
      }
      if (isComplete) {
        Run run = server -> latencyBesideHugeReplies(lab, server, 200L * scale);
        compare(lab, "GET next to 10 MB replies, p99.9 ms", Goal.NONE, ours, peer, run);
      }
    }
    addRow(
        Finding.alternating(
            lab,
            new Quantity("SET of 100 KB in a new server, CPU µs", 2, Goal.ratioAtMost(1.1)),
            () -> earlySetMicros(lab, lab.ours()),
            () -> earlySetMicros(lab, lab.redis())));
    if (isComplete) {
      try (Server ours = lab.start(lab.ours().set("io-threads", "4"));
          Server peer = lab.start(lab.redis().set("io-threads", "4"))) {
        Run run = server -> engineMicros(lab, server, 8_000L * scale);
        compare(lab, "GET with io-threads 4, main thread's CPU µs", Goal.NONE, ours, peer, run);
      }
    }
    String note =
        String.format(
            Locale.ROOT,
            "Medians of %d alternating pairs after a warm-up, with 50 connections.",
            lab.options().pairs());
    return new Report("Network I/O", List.of(note), table, figures, findings);
  }

  /// Measures a new server, whose heap is still growing and whose JIT compiler is still at work.
  private static double earlySetMicros(Lab lab, Contestant contestant)
      throws IOException, InterruptedException {
    try (Server server = lab.start(contestant)) {
      largeMicros(lab, server, "SET", EARLY_FROM);
      return largeMicros(lab, server, "SET", EARLY_TO - EARLY_FROM);
    }
  }

  private static double largeMicros(Lab lab, Server server, String command, long requests)
      throws IOException, InterruptedException {
    var test = new BenchmarkTest(command, List.of("-d", "100000", "-t", command), null, Target.CPU);
    return micros(lab.benchmark().run(server, test, 1, requests, LARGE_KEYS));
  }

  private static double micros(Measurement measurement) {
    return measurement.cpuNanos() / 1e3;
  }

  private void compare(Lab lab, String row, Goal goal, Server ours, Server peer, Run run)
      throws IOException, InterruptedException {
    lab.say(row + " ...");
    for (int i = 0; i < WARM_UP_RUNS; i++) {
      run.measure(ours);
    }
    run.measure(peer);
    addRow(
        Finding.alternating(
            lab, new Quantity(row, 2, goal), () -> run.measure(ours), () -> run.measure(peer)));
  }

  private void addRow(Finding finding) {
    String row = finding.quantity().what();
    findings.add(finding);
    Spread ratio = finding.ratio();
    double our = Spread.of(finding.ours()).median();
    double their = Spread.of(finding.redis()).median();
    table.row(
        row,
        ratio.text(2),
        Figure.fixed(our, 2),
        Figure.fixed(their, 2),
        finding.quantity().goal().judge(our, ratio.median()));
    figures.put(row, Map.of("ratio", ratio.median(), "ours", our, "redis", their));
  }

  /// One connection sends small GETs while another reads a 10 MB value in a loop.
  private static double latencyBesideHugeReplies(Lab lab, Server server, long millis)
      throws IOException, InterruptedException {
    BenchmarkTest huge =
        new BenchmarkTest("GET", List.of("-c", "1", "GET", "huge"), null, Target.CPU);
    List<Long> nanos = new ArrayList<>();
    try (Connection connection = server.connect()) {
      connection.call("SET", "huge", "x".repeat(HUGE_BYTES));
      connection.call("SET", "small", "x");
      try (Benchmark.Load _ = lab.benchmark().begin(server, huge, 1, 1)) {
        for (long end = System.nanoTime() + millis * 1_000_000; System.nanoTime() < end; ) {
          long begun = System.nanoTime();
          connection.call("GET", "small");
          nanos.add(System.nanoTime() - begun);
          // Without a pause, nearly all requests would fall between two large replies.
          Thread.sleep(0, 200_000);
        }
      }
    }
    nanos.sort(null);
    return nanos.get((int) (nanos.size() * 0.999)) / 1e6;
  }

  private static double engineMicros(Lab lab, Server server, long requests)
      throws IOException, InterruptedException {
    long thread = mainThread(server);
    Map<Long, Long> before = server.cpu().threads();
    lab.benchmark().run(server, BenchmarkTest.named("GET"), 1, requests);
    Long after = server.cpu().threads().get(thread);
    return after == null ? Double.NaN : (after - before.getOrDefault(thread, 0L)) / 1e3 / requests;
  }

  /// The thread that runs commands: ours is called `engine`, and the peer's is its first.
  private static long mainThread(Server server) throws IOException {
    Path tasks = Path.of("/proc", Long.toString(server.pid()), "task");
    if (Files.isDirectory(tasks)) {
      try (Stream<Path> threads = Files.list(tasks)) {
        for (Path thread : threads.sorted().toList()) {
          if (Files.readString(thread.resolve("comm")).startsWith("engine")) {
            return Long.parseLong(thread.getFileName().toString());
          }
        }
      }
    }
    return server.pid();
  }
}
