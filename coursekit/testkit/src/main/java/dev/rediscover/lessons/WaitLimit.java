package dev.rediscover.lessons;

import dev.rediscover.lessons.limits.Debugger;
import dev.rediscover.lessons.limits.LostTime;
import dev.rediscover.lessons.limits.MachineLoad;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// How long a test waits for something that must come, before it says that it did not.
///
/// Long enough for a machine that has much else to do. Where the code under test is known to be wrong, and the
/// wait is in vain, `-Drediscover.waitLimit=` makes it short.
///
/// An instance is the limit of one wait, and every wait of a graded test has one, usually through
/// [Poll]. It omits the [LostTime], so it ends only after the awaited code could have used the
/// whole limit as CPU time.
///
/// Thread: any.
public final class WaitLimit {
  /// The property that says how many seconds it is.
  public static final String PROPERTY = "rediscover.waitLimit";

  /// The property that makes waits ignore the load, for code that is known to be wrong.
  public static final String IGNORES_LOAD = "rediscover.waitIgnoresLoad";

  private static final int SECONDS = 20;

  /// Long enough to step through a server while its client waits.
  private static final Duration WHILE_DEBUGGING = Duration.ofDays(1);

  private final long nanos;
  private final LostTime clock;

  WaitLimit(Duration limit, LostTime clock) {
    this.nanos = limit.toNanos();
    this.clock = clock;
  }

  /// Starts a wait that takes this long on an idle machine.
  public static WaitLimit of(Duration limit) {
    return new WaitLimit(limit, new LostTime(System::nanoTime, WaitLimit::slowdown));
  }

  private static double slowdown() {
    return Boolean.getBoolean(IGNORES_LOAD) ? 1 : MachineLoad.slowdown();
  }

  /// Whether the wait has reached its limit. Ask at least once a second.
  public boolean isOver() {
    return clock.hasReached(nanos);
  }

  /// A blocking call on a socket.
  @FunctionalInterface
  public interface SocketCall<T> {
    /// Makes the call with this socket timeout.
    T call(int timeoutMillis) throws IOException;
  }

  /// Repeats a call that times out, and lets its [SocketTimeoutException] through at the limit.
  public <T> T retry(SocketCall<T> call) throws IOException {
    while (true) {
      long left = Math.min(nanos - clock.elapsedNanos(), LostTime.SAMPLE_NANOS);
      try {
        return call.call((int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(left)));
      } catch (SocketTimeoutException e) {
        if (isOver()) {
          throw e;
        }
      }
    }
  }

  /// How many seconds it is. Unless the property is set, it grows with the machine's load.
  public static long seconds() {
    return scaled(Duration.ofSeconds(Integer.getInteger(PROPERTY, SECONDS))).toSeconds();
  }

  /// A wait, extended in proportion to the machine's load unless the property is set.
  static Duration scaled(Duration wait) {
    if (Debugger.isEnabled()) {
      return WHILE_DEBUGGING;
    }
    return System.getProperty(PROPERTY) == null
        ? Duration.ofMillis((long) (wait.toMillis() * MachineLoad.factor()))
        : wait;
  }

  /// The limit for an event that must come, which is very long under a debugger.
  static Duration unlessDebugging(Duration wait) {
    return Debugger.isEnabled() ? WHILE_DEBUGGING : wait;
  }

  /// The moment of `System.nanoTime()` when it's over, from now on. Not for graded tests.
  ///
  /// @param times how many times as long
  public static long endNanos(int times) {
    return System.nanoTime() + TimeUnit.SECONDS.toNanos(times * seconds());
  }
}
