package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.AdviceExtension;
import dev.rediscover.lessons.AdvisoryChecks;
import dev.rediscover.lessons.worker.TestResult;
import dev.rediscover.lessons.worker.TestResult.Verdict;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.score.ExerciseGrade;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Scores test results so that a check which is newer or stricter than the class costs nothing.
///
/// @param partialPercent how much of an exercise's points its checks earn one by one
@NullMarked
record AdvisoryGrading(AdvisoryChecks checks, double partialPercent) {
  /// The grade of an exercise, whose state and results are those of its required checks.
  ///
  /// Partial credit is a share of the checks that the class had. The earlier result of a tightened
  /// or removed one is unknown, so it counts as passed, but only if a required check passes and the
  /// tightened one has not stopped at the exercise's placeholder.
  ///
  /// @param hasSolvedGivenStep stands in for a passed check, because such a step has none left
  ExerciseGrade grade(
      String id, double points, List<TestResult> results, boolean hasSolvedGivenStep) {
    List<TestResult> required =
        results.stream().filter(result -> !checks.isAdvisory(id, result.test())).toList();
    ExerciseGrade grade = ExerciseGrade.of(id, points, required, partialPercent);
    if (required.isEmpty() || grade.state() == ExerciseGrade.State.DONE) {
      return grade;
    }
    List<TestResult> tightened =
        results.stream().filter(result -> checks.isTightened(id, result.test())).toList();
    long credited =
        grade.passed() == 0 && !hasSolvedGivenStep
            ? tightened.stream().filter(result -> result.verdict() == Verdict.PASSED).count()
            : tightened.stream().filter(result -> !isUnstarted(id, result)).count()
                + checks.removed(id);
    long all = required.size() + tightened.size() + checks.removed(id);
    double earned = points * partialPercent / 100 * (grade.passed() + credited) / all;
    return new ExerciseGrade(id, grade.state(), earned, points, required, grade.worst());
  }

  private static boolean isUnstarted(String id, TestResult result) {
    return result.verdict() == Verdict.NOT_DONE && result.exercise().equals(id);
  }

  /// The note for the student's page, if an exercise has its points but fails an advisory check.
  ///
  /// @param results those of the exercise's checks
  Optional<String> advice(ExerciseGrade grade, List<TestResult> results) {
    String id = grade.exercise();
    List<TestResult> failed =
        results.stream()
            .filter(result -> checks.isAdvisory(id, result.test()))
            .filter(result -> result.verdict() != Verdict.PASSED)
            .toList();
    if (grade.state() != ExerciseGrade.State.DONE || failed.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        id
            + ": advice, which costs no points. Checks that are newer than your class fail: "
            + String.join(", ", failed.stream().map(TestResult::shortName).toList())
            + "\n"
            + failed.getFirst().message());
  }

  /// The system properties of the tests. A stage needs the class's releases while it runs, so that
  /// it continues after an advisory check.
  Map<String, String> properties(CourseModule module, Map<String, String> draws) {
    var properties = new TreeMap<>(draws);
    if (module.isProject()) {
      properties.put(AdviceExtension.PROPERTY, String.join(",", checks.releases().byWeek()));
    }
    return properties;
  }
}
