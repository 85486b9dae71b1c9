package dev.rediscover.grader.report;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.roster.Column;
import dev.rediscover.grader.roster.ExistingGrades;
import dev.rediscover.grader.roster.Student;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.lessons.Layout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// CSV files with one row per student: one for spreadsheets, and one for each system's import.
///
/// An import omits a student whose grade is kept or held back, because a blank cell would erase
/// the existing grade.
@NullMarked
final class Gradebooks {
  private final List<GradebookRow> rows;
  private final List<String> weeks;
  private final String title;

  /// Empty if no submission was graded.
  private final String pointsMax;

  private final ExistingGrades existing;

  /// Chooses the assignment's column.
  ///
  /// @param assignment the name of the assignment; if empty, the names of the weeks
  Gradebooks(ClassFindings findings, List<Grades> all, String assignment, ExportedGrades exported) {
    this.weeks =
        all.stream().flatMap(one -> one.weeks().stream()).map(WeekGrade::week).distinct().toList();
    this.title = assignment.isEmpty() ? String.join("+", weeks) : assignment;
    this.existing = new ExistingGrades(findings.roster(), title);
    this.rows = GradebookRow.of(findings, all, existing, exported);
    boolean isKnown = all.stream().anyMatch(one -> one.failure().isEmpty());
    this.pointsMax = isKnown ? Grades.number(GradebookRow.pointsMax(rows)) : "";
  }

  /// The name of the assignment.
  String title() {
    return title;
  }

  List<GradebookRow> rows() {
    return rows;
  }

  /// The console's lines, which fit one screen. The class page has the details.
  List<String> summary() {
    var lines = new ArrayList<String>();
    mismatch().map(Layout::paragraph).ifPresent(lines::addAll);
    int others = notes().size();
    if (others > 0) {
      lines.add("The class page has " + Texts.count(others, "note") + " under Before you import.");
    }
    lines.addAll(new HeldRows(rows).console());
    return lines;
  }

  /// What the instructor should know before an import, apart from the rows that are held back.
  List<String> warnings() {
    var warnings = new ArrayList<>(notes());
    mismatch().ifPresent(warnings::addFirst);
    return warnings;
  }

  private Optional<String> mismatch() {
    return pointsMax.isEmpty()
        ? Optional.empty()
        : existing.mismatch(GradebookRow.pointsMax(rows), pointsMax);
  }

  private List<String> notes() {
    var warnings = new ArrayList<String>();
    var kept = new ArrayList<String>();
    var replaced = new ArrayList<String>();
    for (GradebookRow row : rows) {
      String name = row.student().describe();
      if (row.isHeld()) {
        continue;
      }
      row.warnings().forEach(why -> warnings.add(name + ": " + why.lines().findFirst().orElse("")));
      if (row.isKept()) {
        kept.add(name + ": " + row.status());
      } else if (row.existing().differsFrom(row.grades().points())) {
        replaced.add(name + " from " + row.existing().text() + " to " + row.total());
      }
    }
    if (!kept.isEmpty()) {
      warnings.add("the import leaves these grades as they are: " + String.join("; ", kept));
    }
    if (!replaced.isEmpty()) {
      warnings.add(
          "the import replaces these grades of an earlier export: " + String.join("; ", replaced));
    }
    return warnings;
  }

  /// The text of each file by its name.
  Map<String, String> files() {
    return Map.of(
        "gradebook.csv", general(),
        "gradebook-canvas.csv", canvas(),
        "gradebook-moodle.csv", moodle(),
        "gradebook-blackboard.csv", blackboard());
  }

  private String general() {
    var header = cells("student", "id", "submission", "status", "total", "points max");
    header.addAll(List.of("days late", "late penalty", "marked late"));
    header.addAll(weeks);
    return table(
        CsvWriter.SPREADSHEET,
        List.of(header),
        _ -> true,
        row -> {
          Student student = row.student();
          var cells = cells(student.name(), student.id(), student.submissionName(), row.status());
          cells.addAll(List.of(row.total(), pointsMax, Grades.number(row.daysLate())));
          cells.addAll(List.of(Grades.number(row.penalty()), student.isMarkedLate() ? "yes" : ""));
          for (String name : weeks) {
            double points =
                row.grades().weeks().stream()
                    .filter(week -> week.week().equals(name))
                    .mapToDouble(week -> week.weight() * week.points())
                    .sum();
            cells.add(row.isUngraded() ? "" : Grades.number(points));
          }
          return cells;
        });
  }

  /// Canvas requires the first five columns in this order.
  private String canvas() {
    var header =
        cells("Student", "ID", "SIS User ID", "SIS Login ID", "Section", existing.header());
    var maximum = cells("Points Possible", "", "", "", "", pointsMax);
    return table(
        CsvWriter.IMPORT,
        pointsMax.isEmpty() ? List.of(header) : List.of(header, maximum),
        row -> row.isExported() || row.existing().isExcused(),
        row -> {
          Student student = row.student();
          return cells(
              student.name(),
              student.get(Column.CANVAS_ID),
              student.get(Column.ID),
              student.get(Column.USERNAME),
              student.get(Column.SECTION),
              row.existing().isExcused() ? "EX" : row.total());
        });
  }

  /// The grading worksheet needs the first three columns. The gradebook import can use the others.
  private String moodle() {
    var header = cells("Identifier", "Grade", "Last modified (grade)", "Full name");
    header.addAll(List.of("ID number", "Username", "Email address"));
    return table(
        CsvWriter.IMPORT,
        List.of(header),
        GradebookRow::isExported,
        row -> {
          Student student = row.student();
          String participant = student.get(Column.MOODLE_ID);
          return cells(
              participant.isEmpty() ? "" : "Participant " + participant,
              row.total(),
              "",
              student.name(),
              student.get(Column.ID),
              student.get(Column.USERNAME),
              student.get(Column.EMAIL));
        });
  }

  private String blackboard() {
    return table(
        CsvWriter.QUOTED_IMPORT,
        List.of(cells("Username", existing.header())),
        GradebookRow::isExported,
        row -> {
          String username = row.student().get(Column.USERNAME);
          return cells(username.isEmpty() ? row.student().name() : username, row.total());
        });
  }

  private static List<String> cells(String... cells) {
    return new ArrayList<>(Arrays.asList(cells));
  }

  private String table(
      CsvWriter writer,
      List<List<String>> header,
      Predicate<GradebookRow> isIncluded,
      Function<GradebookRow, List<String>> cells) {
    var lines = new ArrayList<>(header);
    rows.stream().filter(isIncluded).map(cells).forEach(lines::add);
    return writer.text(lines);
  }
}
