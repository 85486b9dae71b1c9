package dev.rediscover.grader.judge;

import java.util.Locale;
import java.util.function.DoubleSupplier;

/// How long a process may go on: each step has its time, and so have all together.
///
/// On a busy machine a process may have had little of the time that has passed. That isn't its fault, so a step
/// gets more then.
///
/// Thread: one that asks; another one may allow.
final class Patience {
  /// How much longer a step may take that the machine keeps waiting.
  private static final int FACTOR = 10;

  /// Who has used less than this share of the time waits for something, and not for the machine.
  private static final double SHARE_OF_THE_IDLE = 0.02;

  /// Who has used this share of the time allowed has had its chance.
  private static final double SHARE_ENOUGH = 0.5;

  /// A step: how long it may take, and since when.
  private record Step(double seconds, long since) {}

  private final double totalSeconds;
  private final long start;
  private volatile Step step = new Step(Double.POSITIVE_INFINITY, 0);
  private Step known;
  private double usedBefore;

  /// @param totalSeconds how long all steps may take
  /// @param now the time in nanoseconds, here and below
  Patience(double totalSeconds, long now) {
    this.totalSeconds = totalSeconds;
    this.start = now;
  }

  /// A step begins, and may take so long.
  void allow(double seconds, long now) {
    step = new Step(seconds, now);
  }

  /// Why the process has to end now; empty if it may go on.
  ///
  /// @param processorSeconds what it has had of the processors until now
  String over(long now, DoubleSupplier processorSeconds) {
    Step current = step;
    if (current != known) {
      known = current;
      usedBefore = processorSeconds.getAsDouble();
    }
    double seconds = (now - current.since()) / 1e9;
    if (seconds > current.seconds()
        && !isKeptWaiting(seconds, current.seconds(), processorSeconds.getAsDouble())) {
      return String.format(Locale.ROOT, "timed out after %.0f s", current.seconds());
    }
    return (now - start) / 1e9 > totalSeconds
        ? String.format(Locale.ROOT, "all tests together took more than %.0f s", totalSeconds)
        : "";
  }

  private boolean isKeptWaiting(double seconds, double allowed, double usedNow) {
    double used = usedNow - usedBefore;
    return seconds < FACTOR * allowed
        && used > seconds * SHARE_OF_THE_IDLE
        && used < allowed * SHARE_ENOUGH;
  }
}
