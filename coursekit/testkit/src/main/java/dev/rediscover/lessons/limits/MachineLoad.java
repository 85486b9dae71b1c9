package dev.rediscover.lessons.limits;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import org.jspecify.annotations.NullMarked;

/// Estimates how much slower an overloaded machine runs a thread or a child process.
@NullMarked
public final class MachineLoad {
  private static final double FACTOR_MAX = 10;

  private MachineLoad() {}

  /// The load average per processor, from 1 to 10. It is 1 on Windows, which reports no load.
  public static double factor() {
    OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
    return Math.clamp(
        system.getSystemLoadAverage() / system.getAvailableProcessors(), 1, FACTOR_MAX);
  }
}
