package dev.rediscover.compare;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// `./compare report`: checks the prerequisites, runs the [ReportPlan], and publishes the results.
@NullMarked
final class ReportCommand {
  private static final int QUICK_KEYS_DIVISOR = 20;
  private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+)+");

  private record Versions(
      String rediscover, String valkey, String etcd, String bullMq, String redisBenchmark) {}

  private ReportCommand() {}

  static void run(Lab lab) throws IOException, InterruptedException {
    Options options = lab.options();
    if (options.out() != null) {
      new ReportFiles(options.out()).check();
    }
    Versions versions = checkPrograms(lab);
    Machine machine = Machine.here("Valkey " + versions.valkey());
    Map<String, Object> figures = new LinkedHashMap<>();
    figures.put("machine", machine.figures());
    figures.put("quick", options.quick());
    Compare.write(figures, options.json());
    // Refuses a busy machine before the first benchmark.
    lab.guard().run(() -> Thread.sleep(Duration.ofSeconds(1)));
    AotCaches.record(options);

    List<Row.Result> results = measure(lab);
    ReportText text = describe(lab, machine, versions, results);
    // Printed first, so that the figures survive if a file cannot be written after all.
    System.out.println(text.setup());
    Map<String, String> regions = text.pageRegions();
    for (Topic topic : Topic.values()) {
      System.out.print("\n### " + topic.title + "\n\n" + regions.get(topic.region()));
    }
    if (options.out() != null) {
      new ReportFiles(options.out()).write(text);
      lab.say("Updated " + options.out().resolve(ReportFiles.PAGE) + " and its chart.");
    }
    figures.put(
        Options.REPORT,
        Map.of("rows", results.stream().map(result -> result.finding().figures()).toList()));
    Compare.write(figures, options.json());
  }

  private static List<Row.Result> measure(Lab lab) throws IOException, InterruptedException {
    Options options = lab.options();
    List<Row.Result> results = new ArrayList<>();
    List<ReportPlan.Step> steps = ReportPlan.steps();
    lab.say("Pairs of runs for each row: " + options.pairs());
    for (int i = 0; i < steps.size(); i++) {
      ReportPlan.Step step = steps.get(i);
      int keys = options.quick() ? step.keys() / QUICK_KEYS_DIVISOR : step.keys();
      long begun = System.nanoTime();
      Report report = step.section().run(lab.sized(keys));
      lab.say("\n" + report.markdown());
      step.rows().forEach(row -> results.add(row.in(report, options.pairs())));
      lab.say(
          String.format(
              Locale.ROOT,
              "Step %d of %d took %.0f s. Highest background load so far: %.2f cores.\n",
              i + 1,
              steps.size(),
              (System.nanoTime() - begun) / 1e9,
              lab.guard().highestCores()));
    }
    return results;
  }

  /// Runs each program once, because one that is installed may still not work.
  private static Versions checkPrograms(Lab lab) throws IOException, InterruptedException {
    if (MachineLoad.now().busyNanos() < 0) {
      throw new CannotCompare(
          "report needs Linux, because it reads memory and CPU use from /proc.");
    }
    Compare.requireProgram("etcd", "install etcd and put it on the PATH.");
    Compare.requireProgram("node", "install Node.js, which runs BullMQ.");
    if (!BullMqLoad.isInstalled()) {
      throw new CannotCompare(
          "BullMQ was not found: run npm install --prefix target/bullmq bullmq ioredis@5,"
              + " and set NODE_PATH=target/bullmq/node_modules.");
    }
    String etcd = version(lab, "etcd");
    String valkey;
    try (Server peer = lab.start(lab.redis())) {
      valkey = peer.info("valkey_version");
      if (valkey == null) {
        throw new CannotCompare(
            "report compares with Valkey, but "
                + lab.redis().command().getFirst()
                + " is another server.");
      }
      BullMqLoad.cpuNanosPerJob(lab, peer, 1);
    }
    try (Server ours = lab.start(lab.ours())) {
      String rediscover =
          Objects.requireNonNullElse(ours.info("rediscover_version"), "(unknown version)");
      return new Versions(
          rediscover, valkey, etcd, BullMqLoad.version(), version(lab, "redis-benchmark"));
    }
  }

  private static String version(Lab lab, String program) throws IOException, InterruptedException {
    Process process =
        lab.children().start(new ProcessBuilder(program, "--version").redirectErrorStream(true));
    try (InputStream in = process.getInputStream()) {
      String output = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      Matcher version = VERSION.matcher(output);
      if (process.waitFor() != 0 || !version.find()) {
        throw new CannotCompare(program + " --version failed: " + output.strip());
      }
      return version.group();
    }
  }

  private static ReportText describe(
      Lab lab, Machine machine, Versions versions, List<Row.Result> results) {
    String setup =
        String.format(
            Locale.ROOT,
            "Measured on %s on %s with %d cores and %s of memory, %s, JDK %s."
                + " The versions are Rediscover %s, Valkey %s, etcd %s, BullMQ %s"
                + " and redis-benchmark %s."
                + " Other processes used at most %.2f cores during a measurement.",
            LocalDate.now(ZoneOffset.UTC),
            machine.processor(),
            machine.cores(),
            machine.memory(),
            machine.system(),
            machine.jdk(),
            versions.rediscover(),
            versions.valkey(),
            versions.etcd(),
            versions.bullMq(),
            versions.redisBenchmark(),
            lab.guard().highestCores());
    String shortSetup =
        String.format(
            Locale.ROOT,
            "Rediscover %s and Valkey %s on %s with %d cores, measured with ./compare report.",
            versions.rediscover(),
            versions.valkey(),
            machine.processor(),
            machine.cores());
    return new ReportText(setup, shortSetup, lab.options().quick(), results);
  }
}
