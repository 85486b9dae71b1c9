package dev.rediscover.grader.report;

import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.LatePenalty;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.score.WeekGrade;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Classroom 50's `result.json`, schema `classroom50/result/v1`.
///
/// Its points are whole numbers. If the grading file allows fractions, all are
/// hundredths, so that every submission has the same scale.
final class Classroom50 {
  private Classroom50() {}

  /// @param variables the environment, which counts only if Classroom 50's runner set it: on
  ///     Windows, `USERNAME` is whoever runs the grader
  static Map<String, Object> of(Grades grades, Settings settings, Map<String, String> variables) {
    Map<String, String> environment =
        variables.containsKey("SUBMISSION_TAG") ? variables : Map.of();
    Instant time =
        grades.weeks().stream()
            .flatMap(week -> week.late().byExercise().values().stream())
            .map(LatePenalty::time)
            .max(Instant::compareTo)
            .orElse(Instant.EPOCH)
            .truncatedTo(ChronoUnit.SECONDS);
    String tag =
        environment.getOrDefault(
            "SUBMISSION_TAG", "submit/manual-" + time.toString().replace(':', '-'));
    String weeks = String.join("+", grades.weeks().stream().map(WeekGrade::week).toList());
    String assignment = settings.assignment().isEmpty() ? weeks : settings.assignment();
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("schema", "classroom50/result/v1");
    result.put("classroom", environment.getOrDefault("CLASSROOM", settings.classroom()));
    result.put("assignment", environment.getOrDefault("ASSIGNMENT", assignment));
    result.put(
        "assignment_type",
        environment.getOrDefault(
            "ASSIGNMENT_TYPE", environment.getOrDefault("MODE", "individual")));
    result.put(
        "owner",
        environment.getOrDefault(
            "OWNER", environment.getOrDefault("USERNAME", grades.submission())));
    result.put("submission", tag);
    result.put("commit", environment.getOrDefault("COMMIT_URL", tag));
    result.put("release", environment.getOrDefault("RELEASE_URL", tag));
    result.put(
        "review",
        environment.getOrDefault("REVIEW_URL", environment.getOrDefault("COMMIT_URL", tag)));
    result.put("datetime", time.toString());
    List<Map<String, Object>> tests = tests(grades, settings);
    result.put("score", tests.stream().mapToLong(test -> (long) test.get("score")).sum());
    result.put("max-score", tests.stream().mapToLong(test -> (long) test.get("max-score")).sum());
    result.put("tests", tests);
    return result;
  }

  private static List<Map<String, Object>> tests(Grades grades, Settings settings) {
    boolean isWhole =
        settings.partialPercent() == 0
            && settings.percentPerDay() == 0
            && settings.points().values().stream().allMatch(Classroom50::isWhole)
            && settings.weights().values().stream().allMatch(Classroom50::isWhole);
    int unit = isWhole ? 1 : 100;
    var tests = new ArrayList<Map<String, Object>>();
    for (WeekGrade week : grades.weeks()) {
      for (ExerciseGrade exercise : week.exercises()) {
        Map<String, Object> test = new LinkedHashMap<>();
        test.put("test-name", "Exercise " + exercise.exercise());
        test.put("passed", exercise.state() == State.DONE);
        test.put("score", Math.round(unit * week.weight() * week.points(exercise)));
        test.put("max-score", Math.round(unit * week.weight() * exercise.pointsMax()));
        test.put("message", exercise.message());
        tests.add(test);
      }
    }
    return tests;
  }

  private static boolean isWhole(double points) {
    return Math.abs(points - Math.rint(points)) < 1e-9;
  }
}
