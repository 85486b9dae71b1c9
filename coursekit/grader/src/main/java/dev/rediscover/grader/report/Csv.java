package dev.rediscover.grader.report;

import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.WeekGrade;
import java.util.ArrayList;
import java.util.List;

/// `grades.csv`: one line for each submission and exercise, as spreadsheets read it.
final class Csv {
  private static final String HEADER =
      "submission,week,exercise,state,points,points max,passed,tests,days late,test,message,mistake";

  private Csv() {}

  static String of(List<Grades> grades, Mistakes mistakes) {
    var rows = new ArrayList<List<String>>();
    rows.add(List.of(HEADER.split(",")));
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
          rows.add(cells);
        }
      }
    }
    return CsvWriter.SPREADSHEET.text(rows);
  }
}
