package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.Texts;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Measures the CPU time of this JVM and the processes that it starts, on Linux.
///
/// The kernel adds a child's time to its parent's only if the parent waits for it, and the grader
/// kills each test JVM together with its parent. The meter therefore samples the JVMs.
final class CpuMeter implements AutoCloseable {
  private static final long SAMPLE_MILLIS = 40;

  private final Map<Long, Duration> jvms = new ConcurrentHashMap<>();
  private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
  private volatile long samplerNanos;
  private List<ProcessHandle> running = List.of();
  private int samples;

  CpuMeter() {
    var _ = sampler.scheduleWithFixedDelay(this::sample, 0, SAMPLE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void sample() {
    // Listing processes is expensive, and no JVM is done within ten samples.
    if (samples++ % 10 == 0) {
      running = ProcessHandle.current().descendants().toList();
    }
    for (ProcessHandle process : running) {
      ProcessHandle.Info info = process.info();
      if (info.command().orElse("").endsWith("/java")) {
        info.totalCpuDuration().ifPresent(time -> jvms.put(process.pid(), time));
      }
    }
    samplerNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  /// The time of all JVMs, without the meter's own.
  double jvmSeconds() {
    Duration own = ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    return (jvms.values().stream().reduce(own, Duration::plus).toNanos() - samplerNanos) / 1e9;
  }

  /// The time of the children that have exited: `cutime` and `cstime`, in hundredths of a second.
  static double exitedSeconds() {
    String[] stat = Texts.read(Path.of("/proc/self/stat")).split(" ", -1);
    return (Long.parseLong(stat[15]) + Long.parseLong(stat[16])) / 100.0;
  }

  @Override
  public void close() {
    sampler.close();
  }
}
