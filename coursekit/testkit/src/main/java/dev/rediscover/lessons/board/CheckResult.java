package dev.rediscover.lessons.board;

import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.Outcome;
import dev.rediscover.lessons.TestMarks;
import dev.rediscover.lessons.course.ClassPoints;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.limits.Patience;
import dev.rediscover.lessons.limits.TestKind;
import java.util.List;
import java.util.Optional;
import org.junit.platform.engine.support.descriptor.MethodSource;

/// One check: a test method or a property, with all its invocations, and how it ended.
///
/// Thread: the listener's; the board guards it.
public final class CheckResult {
  final String className;
  final String methodName;
  final String title;
  public final Optional<Exercise> exercise;
  public final int step;
  final int hint;
  final int points;
  public final TestKind kind;

  private boolean ran;
  private Outcome outcome = Outcome.NOT_RUN;
  private Throwable thrown;
  private String reason = "";
  private String invocation = "";
  private String sample = "";
  private List<CheckFailed.Row> story = List.of();

  public CheckResult(MethodSource source, String displayName) {
    this(source, displayName, ClassPoints.NONE);
  }

  /// @param list overrides the points that the test states
  public CheckResult(MethodSource source, String displayName, ClassPoints list) {
    className = source.getClassName();
    methodName = source.getMethodName();
    title = title(displayName);
    exercise = TestMarks.exercise(source);
    points = exercise.map(each -> list.points(each.value(), each.points())).orElse(0);
    step = TestMarks.step(source);
    hint = TestMarks.hint(source);
    kind = TestKind.of(source.getJavaMethod());
  }

  private String title(String displayName) {
    boolean named = !isMethodName(displayName) && !displayName.startsWith(methodName + "(");
    return named ? displayName : Words.of(methodName);
  }

  /// jqwik shows a method's name with blanks where the underscores were.
  private boolean isMethodName(String displayName) {
    return displayName.equals(methodName) || displayName.equals(methodName.replace('_', ' '));
  }

  /// The exercise of a test method, or nothing.
  public static String exerciseId(Class<?> type, java.lang.reflect.Method method) {
    return TestMarks.exercise(MethodSource.from(type, method)).map(Exercise::value).orElse("");
  }

  /// The ID of its step, or else of its exercise; empty if it has neither.
  public String id() {
    return exercise.map(each -> ExerciseId.ofStep(each.value(), step)).orElse("");
  }

  /// Notes the end of the method or of one of its invocations; the first failure stays.
  public void ended(Throwable how, String displayName) {
    Outcome now = Outcome.of(how);
    if (!ran || outcome == Outcome.PASSED || outcome == Outcome.SKIPPED) {
      outcome = now;
      thrown = how;
      invocation = displayName;
      story = how == null ? List.of() : Check.storyOf(how);
      boolean isAborted = now == Outcome.SKIPPED || now == Outcome.NOT_JUDGED;
      reason = isAborted ? String.valueOf(how.getMessage()) : "";
    }
    ran = true;
  }

  /// Notes that it will not run, and why.
  public void skipped(String why) {
    if (!ran) {
      outcome = why.startsWith(Patience.NOT_RUN) ? Outcome.NOT_RUN : Outcome.SKIPPED;
      reason = why.lines().findFirst().orElse("");
      ran = true;
    }
  }

  /// Notes jqwik's smallest counterexample.
  public void sample(String text) {
    sample = text;
  }

  boolean isPending() {
    return !ran;
  }

  public Outcome outcome() {
    return outcome;
  }

  Throwable thrown() {
    return thrown;
  }

  String reason() {
    return reason;
  }

  String sample() {
    return sample;
  }

  /// What was told before it ended by something else than a [Check]: a crash, a time limit.
  List<CheckFailed.Row> story() {
    return story;
  }

  /// Which of several invocations failed, or nothing where there is only one.
  String invocation() {
    boolean only =
        invocation.isEmpty()
            || invocation.startsWith(methodName)
            || isMethodName(invocation)
            || invocation.equals(title);
    return only ? "" : invocation;
  }

  /// The name as `-Dtest=` takes it: `DictTest#put_twice_keepsOne`.
  public String testName() {
    return className.substring(className.lastIndexOf('.') + 1) + "#" + methodName;
  }
}
