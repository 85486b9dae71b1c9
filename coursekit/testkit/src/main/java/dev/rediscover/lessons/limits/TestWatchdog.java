package dev.rediscover.lessons.limits;

import dev.rediscover.lessons.fixture.Debugger;
import dev.rediscover.lessons.fixture.MachineLoad;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs a test on its own thread under a time limit that excludes waiting for a processor.
///
/// While some thread computes, the test is charged the CPU time of the busiest thread. While all
/// threads wait, it is charged wall-clock time divided by the machine's load. A test ends early if
/// threads are deadlocked, if the code under test blocks while the whole JVM is idle, or if it is
/// stuck in a method in which an earlier test has already timed out. A small test also ends when it
/// has spent its [SmallTestBudget]. Under a debugger there is no limit.
///
/// Thread: the one that JUnit runs the test from.
@NullMarked
public final class TestWatchdog {
  private static final long TICK_MILLIS = 100;
  private static final int TICKS_PER_DEADLOCK_CHECK = 10;
  private static final long IDLE_CPU_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
  private static final int IDLE_TICKS_MAX = 50;
  private static final int STUCK_TICKS = 10;

  /// The methods of the code under test in which a test has timed out.
  private static final Set<String> HANGING = ConcurrentHashMap.newKeySet();

  private final Duration limit;
  private final @Nullable SmallTestBudget budget;
  private final Predicate<StackTraceElement> isUnderTest;

  /// The methods under test on the stack in each of the last samples, innermost first.
  private final Deque<List<String>> stacks = new ArrayDeque<>();

  private int idleTicks;

  /// Creates a watchdog for one test.
  ///
  /// @param budget the additional limit of a small test, or null
  /// @param isUnderTest recognizes the stack frames of an exercise's code
  public TestWatchdog(
      Duration limit, @Nullable SmallTestBudget budget, Predicate<StackTraceElement> isUnderTest) {
    this.limit = limit;
    this.budget = budget;
    this.isUnderTest = isUnderTest;
  }

  static void forgetHangingMethods() {
    HANGING.clear();
  }

  /// The methods in which a test has timed out, for a run that continues in another JVM.
  public static List<String> hangingMethods() {
    return List.copyOf(HANGING);
  }

  /// Continues from the [#hangingMethods] of another JVM.
  public static void setHangingMethods(List<String> methods) {
    forgetHangingMethods();
    HANGING.addAll(methods);
  }

  /// Returns the result of `body`, or throws what it threw, or a [TimeoutException].
  public <T> T run(String name, boolean isDaemon, Callable<T> body) throws Throwable {
    var task = new FutureTask<>(body);
    Thread test = Thread.ofPlatform().name(name).daemon(isDaemon).start(task);
    try {
      if (!test.join(Duration.ofMillis(TICK_MILLIS)) && !Debugger.isEnabled()) {
        supervise(test);
      }
      return task.get();
    } catch (ExecutionException e) {
      throw Objects.requireNonNullElse(e.getCause(), e);
    } finally {
      task.cancel(true);
    }
  }

  private void supervise(Thread test) throws InterruptedException, TimeoutException {
    var activity = new ThreadActivity();
    long last = System.nanoTime();
    long collected = ThreadActivity.collectionNanos();
    activity.sample(last);
    long charged = 0;
    for (int tick = 1; !test.join(Duration.ofMillis(TICK_MILLIS)); tick++) {
      long now = System.nanoTime();
      long collectedNow = ThreadActivity.collectionNanos();
      long cpuBefore = activity.cpuNanos(test);
      ThreadActivity.Interval interval = activity.sample(now);
      // One long gap means that the process was suspended, not that the test waited.
      long elapsed = Math.min(now - last, TimeUnit.SECONDS.toNanos(1));
      // The measurement costs CPU time, so a test that is far from its limit does without it.
      double slowdown = charged > limit.toNanos() / 4 ? MachineLoad.slowdown() : 1;
      double load = Math.max(MachineLoad.factor(), slowdown);
      charged += charge(interval, elapsed, collectedNow - collected, load);
      last = now;
      collected = collectedNow;

      List<Thread> cycle = tick % TICKS_PER_DEADLOCK_CHECK == 0 ? activity.deadlocked() : List.of();
      if (isDeadlock(cycle)) {
        throw timeout("deadlock: threads are waiting for each other's locks", test, cycle);
      }
      Optional<String> reason = earlyEnd(test, interval);
      if (reason.isPresent()) {
        throw timeout(reason.get(), test, interval.computing());
      }
      if (budget != null
          && budget.spend(activity.cpuNanos(test) - cpuBefore, test.getStackTrace())
          && test.isAlive()) {
        throw timeout(overLimit("running", budget.allowed()), test, List.of());
      }
      if (charged > limit.toNanos()) {
        String state = interval.computing().isEmpty() ? "waiting" : "running";
        throw timeout(overLimit(state, limit), test, interval.computing());
      }
    }
  }

