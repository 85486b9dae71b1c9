package dev.rediscover.grader.report;

import dev.rediscover.grader.roster.Student;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.LatePenalty;
import dev.rediscover.grader.score.WeekGrade;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// The main table of the class page. A student's exercises share one cell and wrap inside it, so
/// the table fits the window however many there are.
@NullMarked
final class StudentTable {
  private StudentTable() {}

  /// Renders the table.
  ///
  /// @param flagged the submissions that resemble the reference solution
  static String of(List<GradebookRow> rows, Set<String> flagged) {
    var html = new StringBuilder("<h2>Students</h2>\n<p class=\"chips\">");
    for (State state : State.values()) {
      html.append(chip(state, state.word()));
    }
    html.append("</p>\n<table class=\"students\">\n<tr><th>student</th><th>points</th>");
    html.append("<th>submitted</th><th>exercises</th></tr>\n");
    String max = Grades.number(GradebookRow.pointsMax(rows));
    for (GradebookRow row : rows) {
      String points =
          row.isKept() || (row.isHeld() && !row.isSubmitted())
              ? Html.text(row.total())
              : Grades.number(row.grades().points()) + " of " + max;
      Html.add(
          html,
          "<tr><td>%s</td><td class=\"number\">%s</td>"
              + "<td class=\"late\">%s</td><td>%s</td></tr>\n",
          student(row, flagged),
          points,
          late(row),
          exercises(row));
    }
    return html.append("</table>\n").toString();
  }

  private static String student(GradebookRow row, Set<String> flagged) {
    Student student = row.student();
    String cell =
        row.isSubmitted()
            ? StudentNames.link(student.submissionName(), student.name())
            : "<bdi>" + Html.text(student.name()) + "</bdi>";
    if (!student.id().isEmpty() && !student.id().equals(student.name())) {
      cell += " <small>" + Html.text(student.id()) + "</small>";
    }
    if (row.isHeld()) {
      cell += "<br><a href=\"#held\"><mark>held back</mark></a>";
    } else if (row.isSubmitted() && !row.status().equals("graded")) {
      cell += "<br><mark>" + row.status() + "</mark>";
    }
    if (flagged.contains(student.submissionName())) {
      cell += "<br><a href=\"#reference\"><mark>similar to the reference</mark></a>";
    }
    return cell;
  }

  private static String late(GradebookRow row) {
    var parts = new ArrayList<String>();
    // Canvas does not know the extensions that only the grader was given.
    if (row.student().isMarkedLate() && row.daysLate() > 0) {
      parts.add("<mark>LATE</mark>");
    }
    if (row.daysLate() > 0) {
      parts.add(count(row.daysLate(), "day") + ",");
      parts.add(row.penalty() > 0 ? "−" + count(row.penalty(), "point") : "no penalty");
    }
    List<WeekGrade> weeks = row.grades().weeks();
    for (WeekGrade week : weeks) {
      String prefix = weeks.size() > 1 ? week.week() + ": " : "";
      for (String line : week.late().lines(LatePenalty::basis)) {
        parts.add("<small>" + Html.text(prefix + line) + "</small>");
      }
    }
    return String.join(" ", parts);
  }

  private static String count(double number, String unit) {
    return Grades.number(number) + " " + unit + (number == 1 ? "" : "s");
  }

  private static String exercises(GradebookRow row) {
    var cell = new StringBuilder();
    for (WeekGrade week : row.grades().weeks()) {
      cell.append("<div class=\"chips\">");
      for (ExerciseGrade exercise : week.exercises()) {
        cell.append(chip(exercise.state(), exercise.exercise()));
      }
      cell.append("</div>");
    }
    return row.isSubmitted() ? cell.toString() : row.status();
  }

  /// The symbol keeps the states apart without color.
  private static String chip(State state, String label) {
    String symbol =
        switch (state) {
          case DONE -> "✓";
          case WRONG -> "✗";
          case NOT_STARTED -> "·";
          case TIMED_OUT -> "…";
          case CRASHED -> "!";
          case OUR_FAULT -> "?";
          case DOES_NOT_COMPILE -> "#";
        };
    return String.format(
        Locale.ROOT,
        "<span class=\"%s\" title=\"%s\"><b>%s</b>%s</span>",
        Html.style(state.word()),
        state.word(),
        symbol,
        Html.text(label));
  }
}
