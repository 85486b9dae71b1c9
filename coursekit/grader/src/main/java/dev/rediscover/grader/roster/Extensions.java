package dev.rediscover.grader.roster;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.roster.CsvTable.Row;
import dev.rediscover.grader.score.Settings;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The extensions of a class, read from a CSV file.
@NullMarked
public final class Extensions {
  /// No extensions.
  public static final Extensions NONE = new Extensions();

  private static final Pattern DAYS =
      Pattern.compile("(?i)\\+?(\\d{1,3}(?:[.,]\\d+)?) ?(d|days?)?");
  private static final Pattern WEEK = Pattern.compile("(?:week)?(\\d{1,2})");
  private static final LocalTime END_OF_DAY = LocalTime.of(23, 59, 59);

  /// What a row grants.
  sealed interface Extension {}

  /// A deadline for one student.
  record Deadline(Instant due) implements Extension {}

  /// A number of late days that replaces the computed one.
  record DaysLate(double days) implements Extension {}

  private record Key(String submission, String module) {}

  private final Map<Key, Extension> granted = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();

  private Extensions() {}

  /// Reads a file.
  ///
  /// @param course all modules, which a `week` column may name
  /// @param graded the modules of this run; rows for the others are skipped
  /// @throws IllegalArgumentException with one line for each row that cannot be used
  public static Extensions read(
      Path file,
      Roster roster,
      Settings settings,
      List<CourseModule> course,
      List<CourseModule> graded) {
    CsvTable table;
    try {
      table = CsvTable.read(file);
      UnreadColumns.refuseInExtensions(table);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
    }
    if (table.header().stream()
        .flatMap(h -> Column.of(h).stream())
        .noneMatch(Column.GRANTS::contains)) {
      throw new IllegalArgumentException(
          file + ": there is no column named extension, due, days or days late");
    }
    var extensions = new Extensions();
    var errors = new ArrayList<String>();
    for (Row row : table.rows()) {
      String place = String.format(Locale.ROOT, "%s, line %d: ", file.getFileName(), row.line());
      if (row.looksLikeSummary() && roster.find(row.label()).isEmpty()) {
        extensions.warnings.add(row.skipped(file));
        continue;
      }
      try {
        List<Column> columns = Column.GRANTS.stream().filter(row.cells()::containsKey).toList();
        List<CourseModule> modules = modules(row, course, graded);
        if (!columns.isEmpty() && !modules.isEmpty()) {
          UnreadColumns.requireApproval(table, row);
          checkSubmission(table, row, roster);
          checkEncoding(Student.of(row), roster);
          Extension extension = parse(row, columns, settings);
          extensions.grant(Student.of(row), extension, modules, roster, place);
        }
      } catch (IllegalArgumentException e) {
        errors.add(place + e.getMessage());
      }
    }
    if (!errors.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", errors));
    }
    return extensions;
  }

  /// A garbled name would cost its student the extension.
  private static void checkEncoding(Student named, Roster roster) {
    Optional<String> fault = Names.encodingFault(named.name());
    if (fault.isPresent() && find(named, roster).isEmpty()) {
      throw new IllegalArgumentException(fault.get());
    }
  }

  /// Beside a name or ID, `Submission` may mean the assignment, not the student's folder.
  private static void checkSubmission(CsvTable table, Row row, Roster roster) {
    String value = "";
    boolean hasOtherName = false;
    for (int i = 0; i < Math.min(table.header().size(), row.all().size()); i++) {
      String header = table.header().get(i);
      if (Names.key(header).equals("submission")) {
        value = row.all().get(i);
      } else if (!row.all().get(i).isEmpty()) {
        hasOtherName |= Column.of(header).filter(Column::identifiesStudent).isPresent();
      }
    }
    List<Student> named = find(Student.of(row), roster);
    boolean isApplied = named.stream().anyMatch(one -> one.submission().isPresent());
    if (isApplied
        && hasOtherName
        && !value.isEmpty()
        && Collections.disjoint(roster.find(value), named)) {
      throw Refusal.of(
          "\"%s\" in the column \"Submission\" is not this student's submission; name the column"
              + " week if it limits the row, or note if it changes no grade",
          value);
    }
  }

  private void grant(
      Student named, Extension extension, List<CourseModule> modules, Roster roster, String place) {
    if (named.name().isEmpty()) {
      throw new IllegalArgumentException("the row names no student");
    }
    List<Student> found = find(named, roster);
    if (found.size() > 1) {
      throw Refusal.of(
          "\"%s\" matches %s; identify one of them by ID",
          named.describe(), Roster.describe(found));
    }
    if (found.isEmpty() && roster.isProvided()) {
      throw Refusal.of("\"%s\" is not on the roster", named.describe());
    }
    if (found.isEmpty()) {
      // Without a roster, this may be a student who has not submitted yet.
      warnings.add(
          place + String.format(Locale.ROOT, "no submission matches \"%s\"", named.describe()));
      return;
    }
    String submission = found.getFirst().submissionName();
    for (CourseModule module : submission.isEmpty() ? List.<CourseModule>of() : modules) {
      Extension earlier = granted.putIfAbsent(new Key(submission, module.key()), extension);
      if (earlier != null && !earlier.equals(extension)) {
        throw Refusal.of("\"%s\" has a different extension in an earlier row", named.describe());
      }
    }
  }

