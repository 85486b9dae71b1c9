package dev.rediscover.server.testing;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Waits for a condition without taking the CPU from the servers.
public final class Poll {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final long MIN_PAUSE_NANOS = 1_000_000;
  private static final long MAX_PAUSE_NANOS = 20_000_000;

  private Poll() {}

  /// @throws AssertionError if the condition is still false after two minutes
  public static void until(String what, BooleanSupplier condition) {
    if (!within(LIMIT, condition)) {
      throw new AssertionError("timed out waiting until " + what);
    }
  }

  /// The same for a state that healthy, idle servers reach at once, with a limit of 30 seconds.
  public static void soon(String what, BooleanSupplier condition) {
    if (!within(LIMIT.dividedBy(4), condition)) {
      throw new AssertionError("expected that " + what);
    }
  }

  /// Yields the CPU for a millisecond, in a loop that waits for something that is about to happen.
  public static void pause() {
    LockSupport.parkNanos(MIN_PAUSE_NANOS);
  }

  /// Returns whether the condition became true in time. The pauses between tries grow.
  public static boolean within(Duration limit, BooleanSupplier condition) {
    long end = System.nanoTime() + limit.toNanos();
    long pause = MIN_PAUSE_NANOS;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - end > 0) {
        return false;
      }
      LockSupport.parkNanos(pause);
      pause = Math.min(2 * pause, MAX_PAUSE_NANOS);
    }
    return true;
  }
}
