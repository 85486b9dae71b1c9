package dev.rediscover.grader.roster;

import dev.rediscover.grader.submission.Submission;
import dev.rediscover.grader.submission.Upload.Sender;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// One row of the gradebook: a roster entry, a submission, or both.
///
/// @param fields the name and IDs, from the roster and the bulk download
/// @param isUnlisted whether there is a roster and the student is not on it
/// @param row all cells of the student's row in the roster; empty if there is none
@NullMarked
public record Student(
    Map<Column, String> fields,
    Optional<Submission> submission,
    boolean isUnlisted,
    List<String> row) {

  /// The student of a roster row.
  static Student of(CsvTable.Row row) {
    Map<Column, String> fields = new EnumMap<>(Column.class);
    fields.putAll(row.cells());
    String name = (row.get(Column.FIRST_NAME) + " " + row.get(Column.LAST_NAME)).strip();
    if (!name.isEmpty()) {
      fields.putIfAbsent(Column.NAME, name);
    }
    fields.computeIfPresent(Column.MOODLE_ID, (_, id) -> participant(id));
    fields.computeIfPresent(Column.CANVAS_ID, (_, id) -> Names.plainId(id));
    return new Student(fields, Optional.empty(), false, row.all());
  }

  /// The number in Moodle's `Participant 11`.
  static String participant(String identifier) {
    return identifier.replaceFirst("^\\D+ (\\d+)$", "$1");
  }

  /// The student as far as a submission identifies them.
  static Student of(Submission submission, boolean isUnlisted) {
    Map<Column, String> fields = new EnumMap<>(Column.class);
    Optional<Sender> sender = submission.sender();
    fields.put(
        Column.NAME,
        sender.map(Sender::name).filter(name -> !name.isEmpty()).orElse(submission.name()));
    sender.ifPresent(from -> fields.put(idColumn(from), from.id()));
    return new Student(fields, Optional.of(submission), isUnlisted, List.of());
  }

  private static Column idColumn(Sender sender) {
    return switch (sender.platform()) {
      case CANVAS -> Column.CANVAS_ID;
      case MOODLE -> Column.MOODLE_ID;
      case BLACKBOARD -> Column.USERNAME;
      case GRADESCOPE -> Column.EMAIL;
    };
  }

  /// This roster entry with a submission.
  Student with(Student submitter) {
    Map<Column, String> merged = new EnumMap<>(Column.class);
    merged.putAll(submitter.fields);
    merged.putAll(fields);
    if (conflicts(submitter, Column.MOODLE_ID)) {
      // The roster is the worksheet of another assignment.
      merged.put(Column.MOODLE_ID, submitter.get(Column.MOODLE_ID));
      merged.remove(Column.SUBMITTED);
    }
    return new Student(merged, submitter.submission, false, row);
  }

  /// The value of a column, or an empty string.
  public String get(Column column) {
    return fields.getOrDefault(column, "");
  }

  /// The name, or an ID if the name is unknown.
  public String name() {
    return fields.getOrDefault(Column.NAME, id());
  }

  /// The most specific ID, or an empty string.
  public String id() {
    return Column.IDS.stream().map(this::get).filter(id -> !id.isEmpty()).findFirst().orElse("");
  }

  /// The IDs and the name, in a spelling that survives a spreadsheet.
  public List<String> identifiers() {
    Stream<String> ids =
        Column.IDS.stream().map(column -> Names.plainId(get(column)).toLowerCase(Locale.ROOT));
    return Stream.concat(ids, Stream.of(Names.key(name())))
        .filter(key -> !key.isEmpty())
        .distinct()
        .toList();
  }

  /// The name of the submission, or an empty string.
  public String submissionName() {
    return submission.map(Submission::name).orElse("");
  }

  /// Whether Canvas marked the submission as late.
  public boolean isMarkedLate() {
    return submission.flatMap(Submission::sender).filter(Sender::isMarkedLate).isPresent();
  }

  boolean hasId(String id) {
    return Column.IDS.stream().anyMatch(column -> Names.isSameId(get(column), id))
        || Names.isSameId(get(Column.EMAIL).replaceFirst("@.*", ""), id);
  }

  /// Whether both have a value in a column, and the values differ.
  boolean conflicts(Student other, Column column) {
    return fields.containsKey(column)
        && other.fields.containsKey(column)
        && !Names.isSameId(get(column), other.get(column));
  }

  /// Whether a Moodle submission has another name than this entry. Moodle numbers groups, and the
  /// participants of each assignment, separately. It calls an anonymous student `Participant`.
  boolean contradicts(Student submitter) {
    return submitter.fields.containsKey(Column.MOODLE_ID)
        && fields.containsKey(Column.NAME)
        && !submitter.name().startsWith("Participant")
        && Names.contradict(name(), submitter.name());
  }

  /// The name and the ID, for messages.
  public String describe() {
    return id().isEmpty() || id().equals(name()) ? name() : name() + " (" + id() + ")";
  }
}
