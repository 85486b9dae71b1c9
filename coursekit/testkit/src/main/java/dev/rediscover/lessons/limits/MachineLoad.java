package dev.rediscover.lessons.limits;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Estimates how much slower an overloaded machine runs a thread or a child process.
@NullMarked
public final class MachineLoad {
  private static final double FACTOR_MAX = 10;
  private static final long PROBE_NANOS = 20_000_000;

  /// An idle machine delays the probe a little too.
  private static final double NOISE = 1.5;

  private static final double OVERLOADED = 2;

  /// The bound makes every wait end.
  private static final double SLOWDOWN_MAX = 100;

  private static long measuredAt = System.nanoTime() - LostTime.SAMPLE_NANOS;
  private static double measured = 1;

  private MachineLoad() {}

  /// The load average per processor, from 1 to 10. It is 1 on Windows, which reports no load.
  public static double factor() {
    OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
    return Math.clamp(
        system.getSystemLoadAverage() / system.getAvailableProcessors(), 1, FACTOR_MAX);
  }

  /// Whether other programs have more than halved this process's speed.
  public static boolean isOverloaded() {
    return slowdown() > OVERLOADED;
  }

  /// The [#slowdown(ProcessHandle)] of this process, measured at most once a second.
  public static synchronized double slowdown() {
    if (System.nanoTime() - measuredAt >= LostTime.SAMPLE_NANOS) {
      measured = slowdown(ProcessHandle.current());
      measuredAt = System.nanoTime();
    }
    return measured;
  }

  /// How many times longer a computation now takes because of programs other than `process` and its
  /// descendants. The load average is no substitute, because it lags, describes the host of a
  /// container, and does not exist on Windows.
  public static double slowdown(ProcessHandle process) {
    if (probe() < NOISE) {
      return 1;
    }
    List<ProcessHandle> tree = Stream.concat(Stream.of(process), process.descendants()).toList();
    long start = System.nanoTime();
    long before = cpuNanos(tree);
    double probe = probe();
    double cores = (double) (cpuNanos(tree) - before) / (System.nanoTime() - start);
    return slowdown(probe, cores / Runtime.getRuntime().availableProcessors());
  }

  /// A process gains no time from the load that it causes itself.
  ///
  /// @param share the part of all processors that the process used during the probe
  static double slowdown(double probe, double share) {
    double slowdown = share > 0 ? Math.min(probe, 1 / share) : probe;
    return slowdown < NOISE ? 1 : Math.min(slowdown, SLOWDOWN_MAX);
  }

  /// Wall-clock time per CPU time of a short computation. It is 1 on a virtual thread.
  private static double probe() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long start = System.nanoTime();
    long before = threads.getCurrentThreadCpuTime();
    long used = 0;
    while (before >= 0 && used < PROBE_NANOS) {
      used = threads.getCurrentThreadCpuTime() - before;
    }
    return used == 0 ? 1 : (double) (System.nanoTime() - start) / used;
  }

  private static long cpuNanos(List<ProcessHandle> processes) {
    return processes.stream()
        .mapToLong(each -> each.info().totalCpuDuration().orElse(Duration.ZERO).toNanos())
        .sum();
  }
}
