package dev.rediscover.grader.report;

import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.LatePenalty;
import dev.rediscover.grader.score.WeekGrade;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Gradescope's `results.json`: an entry for each exercise that is worth points.
final class Gradescope {
  private Gradescope() {}

  static Map<String, Object> of(Grades grades, Map<String, String> titles) {
    var tests = new ArrayList<Map<String, Object>>();
    var notes = new ArrayList<String>();
    for (WeekGrade week : grades.weeks()) {
      notes.addAll(week.notes());
      Map<String, List<String>> faults = new LinkedHashMap<>();
      for (ExerciseGrade exercise : week.exercises()) {
        if (exercise.state() == State.OUR_FAULT) {
          faults
              .computeIfAbsent(exercise.message(), _ -> new ArrayList<>())
              .add(exercise.exercise());
        } else if (week.weight() * exercise.pointsMax() > 0) {
          tests.add(test(exercise, week.weight(), titles.getOrDefault(exercise.exercise(), "")));
        }
      }
      faults.forEach((why, ids) -> notes.add(String.join(", ", ids) + " not graded: " + why));
      week.late()
          .lines(LatePenalty::describe)
          .forEach(line -> notes.add(week.week() + ": " + line));
    }
    Map<String, Object> results = new LinkedHashMap<>();
    results.put("score", Json.rounded(grades.points()));
    results.put("output", String.join("\n", notes));
    results.put("output_format", "text");
    results.put("test_output_format", "text");
    results.put("visibility", "visible");
    results.put("stdout_visibility", "hidden");
    results.put("tests", List.copyOf(tests));
    return results;
  }

  private static Map<String, Object> test(ExerciseGrade exercise, double weight, String title) {
    Map<String, Object> test = new LinkedHashMap<>();
    test.put("name", "Exercise " + exercise.exercise() + (title.isEmpty() ? "" : ": " + title));
    test.put("number", exercise.exercise());
    test.put("score", Json.rounded(weight * exercise.points()));
    test.put("max_score", Json.rounded(weight * exercise.pointsMax()));
    test.put("status", exercise.state() == State.DONE ? "passed" : "failed");
    String failed = exercise.test();
    test.put(
        "output",
        exercise.state() == State.DONE
            ? ""
            : exercise.state().word()
                + (failed.isEmpty() ? "" : ": " + failed)
                + "\n\n"
                + exercise.message());
    return test;
  }
}
