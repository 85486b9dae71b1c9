package dev.rediscover.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The server's CPU time per Lua script and per BullMQ job, and the latency of the first script.
@NullMarked
final class ScriptsSection implements Section {
  static final String FIRST_SCRIPT = "first script: reply, ms";
  static final String FIRST_SCRIPT_UNCACHED = "first script, no AOT cache: reply, ms";
  static final String FIRST_JOBS = "BullMQ job in a new server: CPU, µs";
  static final String LATER_JOBS = "BullMQ job after a warm-up: CPU, µs";

  private static final int DEPTH = 16;

  private static final String RATE_LIMITER =
      """
      local capacity, rate = tonumber(ARGV[1]), tonumber(ARGV[2])
      local time = redis.call('TIME')
      local now = time[1] * 1000 + math.floor(time[2] / 1000)
      local bucket = redis.call('HMGET', KEYS[1], 'tokens', 'at')
      local refill = math.floor((now - (tonumber(bucket[2]) or now)) * rate / 1000)
      local tokens = math.min(capacity, (tonumber(bucket[1]) or capacity) + refill)
      local allowed = tokens > 0 and 1 or 0
      redis.call('HSET', KEYS[1], 'tokens', tokens - allowed, 'at', now)
      redis.call('PEXPIRE', KEYS[1], 60000)
      return {allowed, tokens - allowed}
      """;

  private static final String CODECS =
      """
      local job = cjson.decode(ARGV[1])
      job.attempts = job.attempts + 1
      redis.call('SET', KEYS[1], cmsgpack.pack(job))
      return cjson.encode(cmsgpack.unpack(redis.call('GET', KEYS[1])))
      """;

  /// redis-benchmark copies it unescaped into its CSV, so no comma may stand between two quotes.
  private static final String JOB =
      """
      {"id": 4711, "name": "send-email", "attempts": 0, "priority": 2.5, "urgent": true, \
      "tags": ["mail", "eu", "retry"], "to": {"user": "ada", "host": "example.org"}}\
      """;

  /// One run against a server, which returns its CPU nanoseconds per operation.
  private interface Workload {
    double run(Server server) throws IOException, InterruptedException;
  }

  @Override
  public Report run(Lab lab) throws IOException, InterruptedException {
    int scale = lab.options().quick() ? 1 : 4;
    List<Finding> findings = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    notes.add("CPU of the whole server process after a warm-up; scripts run at `-P 16`.");
    try (Server ours = lab.start(lab.ours());
        Server peer = lab.start(lab.redis())) {
      List<Server> both = List.of(ours, peer);
      for (Server server : both) {
        lab.benchmark().run(server, BenchmarkTest.named("SET"), DEPTH, 2L * Benchmark.KEYS);
      }
      Workload get = eval(lab, 100_000 * scale, FirstScript.GET, "key:__rand_int__");
      findings.add(measure(lab, both, "EVAL with one GET", 0.8, get));
      Workload limiter = eval(lab, 32_000 * scale, RATE_LIMITER, "rate:__rand_int__", "100", "10");
      findings.add(measure(lab, both, "rate limiter script", 0.9, limiter));
      Workload codecs = eval(lab, 24_000 * scale, CODECS, "job:__rand_int__", JOB);
      findings.add(measure(lab, both, "cjson + cmsgpack script", 1.0, codecs));
    }
    findings.add(firstScript(lab, FIRST_SCRIPT, lab.ours()));
    findings.add(firstScript(lab, FIRST_SCRIPT_UNCACHED, lab.ours().withoutCache()));
    notes.add(FirstScript.METHOD);
    if (BullMqLoad.isInstalled()) {
      findings.add(firstJobs(lab, lab.options().quick() ? 1000 : 20_000));
      findings.add(laterJobs(lab, lab.options().quick() ? 2000 : 100_000, 2000 * scale));
      notes.add(
          "Each BullMQ job has a 1 KB binary payload. The row of a new server has no warm-up.");
    } else {
      notes.add("BullMQ was skipped: set NODE_PATH to a node_modules with bullmq and ioredis.");
    }
    Map<String, Object> figures = Map.of("rows", findings.stream().map(Finding::figures).toList());
    return new Report("Scripts", notes, Finding.table(findings), figures, findings);
  }

  private static Finding firstScript(Lab lab, String name, Contestant ours)
      throws IOException, InterruptedException {
    lab.say(name + " ...");
    return Finding.alternating(
        lab,
        new Quantity(name, 2, Goal.NONE),
        () -> FirstScript.millis(lab, ours),
        () -> FirstScript.millis(lab, lab.redis()));
  }

  /// Starts a new server for each run, so the result includes the JIT compiler's work.
  private static Finding firstJobs(Lab lab, int jobs) throws IOException, InterruptedException {
    lab.say("BullMQ jobs in a new server ...");
    return Finding.alternating(
        lab,
        new Quantity(FIRST_JOBS, 2, Goal.NONE),
        () -> firstJobMicros(lab, lab.ours(), jobs),
        () -> firstJobMicros(lab, lab.redis(), jobs));
  }

  private static double firstJobMicros(Lab lab, Contestant contestant, int jobs)
      throws IOException, InterruptedException {
    try (Server server = lab.start(contestant)) {
      return jobMicros(lab, server, jobs);
    }
  }

  /// Measures runs of `jobs` jobs, after both servers have completed `warmUpJobs`.
  private static Finding laterJobs(Lab lab, int warmUpJobs, int jobs)
      throws IOException, InterruptedException {
    lab.say("BullMQ jobs after a warm-up ...");
    try (Server ours = lab.start(lab.ours());
        Server peer = lab.start(lab.redis())) {
      jobMicros(lab, ours, warmUpJobs);
      jobMicros(lab, peer, warmUpJobs);
      return Finding.alternating(
          lab,
          new Quantity(LATER_JOBS, 2, Goal.ratioAtMost(1.0)),
          () -> jobMicros(lab, ours, jobs),
          () -> jobMicros(lab, peer, jobs));
    }
  }

  private static double jobMicros(Lab lab, Server server, int jobs)
      throws IOException, InterruptedException {
    return BullMqLoad.cpuNanosPerJob(lab, server, jobs) / 1000;
  }

  private static Workload eval(Lab lab, int requests, String script, String... keyAndArguments) {
    List<String> words = new ArrayList<>(List.of("EVAL", script.replace('\n', ' '), "1"));
    words.addAll(List.of(keyAndArguments));
    // A script that fails would look fast, but redis-benchmark stops at the first error reply.
    BenchmarkTest test = new BenchmarkTest("EVAL", words, "SET", Target.CPU);
    return server -> lab.benchmark().run(server, test, DEPTH, requests).cpuNanos();
  }

  private static Finding measure(
      Lab lab, List<Server> both, String name, double goal, Workload workload)
      throws IOException, InterruptedException {
    lab.say(name + " ...");
    // Two runs let the JIT compiler finish.
    workload.run(both.getFirst());
    for (Server server : both) {
      workload.run(server);
    }
    Quantity quantity = new Quantity(name + ": CPU, µs", 2, Goal.ratioAtMost(goal));
    return Finding.alternating(
        lab,
        quantity,
        () -> workload.run(both.getFirst()) / 1000,
        () -> workload.run(both.getLast()) / 1000);
  }
}
