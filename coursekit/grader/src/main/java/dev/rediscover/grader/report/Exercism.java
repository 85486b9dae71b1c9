package dev.rediscover.grader.report;

import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The `results.json` of Exercism's test runners, version 3: an entry for each test, with its task.
///
/// A task is an exercise, counted from 1.
final class Exercism {
  private Exercism() {}

  static Map<String, Object> of(Grades grades, TestCode code) {
    var tests = new ArrayList<Map<String, Object>>();
    int task = 0;
    for (ExerciseGrade exercise : grades.exercises()) {
      task++;
      for (TestResult test : exercise.results()) {
        tests.add(test(test, task, code));
      }
    }
    String problem =
        grades.weeks().stream()
            .map(WeekGrade::problem)
            .filter(said -> !said.isEmpty())
            .findFirst()
            .orElse("");
    boolean isGreen = tests.stream().allMatch(test -> test.get("status").equals("pass"));
    Map<String, Object> results = new LinkedHashMap<>();
    results.put("version", 3);
    boolean nothingRan =
        grades.failure().isPresent()
            || !problem.isEmpty() && grades.points() == 0
            || tests.isEmpty();
    results.put("status", nothingRan ? "error" : isGreen ? "pass" : "fail");
    results.put("message", nothingRan ? grades.failure().orElse(problem) : null);
    results.put("tests", nothingRan ? List.of() : tests);
    return results;
  }

  private static Map<String, Object> test(TestResult result, int task, TestCode code) {
    Map<String, Object> test = new LinkedHashMap<>();
    test.put("name", result.shortName());
    test.put(
        "status",
        result.verdict() == Verdict.PASSED
            ? "pass"
            : result.verdict() == Verdict.WRONG ? "fail" : "error");
    test.put("message", result.verdict() == Verdict.PASSED ? null : result.message());
    test.put("test_code", code.of(result.test()));
    test.put("task_id", task);
    return test;
  }
}
