package dev.rediscover.simulator.search;

import dev.rediscover.simulator.Scenario;
import dev.rediscover.simulator.Unrepeatable;
import dev.rediscover.simulator.run.Broken;
import dev.rediscover.simulator.run.Run;
import dev.rediscover.simulator.run.RunResult;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// After a failure, searches the test's remaining seeds for one that violates the same invariant in
/// fewer events.
///
/// The search is bounded by events and not by a clock, so it always finds the same seed. A run is
/// abandoned as soon as it is as long as the best one so far.
@NullMarked
public final class ShortestFailure {
  public static final long EVENTS_MAX = 300_000;

  private ShortestFailure() {}

  /// @param first the failure with the lowest seed
  /// @param end the first seed that the test does not run
  public static RunResult find(Supplier<? extends Scenario> scenarios, RunResult first, long end) {
    RunResult best = first;
    long budget = EVENTS_MAX;
    for (long seed = first.seed() + 1; seed < end && budget > 0; seed++) {
      RunResult result;
      try {
        result = new Run(scenarios.get(), seed, null, null).go(Math.min(best.events() - 1, budget));
      } catch (RuntimeException | AssertionError unrelated) {
        // For example, an unsolved exercise. It must not hide the violation that was found.
        break;
      }
      budget -= Math.max(1, result.events());
      Broken broken = result.broken();
      if (broken != null && broken.thrown() instanceof Unrepeatable) {
        break;
      }
      if (broken != null && broken.rule().equals(first.broken().rule())) {
        best = result;
      }
    }
    return best;
  }
}
