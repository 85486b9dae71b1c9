package dev.rediscover.tools.cli;

import dev.rediscover.tools.runner.SelectedTests;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `./course test` that affect only some tests.
@NullMarked
final class RunOptions {
  @Option(names = "--seed", paramLabel = "N", description = "Repeat the run that had this seed.")
  private @Nullable Long seed;

  @Option(names = "--seeds", paramLabel = "N", description = "Run each simulation with N seeds.")
  private @Nullable Integer seeds;

  @Option(
      names = "--repeat",
      paramLabel = "N",
      description = "Run the stages N times, and stop at the first run that fails.")
  private @Nullable Integer repeat;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "How long a stage waits for a reply (default: 10).")
  private @Nullable Long timeout;

  int runs() {
    return repeat == null ? 1 : repeat;
  }

  boolean hasAny() {
    return seed != null || seeds != null || hasStageOption();
  }

  boolean hasStageOption() {
    return repeat != null || timeout != null;
  }

  /// Checks the values, and adds them under their Maven names.
  void addTo(Map<String, String> options) {
    requirePositive("--seeds", seeds);
    requirePositive("--repeat", repeat);
    requirePositive("--timeout", timeout);
    Context.putIfGiven(options, "seed", seed);
    Context.putIfGiven(options, "seeds", seeds);
    Context.putIfGiven(options, "timeout", timeout);
    if (seeds != null && options.containsKey("seed")) {
      throw noEffect("--seeds", "--seed runs only one seed");
    }
  }

  /// Refuses an option that affects no selected test in any of the modules.
  void requireEffect(List<SelectedTests> modules) {
    if (modules.stream().allMatch(SelectedTests::isEmpty)) {
      // The run explains a misspelled test name.
      return;
    }
    if (seed != null && modules.stream().noneMatch(SelectedTests::readsSeed)) {
      throw noEffect("--seed", "no selected test takes a seed");
    }
    if (seeds != null && modules.stream().noneMatch(SelectedTests::readsSeeds)) {
      throw modules.stream().anyMatch(SelectedTests::startsServer)
          ? noEffect("--seeds", "these stages are not simulated. Use --repeat")
          : noEffect("--seeds", "no selected test takes a number of seeds");
    }
    if (repeat != null && modules.stream().noneMatch(SelectedTests::startsServer)) {
      throw noEffect("--repeat", "these tests are deterministic. Use --seeds");
    }
    if (timeout != null && modules.stream().noneMatch(SelectedTests::readsTimeout)) {
      throw noEffect("--timeout", "these tests start no process");
    }
  }

  static UsageError noEffect(String option, String reason) {
    return new UsageError(option + " has no effect, because " + reason + ".");
  }

  private static void requirePositive(String option, @Nullable Number value) {
    if (value != null && value.longValue() < 1) {
      throw new UsageError(option + " " + value + ": expected at least 1.");
    }
  }
}
