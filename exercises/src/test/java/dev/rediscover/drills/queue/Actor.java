package dev.rediscover.drills.queue;

import dev.rediscover.lessons.fixture.Poll;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;

/// A thread that makes one call, watched by a test: whether it waits, and what came of it.
///
/// Thread: the test's.
final class Actor<R> {
  /// Far more than anything here takes: whoever is not done by then waits for ever.
  private static final Duration PATIENCE = Duration.ofSeconds(8);

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final FutureTask<R> task;
  private final Thread thread;

  private Actor(Callable<R> work) {
    task = new FutureTask<>(work);
    thread = Thread.ofPlatform().daemon().unstarted(task);
  }

  static <R> Actor<R> start(Callable<R> work) {
    var actor = new Actor<>(work);
    actor.thread.start();
    return actor;
  }

  /// What comes of a call that has nothing to wait for.
  static <R> R done(Callable<R> work) {
    return start(work).result("a call that should not block did not return in 8 s");
  }

  /// What the thread comes to: `waits` until it is woken, `sleeps`, `ended`, or else `still runs`.
  String state() {
    var last = new AtomicReference<ThreadInfo>();
    if (!Poll.inTime(PATIENCE, () -> hasEndedOrWaits(last.updateAndGet(_ -> info())))) {
      return "is still spinning or blocked on a lock after " + PATIENCE.toSeconds() + " s";
    }
    if (last.get() == null) {
      return "ended: " + result();
    }
    return sleeps(last.get()) ? "sleeps instead of waiting for a signal" : "waits";
  }

  private static boolean hasEndedOrWaits(ThreadInfo info) {
    return info == null
        || info.getThreadState() == Thread.State.WAITING
        || info.getThreadState() == Thread.State.TIMED_WAITING;
  }

  /// How often the thread has begun to wait since it was started.
  long waits() {
    ThreadInfo info = info();
    return info == null ? 0 : info.getWaitedCount();
  }

  /// The state and where it is at the same moment; null once the thread has ended.
  private ThreadInfo info() {
    return THREADS.getThreadInfo(thread.threadId(), Integer.MAX_VALUE);
  }

  private static boolean sleeps(ThreadInfo info) {
    return Arrays.stream(info.getStackTrace())
        .anyMatch(at ->
            at.getClassName().equals("java.lang.Thread") && at.getMethodName().startsWith("sleep"));
  }

  /// What the call returned. What it threw is thrown again.
  R result() {
    return result("lost wakeup: a thread is still blocked after 8 s");
  }

  /// Like [#result()], but keeps waiting as long as `progress` changes, so a slow machine passes.
  R resultWhile(IntSupplier progress) {
    while (true) {
      int before = progress.getAsInt();
      try {
        return result();
      } catch (AssertionError late) {
        if (late.getCause() != null || progress.getAsInt() == before) {
          throw late;
        }
      }
    }
  }

  /// As [#result()]; if the call never returns, `late` says what is wrong with that.
  R result(String late) {
    if (!Poll.inTime(PATIENCE, task::isDone)) {
      throw new AssertionError(late);
    }
    if (task.state() == Future.State.FAILED) {
      throw sneaky(task.exceptionNow());
    }
    return task.resultNow();
  }

  /// Interrupts the call, and names what came of that.
  String interrupted() {
    thread.interrupt();
    if (!Poll.inTime(PATIENCE, task::isDone)) {
      return "it is still blocked";
    }
    return task.state() == Future.State.FAILED
        ? task.exceptionNow().getClass().getSimpleName()
        : "it returned " + task.resultNow();
  }

  void stop() {
    thread.interrupt();
  }

  @SuppressWarnings("unchecked")
  private static <T extends Throwable> RuntimeException sneaky(Throwable thrown) throws T {
    throw (T) thrown;
  }
}
