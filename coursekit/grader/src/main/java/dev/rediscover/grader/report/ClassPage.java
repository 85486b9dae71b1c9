package dev.rediscover.grader.report;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.score.Grades;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The class on one page: who has what, which exercises are hard, and which mistakes are made how often.
final class ClassPage {
  private ClassPage() {}

  static String of(List<Grades> all, ClassFindings findings, Gradebooks gradebooks) {

    var names = new StudentNames(findings.roster());
    var body = new StringBuilder();
    Html.add(
        body,
        """
        <p>%s. <a href="gradebook.csv">gradebook.csv</a> has one row per student, and \
        <a href="grades.csv">grades.csv</a> one per exercise. To import: \
        <a href="gradebook-canvas.csv">Canvas</a>, <a href="gradebook-moodle.csv">Moodle</a>, \
        <a href="gradebook-blackboard.csv">Blackboard</a>.</p>
        """,
        Texts.count(all.size(), "submission"));
    body.append(new HeldRows(gradebooks.rows()).html());
    body.append(FindingSections.list("Warnings", findings.warnings()));
    body.append(FindingSections.list("Before you import", gradebooks.warnings()));
    body.append(
        FindingSections.list(
            "Tests excluded because they fail on the reference", findings.excluded()));
    List<GradebookRow> rows = gradebooks.rows();
    body.append(Distribution.of(rows));
    body.append(StudentTable.of(rows, findings.copies().keySet()));
    body.append(FindingSections.copies(findings.copies(), names));
    body.append(FindingSections.list("Left out", findings.leftOut()));
    body.append(FindingSections.notes(all, names));
    faults(body, all, names);
    exercises(body, all);
    mistakes(body, all, findings.mistakes(), names);
    alike(body, findings.alike(), names);
    body.append(FindingSections.list("Not compared for similarity", findings.uncompared()));
    if (!findings.sandbox().isEmpty()) {
      Html.add(body, "<p><small>%s</small></p>\n", Html.text(findings.sandbox()));
    }
    return Html.page("Grades: " + gradebooks.title(), body.toString());
  }

  private static void faults(StringBuilder body, List<Grades> all, StudentNames names) {
    Map<String, String> faults = new TreeMap<>();
    for (Grades one : all) {
      for (ExerciseGrade exercise : one.exercises()) {
        if (exercise.state() == State.OUR_FAULT) {
          faults.putIfAbsent(
              exercise.message(), names.text(one.submission()) + ", " + exercise.exercise());
        }
      }
    }
    if (faults.isEmpty()) {
      return;
    }
    body.append(
        "<h2>Grader errors</h2>\n<p>These exercises are not scored. Fix the cause, then grade again.</p>\n");
    faults.forEach((message, where) ->
        Html.add(body, "<p>%s:</p><pre>%s</pre>\n", Html.text(where), Html.text(message)));
  }

  private static void exercises(StringBuilder body, List<Grades> all) {
    Map<String, Map<State, Integer>> counts = new LinkedHashMap<>();
    for (Grades one : all) {
      for (ExerciseGrade exercise : one.exercises()) {
        counts
            .computeIfAbsent(exercise.exercise(), unused -> new EnumMap<>(State.class))
            .merge(exercise.state(), 1, Integer::sum);
      }
    }
    body.append("<h2>Exercises</h2>\n<div class=\"wide\"><table>\n<tr><th>exercise</th>");
    for (State state : State.values()) {
      Html.add(body, "<th>%s</th>", state.word());
    }
    body.append("</tr>\n");
    counts.forEach((exercise, states) -> {
      Html.add(body, "<tr><td>%s</td>", Html.text(exercise));
      for (State state : State.values()) {
        int count = states.getOrDefault(state, 0);
        Html.add(body, "<td class=\"number\">%s</td>", count == 0 ? "" : count);
      }
      body.append("</tr>\n");
    });
    body.append("</table></div>\n");
  }

  private static void mistakes(
      StringBuilder body, List<Grades> all, Mistakes mistakes, StudentNames names) {
    Map<String, List<String>> who = new TreeMap<>();
    for (Grades one : all) {
      for (ExerciseGrade exercise : one.exercises()) {
        mistakes
            .of(one.submission(), exercise)
            .ifPresent(mistake ->
                who.computeIfAbsent(
                        exercise.exercise() + "\0" + mistake, unused -> new ArrayList<>())
                    .add(one.submission()));
      }
    }
    var rows = new StringBuilder();
    who.entrySet().stream()
        .sorted(Comparator.comparing(entry -> -entry.getValue().size()))
        .forEach(entry -> {
          String[] words = entry.getKey().split("\0", 2);
          Html.add(
              rows,
              "<tr><td>%s</td><td>%s</td><td class=\"number\">%d</td><td>%s</td></tr>\n",
              Html.text(words[0]),
              Html.text(words[1]),
              entry.getValue().size(),
              names.html(entry.getValue()));
        });
    String introduction =
        "<h2>Mistakes</h2>\n<p>These submissions contain the code of one of the course's mutants, and fail its test.</p>";
    body.append(Html.table(introduction, rows, "exercise", "mistake", "count", "submissions"));
  }

  private static void alike(StringBuilder body, List<Alike> alike, StudentNames names) {
    var rows = new StringBuilder();
    for (Alike pair : alike) {
      Html.add(
          rows,
          "<tr><td>%s; %s</td><td class=\"number\">%.0f %%</td></tr>\n",
          names.html(pair.one()),
          names.html(pair.other()),
          100 * pair.share());
    }
    String introduction =
        "<h2>Similar submissions</h2>\n<p>Review both submissions first: short exercises have few distinct solutions.</p>";
    body.append(Html.table(introduction, rows, "submissions", "similarity"));
  }
}
