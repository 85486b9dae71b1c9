package dev.rediscover.grader.referee;

import dev.rediscover.lessons.board.Story;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/// Detects threads that keep using the CPU after their test has ended. A false alarm only makes the
/// tests continue in a new process.
@NullMarked
final class BusyThreads {
  private static final int SAMPLES = 3;
  private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /// Far more than idle threads use in one sample, and far less than a loop gets on a busy machine.
  private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(3);

  private BusyThreads() {}

  /// Returns at once if no other thread is runnable.
  static boolean exist() {
    List<Thread> threads = others();
    if (threads.stream().noneMatch(thread -> thread.getState() == Thread.State.RUNNABLE)) {
      return false;
    }
    for (int sample = 0; sample < SAMPLES; sample++) {
      long before = cpuNanos(threads);
      LockSupport.parkNanos(SAMPLE_NANOS);
      if (cpuNanos(threads) - before < BUSY_NANOS) {
        return false;
      }
    }
    return true;
  }

  /// The method under test that each runnable platform thread is in.
  static List<String> methods() {
    return others().stream()
        .filter(thread -> thread.getState() == Thread.State.RUNNABLE)
        .flatMap(
            thread -> Arrays.stream(thread.getStackTrace()).filter(Story::isUnderTest).limit(1))
        .map(frame -> frame.getClassName() + "." + frame.getMethodName())
        .toList();
  }

  /// Includes the carriers of virtual threads, but not the JVM's own threads.
  private static List<Thread> others() {
    ThreadGroup system = Guard.rootGroup();
    Thread[] all = new Thread[2 * system.activeCount()];
    return Arrays.stream(all, 0, system.enumerate(all))
        .filter(thread -> !system.equals(thread.getThreadGroup()))
        .filter(thread -> !thread.equals(Thread.currentThread()))
        .toList();
  }

  private static long cpuNanos(List<Thread> threads) {
    ThreadMXBean bean = ManagementFactory.getThreadMXBean();
    return threads.stream().mapToLong(thread -> bean.getThreadCpuTime(thread.threadId())).sum();
  }
}