  /// The students that all known identifiers of a row refer to.
  private static List<Student> find(Student named, Roster roster) {
    List<List<Student>> matches =
        Stream.concat(Column.IDS.stream().map(named::get), Stream.of(named.name()))
            .filter(text -> !text.isEmpty())
            .map(roster::find)
            .filter(found -> !found.isEmpty())
            .toList();
    List<Student> all = matches.stream().flatMap(List::stream).distinct().toList();
    List<Student> common =
        all.stream()
            .filter(one -> matches.stream().allMatch(found -> found.contains(one)))
            .toList();
    // If the ID and the name disagree, the caller reports both students.
    return common.isEmpty() ? all : common;
  }

  private static List<CourseModule> modules(
      Row row, List<CourseModule> course, List<CourseModule> graded) {
    String week = row.get(Column.WEEK);
    if (week.isEmpty()) {
      return graded;
    }
    if (course.stream().noneMatch(module -> isNamed(module, week))) {
      throw Refusal.of("there is no week \"%s\"", week);
    }
    return graded.stream().filter(module -> isNamed(module, week)).toList();
  }

  private static boolean isNamed(CourseModule module, String week) {
    String key = Names.key(Names.plainId(week));
    Matcher number = WEEK.matcher(key);
    if (number.matches()) {
      int wanted = Integer.parseInt(number.group(1));
      return wanted > 0 && module.firstWeek() <= wanted && wanted <= module.lastWeek();
    }
    return key.equals(module.key()) || key.equals(Names.key(module.name()));
  }

  /// Reads a row that has a value in each of `columns`.
  private static Extension parse(Row row, List<Column> columns, Settings settings) {
    Extension first = parse(columns.getFirst(), row.get(columns.getFirst()), settings);
    if (!(first instanceof Deadline(Instant extended))) {
      return first;
    }
    for (Column other : columns.subList(1, columns.size())) {
      Instant due = ((Deadline) parse(other, row.get(other), settings)).due();
      // Beside an extension, `due` may repeat the class's deadline.
      boolean isOriginal =
          other == Column.DUE && isSameDay(due, settings.due().orElseThrow(), settings);
      if (!isOriginal && !isSameDay(due, extended, settings)) {
        throw Refusal.of(
            "%s \"%s\" and %s \"%s\" give different deadlines; keep one",
            Names.key(columns.getFirst().name()),
            row.get(columns.getFirst()),
            Names.key(other.name()),
            row.get(other));
      }
    }
    return first;
  }

  private static boolean isSameDay(Instant one, Instant other, Settings settings) {
    return LocalDate.ofInstant(one, settings.zone())
        .equals(LocalDate.ofInstant(other, settings.zone()));
  }

  private static Extension parse(Column column, String cell, Settings settings) {
    Matcher number = DAYS.matcher(cell);
    Optional<Double> days =
        number.matches()
            ? Optional.of(Double.valueOf(number.group(1).replace(',', '.')))
            : Optional.empty();
    // In a column of dates, 3.2 is more likely 3 February than a number of days.
    boolean isDateColumn = column == Column.DUE || column == Column.EXTENSION;
    days = days.filter(value -> !isDateColumn || value % 1 == 0);
    if (!isDateColumn && days.isEmpty()) {
      throw Refusal.of("\"%s\" is not a number of days", cell);
    }
    if (column == Column.DAYS_LATE) {
      return new DaysLate(days.orElseThrow());
    }
    ZonedDateTime due =
        settings
            .due()
            .orElseThrow(
                () -> new IllegalArgumentException("an extension needs due: in the grading file"))
            .atZone(settings.zone());
    if (days.isPresent()) {
      long seconds = Math.round(days.get() * 86_400);
      return new Deadline(
          due.toLocalDateTime().plusSeconds(seconds).atZone(settings.zone()).toInstant());
    }
    SpreadsheetDate date = SpreadsheetDate.parse(cell, settings.dateOrder());
    // A spreadsheet shows a date without a time as 00:00.
    if (date.offset().isEmpty() && !due.toLocalTime().equals(LocalTime.MIDNIGHT)) {
      Optional<LocalTime> time = date.time().filter(at -> !at.equals(LocalTime.MIDNIGHT));
      date = new SpreadsheetDate(date.date(), time, Optional.empty());
    }
    Instant deadline = date.toInstant(settings.zone(), END_OF_DAY);
    if (deadline.isBefore(due.toInstant())) {
      throw Refusal.of("\"%s\" is before the deadline %s", cell, due.toLocalDateTime());
    }
    return new Deadline(deadline);
  }

  Optional<Extension> of(String submission, CourseModule module) {
    return Optional.ofNullable(granted.get(new Key(submission, module.key())));
  }

  /// One message for each row that was skipped.
  public List<String> warnings() {
    return List.copyOf(warnings);
  }
}
