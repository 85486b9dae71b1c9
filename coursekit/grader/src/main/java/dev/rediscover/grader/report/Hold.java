package dev.rediscover.grader.report;

import org.jspecify.annotations.NullMarked;

/// Why the import files have no row for a student until the instructor decides.
///
/// @param detail what the class page says about this student
@NullMarked
public record Hold(Kind kind, String detail) {
  /// The cases, each with the way to release its rows. Both texts fit one line of the console.
  public enum Kind {
    NOT_GRADED("not graded", "Fix the cause."),
    UNMATCHED(
        "not on the roster",
        "Rename the submission after its student, add a roster row, or remove it."),
    MISSING("without a submission", "They get 0 once every submission matches the roster."),
    UNREADABLE("with an unreadable upload", "Replace it with a folder that has its sources."),
    UNMERGED(
        "with an unmerged branch",
        "Run git merge -s ours BRANCH in the clone to count it, or delete it."),
    UNTESTED(
        "with untested versions",
        "Grade again to continue. If the row stays, enter its grade in the LMS."),
    UNDATED(
        "possibly later than graded",
        "Set late: days: in the grading file, or the roster's submitted column."),
    SET_IN_LMS(
        "graded in the LMS", "That grade stays. To replace it, clear its cell in the roster.");

    final String label;
    final String advice;

    Kind(String label, String advice) {
      this.label = label;
      this.advice = advice;
    }
  }
}
