package dev.rediscover.grader.score;

import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What one submission is worth in one exercise.
///
/// @param exercise the id of the exercise
/// @param state what it came to
/// @param points the points it earned
/// @param pointsMax the points that it could earn; 0 where nothing could be judged
/// @param results what came of each test that counts
/// @param worst the first test that didn't pass, if any
public record ExerciseGrade(
    String exercise,
    State state,
    double points,
    double pointsMax,
    List<TestResult> results,
    Optional<TestResult> worst) {

  /// What can become of an exercise.
  public enum State {
    /// All its tests passed.
    DONE("done"),
    /// A test's assertion failed.
    WRONG("wrong"),
    /// It still says that it is not done, or one does that it stands on.
    NOT_STARTED("not started"),
    /// It did not end in time.
    TIMED_OUT("timed out"),
    /// The code threw what nobody asked for, or ended the process.
    CRASHED("crashed"),
    /// No test of it works on this machine. It counts for nobody.
    OUR_FAULT("our fault"),
    /// It needs a file that does not compile.
    DOES_NOT_COMPILE("does not compile");

    private final String word;

    State(String word) {
      this.word = word;
    }

    /// The word in the report.
    public String word() {
      return word;
    }
  }

  /// The grade of an exercise whose tests came to `results`, in the order in which they ran.
  ///
  /// @param partialPercent how much of the points the tests earn one by one
  public static ExerciseGrade of(
      String exercise, double points, List<TestResult> results, double partialPercent) {
    if (results.isEmpty()) {
      return ourFault(
          exercise,
          "no test of this exercise passes on this machine, even with the reference solution");
    }
    long passed = results.stream().filter(ExerciseGrade::holds).count();
    Optional<TestResult> worst =
        results.stream()
            .filter(test -> !holds(test))
            .min(
                Comparator.comparing((TestResult test) -> test.verdict() == Verdict.NOT_DONE)
                    .thenComparing(test -> test.runs() == 0));
    State state = worst.map(test -> state(test.verdict())).orElse(State.DONE);
    double earned =
        state == State.DONE ? points : points * partialPercent / 100 * passed / results.size();
    return new ExerciseGrade(exercise, state, earned, points, results, worst);
  }

  private static boolean holds(TestResult test) {
    return test.verdict() == Verdict.PASSED;
  }

  private static State state(Verdict verdict) {
    return switch (verdict) {
      case PASSED -> State.DONE;
      // Our solution didn't skip it.
      case SKIPPED, WRONG -> State.WRONG;
      case TIMED_OUT -> State.TIMED_OUT;
      case CRASHED, KILLED_THE_PROCESS -> State.CRASHED;
      case NOT_DONE -> State.NOT_STARTED;
    };
  }

  /// The grade of an exercise of a submission that could not run.
  ///
  /// @param isThere false if nothing was handed in for the module
  public static ExerciseGrade notRun(
      String exercise, double points, List<String> tests, boolean isThere, String why) {
    Verdict verdict = isThere ? Verdict.CRASHED : Verdict.NOT_DONE;
    List<TestResult> results =
        tests.stream().map(test -> new TestResult(test, verdict, exercise, why, 0)).toList();
    return new ExerciseGrade(
        exercise, state(verdict), 0, points, results, results.stream().findFirst());
  }

  /// The grade of an exercise that we could not judge.
  public static ExerciseGrade ourFault(String exercise, String why) {
    var told = new TestResult("", Verdict.CRASHED, "", why, 0);
    return new ExerciseGrade(exercise, State.OUR_FAULT, 0, 0, List.of(), Optional.of(told));
  }

  /// This grade with a compile error as the cause. Tests that passed keep their partial credit.
  public ExerciseGrade withCompileError(String error) {
    List<TestResult> explained =
        results.stream()
            .map(test ->
                test.verdict() == Verdict.NOT_DONE
                    ? new TestResult(test.test(), Verdict.CRASHED, "", error, test.runs())
                    : test)
            .toList();
    var cause = new TestResult("", Verdict.CRASHED, "", error, 0);
    return new ExerciseGrade(
        exercise, State.DOES_NOT_COMPILE, points, pointsMax, explained, Optional.of(cause));
  }

  /// How many of its tests passed.
  public long passed() {
    return results.stream().filter(ExerciseGrade::holds).count();
  }

  /// The first test that didn't pass, as people say it; empty if all did.
  public String test() {
    return worst.map(TestResult::shortName).orElse("");
  }

  /// What that test said, or why there is none.
  public String message() {
    return worst
        .map(test ->
            test.verdict() == Verdict.NOT_DONE && !test.exercise().equals(exercise)
                ? "it depends on unfinished exercise " + test.exercise()
                : test.message() + laterTimeouts(test) + unreached())
        .orElse("");
  }

  /// Says how many tests did not run after a timeout or a crash.
  private String unreached() {
    Map<String, Long> counts =
        results.stream()
            .filter(test -> test.runs() == 0 && test.message().startsWith("not run after "))
            .collect(
                Collectors.groupingBy(TestResult::message, TreeMap::new, Collectors.counting()));
    var text = new StringBuilder();
    counts.forEach((why, count) ->
        text.append('\n')
            .append(count)
            .append(count == 1 ? " test was " : " tests were ")
            .append(why));
    return text.toString();
  }

  /// Names the tests that hung, which an earlier failure of another kind would hide.
  private String laterTimeouts(TestResult first) {
    return first.verdict() == Verdict.TIMED_OUT
        ? ""
        : results.stream()
            .filter(test -> test.verdict() == Verdict.TIMED_OUT && test.runs() > 0)
            .map(test -> "\nAlso timed out: " + test.shortName())
            .collect(Collectors.joining());
  }
}
