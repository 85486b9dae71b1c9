package dev.rediscover.lessons.limits;

import dev.rediscover.lessons.SmallTests;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The CPU time that one of the [SmallTests] may use. It grows on a slow machine, and it excludes
/// the costs of a cold JVM.
///
/// Thread: the one that supervises the test.
@NullMarked
public final class SmallTestBudget {
  static final Duration LIMIT = Duration.ofSeconds(2);

  /// Several steps of Windows' CPU clock, which advances every 15.6 ms.
  private static final Duration CALIBRATION = Duration.ofMillis(100);

  /// A machine that takes longer for one round of [#slowdown()] gets more time.
  private static final double NANOS_PER_ROUND = 4;

  private static final int ROUNDS_PER_BATCH = 100_000;

  private static final List<String> UNCHARGED =
      List.of("java.lang.ClassLoader", "java.lang.invoke.MethodHandleNatives");

  private final Duration limit;
  private final DoubleSupplier slowdown;
  private long allowedNanos;
  private long chargedNanos;
  private boolean isCalibrated;

  public SmallTestBudget() {
    this(LIMIT, SmallTestBudget::slowdown);
  }

  SmallTestBudget(Duration limit, DoubleSupplier slowdown) {
    this.limit = limit;
    this.slowdown = slowdown;
    allowedNanos = limit.toNanos();
  }

  /// Charges the test thread's CPU time of one interval, and returns whether the budget is spent.
  ///
  /// @param stack the thread's stack at the end of the interval
  boolean spend(long cpuNanos, StackTraceElement... stack) {
    if (Stream.of(stack).noneMatch(SmallTestBudget::isUncharged)) {
      chargedNanos += cpuNanos;
    }
    if (chargedNanos > allowedNanos && !isCalibrated) {
      isCalibrated = true;
      allowedNanos = (long) (limit.toNanos() * Math.max(1, slowdown.getAsDouble()));
    }
    return chargedNanos > allowedNanos;
  }

  Duration allowed() {
    return Duration.ofNanos(allowedNanos);
  }

  private static boolean isUncharged(StackTraceElement frame) {
    return frame.getMethodName().equals("<clinit>") || UNCHARGED.contains(frame.getClassName());
  }

  /// Times a fixed computation, which exposes an old processor, an emulator or an interpreter.
  static double slowdown() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    int[] table = new int[256];
    long start = threads.getCurrentThreadCpuTime();
    long elapsed = 0;
    long rounds = 0;
    while (elapsed < CALIBRATION.toNanos()) {
      for (int round = 0, state = 1; round < ROUNDS_PER_BATCH; round++) {
        state = Integer.rotateLeft(state * 31 + table[state & 255]++, 7);
      }
      rounds += ROUNDS_PER_BATCH;
      elapsed = threads.getCurrentThreadCpuTime() - start;
    }
    return elapsed / (rounds * NANOS_PER_ROUND);
  }
}
