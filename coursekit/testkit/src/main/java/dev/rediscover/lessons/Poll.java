package dev.rediscover.lessons;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Waits for a condition on the calling thread, and throws an [AssertionError] if it stays false.
/// Choose a limit below the test's timeout, so that the failure says what was awaited.
@NullMarked
public final class Poll {
  private Poll() {}

  /// A multiple of [WaitLimit], which is 20 seconds on an idle machine.
  public static Duration limit(int times) {
    return Duration.ofSeconds(times * WaitLimit.seconds());
  }

  /// Waits up to 20 seconds, for a state that a healthy server reaches at once.
  public static void soon(String what, BooleanSupplier condition) {
    until(() -> what, limit(1), condition);
  }

  /// Waits up to a minute, for processes to start or nodes to agree.
  public static void until(String what, BooleanSupplier condition) {
    until(() -> what, limit(3), condition);
  }

  /// Evaluates `what` only on failure, so that it can describe the final state.
  public static void until(Supplier<String> what, Duration limit, BooleanSupplier condition) {
    if (!within(limit, condition)) {
      throw new AssertionError("timed out waiting until " + what.get());
    }
  }

  /// Waits up to two minutes, for a transfer of data or the recovery from a fault.
  public static void eventually(String what, BooleanSupplier condition) {
    until(() -> what, limit(6), condition);
  }

  /// As [#within], for a condition that must become true, so a debugger suspends the limit.
  public static boolean inTime(Duration limit, BooleanSupplier condition) {
    return within(WaitLimit.unlessDebugging(limit), condition);
  }

  /// Returns whether the condition became true before the [WaitLimit] or an interrupt. Each pause
  /// is a tenth of the time waited so far, from 1 to 20 ms.
  public static boolean within(Duration limit, BooleanSupplier condition) {
    return within(WaitLimit.of(limit), condition);
  }

  static boolean within(WaitLimit limit, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (Thread.currentThread().isInterrupted()) {
        return false;
      } else if (limit.isOver()) {
        // The thread may have been descheduled since it last looked.
        return condition.getAsBoolean();
      }
      long waited = System.nanoTime() - start;
      LockSupport.parkNanos(Math.clamp(waited / 10, 1_000_000, 20_000_000));
    }
    return true;
  }
}
