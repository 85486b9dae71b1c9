package dev.rediscover.lessons.limits;

import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// A stopwatch that omits the time lost to an overloaded or suspended machine. It advances as fast
/// as the CPU time of a thread that always wants to run, whether the watched code computes or
/// waits.
///
/// Thread: any. Read it about once a second, because it measures the load only then.
@NullMarked
public final class LostTime {
  /// How often the load is measured.
  public static final long SAMPLE_NANOS = 1_000_000_000;

  /// The rest of a longer gap between two readings counts as a suspension.
  private static final long GAP_NANOS_MAX = 5 * SAMPLE_NANOS;

  private final LongSupplier wallNanos;
  private final DoubleSupplier slowdown;
  private final long start;
  private long sampledAt;
  private long chargedNanos;
  private double lastSlowdown = 1;

  /// Starts the stopwatch.
  ///
  /// @param slowdown how many times longer a computation now takes than on an idle machine
  public LostTime(LongSupplier wallNanos, DoubleSupplier slowdown) {
    this.wallNanos = wallNanos;
    this.slowdown = slowdown;
    start = wallNanos.getAsLong();
    sampledAt = start;
  }

  /// The time since the start, without the lost time.
  public synchronized long elapsedNanos() {
    if (wallNanos.getAsLong() - sampledAt >= SAMPLE_NANOS) {
      sample();
    }
    return chargedNanos + charge(wallNanos.getAsLong());
  }

  /// The time that has been lost since the start.
  public synchronized double seconds() {
    long elapsed = elapsedNanos();
    return (wallNanos.getAsLong() - start - elapsed) / 1e9;
  }

  /// Whether this much time has elapsed. A positive answer always rests on a measurement of the
  /// load.
  public synchronized boolean hasReached(long nanos) {
    if (elapsedNanos() < nanos) {
      return false;
    }
    sample();
    return chargedNanos >= nanos;
  }

  private void sample() {
    lastSlowdown = slowdown.getAsDouble();
    long now = wallNanos.getAsLong();
    chargedNanos += charge(now);
    sampledAt = now;
  }

  private long charge(long now) {
    return (long) (Math.min(now - sampledAt, GAP_NANOS_MAX) / lastSlowdown);
  }
}
