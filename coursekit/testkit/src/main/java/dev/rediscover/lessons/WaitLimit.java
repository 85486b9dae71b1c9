package dev.rediscover.lessons;

import dev.rediscover.lessons.limits.Debugger;
import dev.rediscover.lessons.limits.MachineLoad;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// How long a test waits for something that must come, before it says that it did not.
///
/// Long enough for a machine that has much else to do. Where the code under test is known to be wrong, and the
/// wait is in vain, `-Drediscover.waitLimit=` makes it short.
///
/// Thread: any.
public final class WaitLimit {
  /// The property that says how many seconds it is.
  public static final String PROPERTY = "rediscover.waitLimit";

  private static final int SECONDS = 20;

  /// Long enough to step through a server while its client waits.
  private static final Duration WHILE_DEBUGGING = Duration.ofDays(1);

  private WaitLimit() {}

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

  /// The moment of `System.nanoTime()` when it's over, from now on.
  public static long endNanos() {
    return endNanos(1);
  }

  /// As [#endNanos()], for what takes several steps: processes that start, nodes that have to agree.
  ///
  /// @param times how many times as long
  public static long endNanos(int times) {
    return System.nanoTime() + TimeUnit.SECONDS.toNanos(times * seconds());
  }
}
