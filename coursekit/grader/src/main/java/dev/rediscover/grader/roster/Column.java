package dev.rediscover.grader.roster;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The columns of rosters and extension lists, each with the headers that select it.
@NullMarked
public enum Column {
  NAME("name", "student", "student name", "full name", "learner", "submission"),
  FIRST_NAME("first name", "given name"),
  LAST_NAME("last name", "surname", "family name"),
  ID("id", "student id", "id number", "student number", "sis user id", "sid", "user id"),
  /// In Canvas' own export, the header is `ID`.
  CANVAS_ID("canvas id", "canvas user id"),
  /// Moodle's participant number, which differs between assignments.
  MOODLE_ID("identifier"),
  USERNAME("username", "login", "login id", "sis login id", "netid", "github username"),
  EMAIL("email", "email address"),
  SECTION("section"),
  SUBMITTED("submitted", "submitted at", "submission time", "last modified (submission)"),
  WEEK("week", "module"),
  DAYS_LATE("days late"),
  EXTENSION(
      "extension",
      "new due date",
      "new due",
      "new deadline",
      "extended to",
      "until",
      "extended until",
      "extended deadline",
      "extended due date",
      "extension date",
      "extension until",
      "extended due",
      "new date"),
  DAYS("days", "extra days", "extension days", "days extended", "additional days"),
  DUE("due", "due date", "deadline");

  /// The columns that identify a student without a name.
  static final List<Column> IDS = List.of(CANVAS_ID, MOODLE_ID, ID, USERNAME, EMAIL);

  /// The columns that grant an extension.
  static final List<Column> GRANTS = List.of(DAYS_LATE, EXTENSION, DAYS, DUE);

  private final String headers;

  Column(String... headers) {
    this.headers = String.join("|", headers);
  }

  /// Finds the column of a header, ignoring case, spaces and punctuation.
  static Optional<Column> of(String header) {
    String key = Names.key(header);
    return Arrays.stream(values())
        .filter(column ->
            Arrays.stream(column.headers.split("\\|")).map(Names::key).anyMatch(key::equals))
        .findFirst();
  }

  boolean affectsLateness() {
    return this == SUBMITTED || this == WEEK || GRANTS.contains(this);
  }

  boolean identifiesStudent() {
    return this == NAME || this == LAST_NAME || IDS.contains(this);
  }
}