  private static String overLimit(String state, Duration limit) {
    return String.format(Locale.ROOT, "still %s after the limit of %d s", state, limit.toSeconds());
  }

  /// The time to charge for one interval.
  static long charge(ThreadActivity.Interval interval, long wallNanos, long gcNanos, double load) {
    return interval.computing().isEmpty()
        ? Math.max(interval.cpuNanos(), (long) (wallNanos / load))
        : interval.cpuNanos() + (long) (gcNanos / load);
  }

  /// A cycle counts if it involves the code under test and no thread in it can time out.
  private boolean isDeadlock(List<Thread> cycle) {
    return cycle.stream().noneMatch(thread -> thread.getState() == Thread.State.TIMED_WAITING)
        && cycle.stream()
            .flatMap(thread -> Stream.of(thread.getStackTrace()))
            .anyMatch(isUnderTest);
  }

  private static boolean isIdle(ThreadActivity.Interval interval) {
    return interval.computing().isEmpty() && interval.cpuNanos() < IDLE_CPU_NANOS;
  }

  private Optional<String> earlyEnd(Thread test, ThreadActivity.Interval interval) {
    List<StackTraceElement> stack = List.of(test.getStackTrace());
    stacks.addLast(stack.stream().filter(isUnderTest).map(TestWatchdog::methodOf).toList());
    if (stacks.size() > STUCK_TICKS) {
      stacks.removeFirst();
    }
    if (stuckIn().filter(HANGING::contains).isPresent()) {
      return Optional.of("stuck in the method in which an earlier check timed out");
    }
    boolean isBlocked =
        (test.getState() == Thread.State.WAITING || test.getState() == Thread.State.BLOCKED)
            && stack.stream()
                .filter(frame -> frame.getClassName().startsWith("dev.rediscover."))
                .limit(1)
                .anyMatch(isUnderTest);
    idleTicks = isBlocked && isIdle(interval) ? idleTicks + 1 : 0;
    return idleTicks >= IDLE_TICKS_MAX && ProcessHandle.current().children().findAny().isEmpty()
        ? Optional.of("blocked, and no other thread is working to release it")
        : Optional.empty();
  }

  /// The innermost method under test that was on the stack in all of the last samples.
  private Optional<String> stuckIn() {
    return stacks.size() < STUCK_TICKS
        ? Optional.empty()
        : stacks.getLast().stream()
            .filter(method -> stacks.stream().allMatch(stack -> stack.contains(method)))
            .findFirst();
  }

  private static String methodOf(StackTraceElement frame) {
    return frame.getClassName() + "." + frame.getMethodName();
  }

  /// The test's stack without the calls that its loop happened to be making.
  private StackTraceElement[] stackOfLoop(Thread test) {
    StackTraceElement[] stack = test.getStackTrace();
    String loop = stuckIn().orElse("");
    int top = Stream.of(stack).map(TestWatchdog::methodOf).toList().indexOf(loop);
    return Arrays.copyOfRange(stack, Math.max(0, top), stack.length);
  }

  /// The exception has the test's stack, and its cause has that of the most likely culprit.
  private TimeoutException timeout(String reason, Thread test, List<Thread> suspects) {
    stuckIn().ifPresent(HANGING::add);
    Thread culprit = suspects.isEmpty() || suspects.contains(test) ? test : suspects.getFirst();
    var where = new IllegalStateException("stack of thread " + culprit.getName());
    where.setStackTrace(culprit.equals(test) ? stackOfLoop(test) : culprit.getStackTrace());
    var timeout = new TimeoutException(reason);
    timeout.setStackTrace(test.getStackTrace());
    timeout.initCause(where);
    ThreadActivity.abandon(test);
    suspects.forEach(ThreadActivity::abandon);
    return timeout;
  }
}
