package dev.rediscover.grader.roster;

import dev.rediscover.grader.course.Refusal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// What the export of a learning management system already holds for one assignment.
@NullMarked
public final class ExistingGrades {
  /// What Canvas and Blackboard append to the title of an assignment.
  static final String COLUMN_ID = " ?(\\(\\d+\\)|(\\[.*] ?)?\\|\\d+)";

  private static final Pattern BLACKBOARD_MAXIMUM = Pattern.compile("\\[Total Pts: ([\\d.,]+)");

  private static final double HUNDREDTHS = 0.01;

  private final Roster roster;
  private final String title;
  private final Optional<String> column;

  /// One student's cell.
  ///
  /// @param text empty if the student has no grade yet
  /// @param isLocked whether Moodle says that the grade cannot be changed
  /// @param precision the step to which the export rounds
  public record Entry(String text, boolean isLocked, double precision) {
    /// Whether the student is excused from the assignment.
    public boolean isExcused() {
      return text.matches("(?i)EX|excused|exempt");
    }

    /// Whether Canvas says that the assignment is not assigned to the student.
    public boolean isUnassigned() {
      return text.equalsIgnoreCase("N/A");
    }

    /// Whether there is a grade, and it is not this one at the precision of an export.
    public boolean differsFrom(double points) {
      return !text.isEmpty() && !isAbout(text, points, precision);
    }
  }

  /// Finds the column of an assignment.
  ///
  /// @throws IllegalArgumentException if several columns have this title
  public ExistingGrades(Roster roster, String title) {
    this.roster = roster;
    this.title = title;
    String quoted = Pattern.quote(CsvTable.clean(title));
    String header = "(?iu)" + quoted + "(" + COLUMN_ID + ")?|Assignment: " + quoted + " \\(Real\\)";
    List<String> found = roster.header().stream().filter(cell -> cell.matches(header)).toList();
    if (found.size() > 1) {
      throw Refusal.of(
          "the roster has the columns \"%s\"; set assignment: to the whole header of one",
          String.join("\" and \"", found));
    }
    this.column = found.stream().findFirst();
  }

  /// The header under which Canvas and Blackboard import the grades.
  public String header() {
    return column.filter(cell -> cell.matches(".*" + COLUMN_ID)).orElse(title);
  }

  /// The grade that a student has now.
  public Entry of(Student student) {
    if (isOtherWorksheet()) {
      return new Entry("", false, HUNDREDTHS);
    }
    String text = cell(student.row(), isWorksheet() ? "Grade" : column.orElse(""));
    boolean isUngraded = text.matches("(?i)-|(Needs Grading|In Progress).*");
    boolean isLocked = cell(student.row(), "Grade can be changed").equalsIgnoreCase("No");
    // Moodle rounds a grade like the maximum. A whole maximum proves no rounding, because a
    // spreadsheet drops trailing zeros.
    boolean hasTenths = cell(student.row(), "Maximum grade").matches("\\d+[.,]0");
    return new Entry(isUngraded ? "" : text, isLocked, hasTenths ? 0.1 : HUNDREDTHS);
  }

  /// Why the export does not fit an assignment that is worth `pointsMax`, if it does not.
  ///
  /// @param shown `pointsMax` as the reports print it
  public Optional<String> mismatch(double pointsMax, String shown) {
    if (isOtherWorksheet()) {
      return Optional.of(
          "the roster is the Moodle worksheet of another assignment, so existing grades and"
              + " submission times are unknown; download the worksheet of this one");
    }
    if (isWorksheet() && index("Scale") >= 0) {
      return Optional.of(
          "the Moodle assignment uses a scale and cannot import points; set its maximum grade to "
              + shown);
    }
    boolean isExport =
        !roster.pointsPossible().isEmpty()
            || roster.header().stream().anyMatch(cell -> cell.matches(".+" + COLUMN_ID));
    if (column.isEmpty() && isExport) {
      return Optional.of(
          "the roster has no column for the assignment \""
              + title
              + "\", so the import creates one and keeps no excusals;"
              + " set assignment: to its title");
    }
    String canvas = cell(roster.pointsPossible(), column.orElse(""));
    String advice =
        canvas.isEmpty()
            ? "change the maximum before you import"
            : "the import will change Points Possible to " + shown;
    return (canvas.isEmpty() ? maximum() : Optional.of(canvas))
        .filter(maximum -> !isAbout(maximum, pointsMax, HUNDREDTHS))
        .map(maximum ->
            String.format(
                Locale.ROOT,
                "the assignment's maximum in the roster is %s, but the total is %s; %s"
                    + " (or scale the total under weights: in the grading file)",
                maximum,
                shown,
                advice));
  }

  /// The maximum in Moodle's worksheet or in Blackboard's header.
  private Optional<String> maximum() {
    Matcher blackboard = BLACKBOARD_MAXIMUM.matcher(column.orElse(""));
    if (blackboard.find()) {
      return Optional.of(blackboard.group(1));
    }
    return roster.students().stream()
        .map(student -> cell(student.row(), "Maximum grade"))
        .filter(cell -> !cell.isEmpty())
        .findFirst();
  }

  private boolean isWorksheet() {
    return index("Identifier") >= 0;
  }

  /// Moodle numbers the participants of each assignment separately.
  private boolean isOtherWorksheet() {
    return isWorksheet()
        && roster.students().stream()
            .anyMatch(student -> {
              String listed = cell(student.row(), "Identifier");
              return !listed.isEmpty()
                  && !Student.participant(listed).equals(student.get(Column.MOODLE_ID));
            });
  }

  private int index(String header) {
    for (int i = 0; i < roster.header().size() && !header.isEmpty(); i++) {
      if (roster.header().get(i).replace('_', ' ').equalsIgnoreCase(header.replace('_', ' '))) {
        return i;
      }
    }
    return -1;
  }

  private String cell(List<String> row, String header) {
    int index = index(header);
    return index >= 0 && index < row.size() ? row.get(index) : "";
  }

  private static boolean isAbout(String cell, double points, double precision) {
    return number(cell).stream().anyMatch(value -> Math.abs(value - points) < 0.51 * precision);
  }

  /// As in Canvas' import, the last point or comma is the decimal separator.
  private static OptionalDouble number(String cell) {
    String plain = cell.replace(" ", "").replaceAll("[.,](?=.*[.,])", "").replace(',', '.');
    return plain.matches("\\d*\\.?\\d+")
        ? OptionalDouble.of(Double.parseDouble(plain))
        : OptionalDouble.empty();
  }
}
