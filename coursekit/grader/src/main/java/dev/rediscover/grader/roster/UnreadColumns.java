package dev.rediscover.grader.roster;

import dev.rediscover.grader.course.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Finds the columns that the grader does not read, although they may be meant to change a grade.
@NullMarked
final class UnreadColumns {
  private static final String APPROVED =
      "grant|approv|authori[sz]|accept|allow|confirm|sign|issu|extend";
  private static final Pattern APPROVER = Pattern.compile("(?i)(" + APPROVED + ")ed[ _-]?by");
  private static final Pattern NO_APPROVER =
      Pattern.compile("(?i)[^\\p{L}\\d]*|no|none|n/a|tbd|pending|denied|rejected");
  private static final Pattern NOTE =
      Pattern.compile(
          "(?i)(note|comment|remark|reason)s?([^\\p{L}].*)?"
              + "|("
              + APPROVED
              + "|request|submitt"
              + "|enter|add|record|logg|creat|updat|edit|modifi|check|verifi|review|handl|process)"
              + "ed[ _-]?by");
  private static final Pattern DENIAL =
      Pattern.compile("(?i)denied|denial|reject|refus|declin|revok|cancel|withdraw");

  private static final Pattern POLICY =
      Pattern.compile(
          "(?i)(^|[^a-z])(late|exten[ds]|due|deadline|grace|slip|penalt|excus|exempt|days)");

  private UnreadColumns() {}

  /// In a list of extensions, any column may limit or change what a row grants.
  ///
  /// @throws IllegalArgumentException that names each unknown column with data in it
  static void refuseInExtensions(CsvTable table) {
    var errors = new ArrayList<String>();
    for (int i : filled(table)) {
      String header = table.header().get(i);
      boolean isRead = Column.of(header).filter(known -> known != Column.SUBMITTED).isPresent();
      if (Names.key(header).equals("latedays")) {
        errors.add(
            "the column \""
                + header
                + "\" is ambiguous; name it \"days\" if it extends the deadline, or \"days late\""
                + " if it says how late the work was");
      } else if (DENIAL.matcher(header).find()) {
        errors.add(
            "the column \""
                + header
                + "\" is filled in, but every row grants an extension; delete the rows that were"
                + " not granted, and then the column");
      } else if (!isRead && !NOTE.matcher(header).matches()) {
        errors.add(
            (header.isEmpty()
                    ? "column " + (i + 1) + " has no header"
                    : "the column \"" + header + "\" is unknown")
                + "; name it extension, days, days late or week, or start its name with"
                + " \"note\" if it changes no grade");
      }
    }
    if (!errors.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", errors));
    }
  }

  /// A sheet that records approvals may also list requests that are still open.
  ///
  /// @throws IllegalArgumentException if the row lacks an approver
  static void requireApproval(CsvTable table, CsvTable.Row row) {
    for (int i : filled(table)) {
      String header = table.header().get(i);
      String cell = i < row.all().size() ? row.all().get(i) : "";
      if (APPROVER.matcher(header).matches() && NO_APPROVER.matcher(cell).matches()) {
        throw Refusal.of(
            "\"%s\" names no approver; fill it in, or delete the row if it was not granted",
            header);
      }
    }
  }

  /// An export has many other columns, so a roster only gets warnings.
  static List<String> warnInRoster(CsvTable table) {
    var warnings = new ArrayList<String>();
    for (int i : filled(table)) {
      String header = table.header().get(i);
      Optional<Column> column = Column.of(header);
      boolean isAssignment = header.matches(".+" + ExistingGrades.COLUMN_ID);
      if (column.filter(Column.GRANTS::contains).isPresent()
          || (POLICY.matcher(header).find() && !isAssignment)) {
        warnings.add(
            "the roster's column \""
                + header
                + "\" is not read; deadlines and late days belong in the --extensions file");
      }
    }
    for (CsvTable.Row row : table.rows()) {
      if (row.all().stream().anyMatch(cell -> cell.contains("Extension granted until"))) {
        warnings.add(
            "Moodle's extension for "
                + Student.of(row).describe()
                + " counts only if it is also in the --extensions file");
      }
    }
    return warnings;
  }

  /// The indexes of the columns that have data.
  private static int[] filled(CsvTable table) {
    return IntStream.range(0, table.header().size())
        .filter(i ->
            table.rows().stream()
                .anyMatch(row -> i < row.all().size() && !row.all().get(i).isEmpty()))
        .toArray();
  }
}
