package dev.rediscover.lessons.limits;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Samples the JVM's threads to find out whether a test is computing or waiting.
///
/// Thread: the one that supervises the test.
@NullMarked
final class ThreadActivity {
  /// A runnable thread that has had no CPU time for this long is blocked inside the JVM.
  private static final long STARVED_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

  /// The threads that timed-out tests left running. Later tests are not charged for them.
  private static final Set<Long> ABANDONED = ConcurrentHashMap.newKeySet();

  /// The activity since the previous sample.
  ///
  /// @param cpuNanos the CPU time of the busiest thread
  /// @param computing the threads that were running Java code or waiting for a processor
  record Interval(long cpuNanos, List<Thread> computing) {}

  private record Usage(long cpuNanos, long advancedAt) {}

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final Map<Long, Usage> previous = new HashMap<>();

  /// Takes a sample. The first one only sets the baseline, and its CPU time is meaningless.
  Interval sample(long now) {
    long busiest = 0;
    var computing = new ArrayList<Thread>();
    for (Thread thread : applicationThreads()) {
      ThreadInfo info = threads.getThreadInfo(thread.threadId());
      long cpu = threads.getThreadCpuTime(thread.threadId());
      if (info == null || cpu < 0) {
        continue;
      }
      Usage before = previous.getOrDefault(thread.threadId(), new Usage(0, now));
      long advancedAt = cpu > before.cpuNanos() ? now : before.advancedAt();
      previous.put(thread.threadId(), new Usage(cpu, advancedAt));
      busiest = Math.max(busiest, cpu - before.cpuNanos());
      if (info.getThreadState() == Thread.State.RUNNABLE
          && !info.isInNative()
          && now - advancedAt < STARVED_NANOS_MAX) {
        computing.add(thread);
      }
    }
    return new Interval(busiest, computing);
  }

  /// The total CPU time of a thread at the last sample, or 0 if the JVM does not report it.
  long cpuNanos(Thread thread) {
    Usage usage = previous.get(thread.threadId());
    return usage == null ? 0 : usage.cpuNanos();
  }

  /// The threads that are in a lock cycle.
  List<Thread> deadlocked() {
    long[] ids = threads.findDeadlockedThreads();
    return ids == null
        ? List.of()
        : applicationThreads().stream()
            .filter(thread -> Arrays.stream(ids).anyMatch(id -> id == thread.threadId()))
            .toList();
  }

  /// The wall-clock time that the garbage collector has taken so far.
  static long collectionNanos() {
    return TimeUnit.MILLISECONDS.toNanos(
        ManagementFactory.getGarbageCollectorMXBeans().stream()
            .mapToLong(GarbageCollectorMXBean::getCollectionTime)
            .sum());
  }

  static void abandon(Thread thread) {
    ABANDONED.add(thread.threadId());
  }

  static boolean isAbandoned(Thread thread) {
    return ABANDONED.contains(thread.threadId());
  }

  /// All platform threads except the caller, the JVM's own and the abandoned ones.
  private static List<Thread> applicationThreads() {
    ThreadGroup top = Thread.currentThread().getThreadGroup();
    while (top.getParent() != null) {
      top = top.getParent();
    }
    ThreadGroup system = top;
    Thread[] all = new Thread[2 * system.activeCount()];
    return Arrays.stream(all, 0, system.enumerate(all))
        .filter(thread -> !system.equals(thread.getThreadGroup()))
        .filter(thread -> !thread.equals(Thread.currentThread()))
        .filter(thread -> !isAbandoned(thread))
        .toList();
  }
}
