package dev.rediscover.workshop.report;

import dev.rediscover.workshop.score.ExerciseGrade;
import dev.rediscover.workshop.score.ExerciseGrade.State;
import dev.rediscover.workshop.score.Grades;
import dev.rediscover.workshop.score.WeekGrade;
import java.util.List;

/// `grades.csv`: one line for each submission and exercise, as spreadsheets read it.
final class Csv {
  /// Without it, Excel doesn't take the file for UTF-8.
  private static final String MARK = "\uFEFF";

  private Csv() {}

  static String of(List<Grades> grades, Mistakes mistakes) {
    var csv = new StringBuilder(MARK);
    csv.append(
        "submission,week,exercise,state,points,points max,passed,tests,days late,test,message,mistake\n");
    for (Grades one : grades) {
      for (WeekGrade week : one.weeks()) {
        for (ExerciseGrade grade : week.exercises()) {
          boolean hasScore = grade.state() != State.OUR_FAULT;
          List<String> cells =
              List.of(
                  one.submission(),
                  week.week(),
                  // As a number, 2.10 would be 2.1.
                  "exercise " + grade.exercise(),
                  grade.state().word(),
                  hasScore ? Grades.number(week.points(grade)) : "",
                  hasScore ? Grades.number(grade.pointsMax()) : "",
                  String.valueOf(grade.passed()),
                  String.valueOf(grade.results().size()),
                  Grades.number(week.late().of(grade).days()),
                  grade.test(),
                  grade.message(),
                  mistakes.of(one.submission(), grade).orElse(""));
          csv.append(String.join(",", cells.stream().map(Csv::quoted).toList())).append('\n');
        }
      }
    }
    return csv.toString();
  }

  private static String quoted(String cell) {
    // A spreadsheet takes a cell that begins so for a formula.
    String safe = JUnitXml.clean(cell.matches("(?s)[=+\\-@\t\r].*") ? "'" + cell : cell);
    return safe.matches("(?s).*[\",\n\r].*") ? '"' + safe.replace("\"", "\"\"") + '"' : safe;
  }
}
