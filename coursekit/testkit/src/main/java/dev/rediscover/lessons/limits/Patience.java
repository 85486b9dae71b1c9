package dev.rediscover.lessons.limits;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.TestMarks;
import dev.rediscover.lessons.course.ExerciseId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.platform.engine.support.descriptor.MethodSource;

/// Which checks still run after timeouts. A thread in an endless loop can't be stopped and keeps a core
/// busy, so once a run has had three timeouts, an exercise ends at its next one or has ended already.
/// Other exercises always run.
///
/// A check on real servers may wait for minutes if the code is wrong, so it is also omitted after
/// any failure in its step, or in an earlier step of its exercise.
///
/// Thread: any.
public final class Patience {
  /// How the reason of a check that got no turn begins.
  public static final String NOT_RUN = "not run: ";

  private static final int TIMEOUTS_MAX = 3;

  /// The exercise of each check that timed out.
  private static final List<String> HANGING = new CopyOnWriteArrayList<>();

  /// The step, or else the exercise, of each check that failed.
  private static final List<String> FAILED = new CopyOnWriteArrayList<>();

  private Patience() {}

  /// Forgets what hung in an earlier run of the same JVM.
  public static void renew() {
    HANGING.clear();
    FAILED.clear();
    TestWatchdog.forgetHangingMethods();
  }

  /// Notes that a check of `exercise` did not end in time.
  public static void lost(String exercise) {
    HANGING.add(exercise);
  }

  /// Notes that a check of an exercise or step has failed.
  public static void failed(String id) {
    FAILED.add(id);
  }

  /// A full heap as an exception of one test, which JUnit and jqwik take for the end of the run.
  public static IllegalStateException heapIsFull(OutOfMemoryError full) {
    return new IllegalStateException("out of heap memory (" + full.getMessage() + ")", full);
  }

  /// Why a test gets no turn, or nothing if it gets one.
  public static Optional<String> refusal(MethodSource test) {
    String exercise = TestMarks.exercise(test).map(Exercise::value).orElse("");
    if (HANGING.size() >= TIMEOUTS_MAX && HANGING.contains(exercise)) {
      return Optional.of(
          NOT_RUN + "checks keep timing out; fix the timeout in " + exercise + " first");
    }
    return FAILED.stream()
        .filter(id -> ExerciseId.exercise(id).equals(exercise))
        .filter(id -> ExerciseId.step(id) <= TestMarks.step(test))
        .min(ExerciseId.IN_ORDER)
        .filter(_ -> TestKind.of(test.getJavaMethod()) == TestKind.SERVER)
        .map(id -> NOT_RUN + "fix the failure in " + id + " first");
  }
}
