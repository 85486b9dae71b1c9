package dev.rediscover.lessons.limits;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// Which checks still run after timeouts. A thread in an endless loop can't be stopped and keeps a core
/// busy, so once a run has had three timeouts, an exercise ends at its next one or has ended already.
/// Other exercises always run.
///
/// Thread: any.
public final class Patience {
  /// How the reason of a check that got no turn begins.
  public static final String NOT_RUN = "not run: ";

  private static final int TIMEOUTS_MAX = 3;

  /// The exercise of each check that timed out.
  private static final List<String> HANGING = new CopyOnWriteArrayList<>();

  private Patience() {}

  /// Forgets what hung in an earlier run of the same JVM.
  public static void renew() {
    HANGING.clear();
    TestWatchdog.forgetHangingMethods();
  }

  /// Notes that a check of `exercise` did not end in time.
  public static void lost(String exercise) {
    HANGING.add(exercise);
  }

  /// A full heap as an exception of one test, which JUnit and jqwik take for the end of the run.
  public static IllegalStateException heapIsFull(OutOfMemoryError full) {
    return new IllegalStateException("out of heap memory (" + full.getMessage() + ")", full);
  }

  /// Why a test gets no turn, or nothing if it gets one.
  public static Optional<String> refusal(String exercise) {
    return HANGING.size() >= TIMEOUTS_MAX && HANGING.contains(exercise)
        ? Optional.of(NOT_RUN + "checks keep timing out; fix the timeout in " + exercise + " first")
        : Optional.empty();
  }
}
