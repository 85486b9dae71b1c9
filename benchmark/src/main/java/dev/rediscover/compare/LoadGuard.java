package dev.rediscover.compare;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Repeats a measurement during which other processes used the CPU.
///
/// Only the background load decides whether a measurement is repeated, never its result.
@NullMarked
final class LoadGuard {
  static final int ATTEMPTS = 6;
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /// A measurement that returns its result.
  interface Run<T> {
    T run() throws IOException, InterruptedException;
  }

  /// A measurement that stores its result, and overwrites it when repeated.
  interface Step {
    void take() throws IOException, InterruptedException;
  }

  private final double maxCores;
  private final Supplier<MachineLoad> load;
  private final Duration pause;
  private double highestCores;

  LoadGuard(double maxCores) {
    this(maxCores, MachineLoad::withDescendants, PAUSE);
  }

  LoadGuard(double maxCores, Supplier<MachineLoad> load, Duration pause) {
    this.maxCores = maxCores;
    this.load = load;
    this.pause = pause;
  }

  /// Returns the result of the first undisturbed attempt.
  ///
  /// @throws CannotCompare if every attempt was disturbed
  <T> T measure(Run<T> run) throws IOException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      MachineLoad before = load.get();
      T result = run.run();
      double cores = load.get().foreignCores(before, 0);
      if (Double.isNaN(cores) || cores <= maxCores) {
        highestCores = Math.max(highestCores, cores);
        return result;
      }
      String reason =
          "Other processes used "
              + Figure.fixed(cores, 2)
              + " cores, and the limit is "
              + Figure.plain(maxCores)
              + ". ";
      if (attempt == ATTEMPTS) {
        throw new CannotCompare(
            reason
                + "The machine was busy in "
                + ATTEMPTS
                + " attempts: stop those processes, or raise --max-load.");
      }
      System.err.println(reason + "Repeating the measurement ...");
      Thread.sleep(pause);
    }
  }

  void run(Step step) throws IOException, InterruptedException {
    measure(() -> {
      step.take();
      return true;
    });
  }

  /// The highest background load of any accepted measurement, in cores.
  double highestCores() {
    return highestCores;
  }
}
