package dev.rediscover.simulator;

import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.limits.SignOfLife;
import dev.rediscover.simulator.run.Broken;
import dev.rediscover.simulator.run.Run;
import dev.rediscover.simulator.run.RunResult;
import dev.rediscover.simulator.schedule.Schedule;
import dev.rediscover.simulator.schedule.Step;
import dev.rediscover.simulator.search.ShortestFailure;
import dev.rediscover.simulator.search.Shrinker;
import dev.rediscover.simulator.search.Sweep;
import dev.rediscover.simulator.trace.Trace;
import dev.rediscover.simulator.viewer.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/// Runs a scenario with many seeds.
///
/// ```java
/// Simulation.of(ReplicationScenario::new).seeds(1, 2_000).run();
/// ```
///
/// After a violation, the seed that reaches it soonest ([ShortestFailure]) is shrunk to a short schedule,
/// drawn as a page under `target/simulation`, and thrown as a [BrokenInvariant]. `-Dseed=7` runs that
/// seed alone. A cohort ([Cohort]) has seeds of its own, and `-Drediscover.seedOffset=500` adds
/// 500 to every seed.
///
/// Thread: one.
public final class Simulation {
  /// Below this many seeds a kind of fault may be missing by chance.
  private static final int SEEDS_FOR_COVERAGE = 200;

  private static final int COHORTS = 100;
  private static final int SEEDS_OF_A_COHORT = 1_000;

  private final Supplier<? extends Scenario> scenarios;
  private final String asked = System.getProperty("seed", "");
  private long from = 1;
  private long count = 1_000;
  private int threads = 1;

  private Simulation(Supplier<? extends Scenario> scenarios) {
    this.scenarios = scenarios;
  }

  /// @param scenarios makes a new scenario for each run
  public static Simulation of(Supplier<? extends Scenario> scenarios) {
    return new Simulation(scenarios);
  }

  /// Which seeds to run.
  public Simulation seeds(long from, long count) {
    this.from = from;
    this.count = count;
    return this;
  }

  /// How many threads share the seeds: one, unless a long run says otherwise.
  public Simulation threads(int threads) {
    this.threads = threads;
    return this;
  }

  /// Runs the seeds.
  ///
  /// @return what was run, where nothing broke
  /// @throws BrokenInvariant where something did
  /// @throws IllegalStateException where a kind of fault that was asked for never happened
  public Report run() {
    if (!asked.isEmpty()) {
      from = Long.parseLong(asked);
      count = 1;
    } else {
      from += (long) Cohort.vary("seeds", 0, 1, COHORTS) * SEEDS_OF_A_COHORT;
      from += Long.getLong("rediscover.seedOffset", 0);
    }
    Sweep sweep = new Sweep(scenarios, from, count);
    RunResult broken = sweep.run(threads);
    if (broken != null) {
      SignOfLife.progress("shrinking a failure");
      throw failure(broken);
    }
    SignOfLife.progress("");
    if (!asked.isEmpty()) {
      System.out.println("seed " + from + " violates no invariant; diagram: " + draw(from));
    }
    Report report = sweep.report(scenarios.get());
    if (count >= SEEDS_FOR_COVERAGE) {
      checkCoverage(report);
    }
    return report;
  }

  /// Counts the seeds that break something, instead of telling the first: what a wrong node takes to be
  /// found.
  ///
  /// @param enough when to stop counting
  public KillRate killRate(int enough) {
    long found = 0;
    long seed = from;
    RunResult first = null;
    for (; seed < from + count && found < enough; seed++) {
      RunResult result = run(seed, null, null);
      if (result.broken() != null) {
        found++;
        first = first == null ? result : first;
      }
    }
    return first == null
        ? new KillRate(seed - from, 0, 0, "")
        : new KillRate(seed - from, found, first.seed(), first.broken().rule());
  }

  /// The hash of all events of one seed.
  public long hash(long seed) {
    return run(seed, null, null).hash();
  }

  /// Draws all of the run of one seed, whatever comes of it.
  ///
  /// @return the page, or null where it could not be written
  public Path draw(long seed) {
    Scenario scenario = scenarios.get();
    Trace trace = new Trace(scenario.display());
    Run run = new Run(scenario, seed, null, trace);
    return draw(run, run.go(), trace, run.schedule().steps(), run.schedule().steps().size());
  }

  private static void checkCoverage(Report report) {
    List<FaultKind> missing =
        report.faults().entrySet().stream()
            .filter(kind -> kind.getValue() == 0)
            .map(Map.Entry::getKey)
            .toList();
    if (!missing.isEmpty()) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "%s: %,d seeds prove nothing about %s: it was required but never occurred",
              report.scenario(),
              report.seeds(),
              missing));
    }
  }

  private RunResult run(long seed, Schedule schedule, Trace trace) {
    return new Run(scenarios.get(), seed, schedule, trace).go();
  }

  private Error failure(RunResult lowest) {
    if (lowest.broken().thrown() instanceof Unrepeatable) {
      return new BrokenInvariant(lowest, List.of(), "", "", 0, null);
    }
    RunResult first = ShortestFailure.find(scenarios, lowest, from + count);
    long seed = first.seed();
    RunResult again = run(seed, null, null);
    if (again.hash() != first.hash() || again.broken() == null) {
      return notDeterministic(first);
    }
    String rule = first.broken().rule();
    Schedule whole = new Run(scenarios.get(), seed, null, null).schedule();
    List<Step> steps =
        new Shrinker(schedule -> run(seed, schedule, null), rule)
            .shrink(whole.steps(), first.time());
    Scenario scenario = scenarios.get();
    Trace trace = new Trace(scenario.display());
    Run last = new Run(scenario, seed, new Schedule(steps), trace);
    RunResult result = last.go();
    if (result.broken() == null) {
      return notDeterministic(first);
    }
    Path page = draw(last, result, trace, steps, whole.steps().size());
    String owner = owner(last, result);
    int hint = owner.isEmpty() ? 0 : scenario.ownerHint(result.broken().rule(), last);
    return new BrokenInvariant(result, lines(steps), trace.lastEvent(), owner, hint, page);
  }

  /// An exception has its stack trace, and a livelock has no single owner.
  private static String owner(Run run, RunResult result) {
    Broken broken = result.broken();
    return broken == null || broken.thrown() != null || broken.rule().equals(Broken.NO_STORM)
        ? ""
        : run.scenario().owner(broken.rule(), run);
  }

  private static Error notDeterministic(RunResult first) {
    return new AssertionError(
        "seed "
            + first.seed()
            + " is not deterministic: the scenario or a node depends on a clock, a thread, an identity hash or HashMap iteration order"
            + "\nIts first run failed with: "
            + first.broken().violation().got());
  }

  private static List<String> lines(List<Step> steps) {
    return steps.stream().map(Step::text).toList();
  }

  private static Path draw(
      Run run, RunResult result, Trace trace, List<Step> steps, int stepsBefore) {
    String name = run.scenario().name();
    var page =
        new Page(name, result, trace, run.nodes(), lines(steps), stepsBefore, owner(run, result));
    return written(page, name, result.seed());
  }

  /// A page that can't be written is no reason not to tell.
  private static Path written(Page page, String scenario, long seed) {
    String prefix = System.getProperty("rediscover.failures.prefix", "");
    String name = prefix + scenario.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    Path file = Path.of("target", "simulation", name + "-" + seed + ".html").toAbsolutePath();
    try {
      page.write(file);
      return file;
    } catch (IOException unwritable) {
      return null;
    }
  }
}
