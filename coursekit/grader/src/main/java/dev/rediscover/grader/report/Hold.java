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
    OLD_TOOLCHAIN(
        "with a toolchain that is too old",
        "Install the version on the class page, or grade in the container."),
    UNDATED(
        "possibly later than graded",
        "Set accept: or late: days: in the grading file, or add a submitted column."),
    NOT_AS_ACCEPTED(
        "accepted with another grade",
        "Correct or remove the entry under accept: in the grading file."),
    SET_IN_LMS(
        "graded in the LMS", "That grade stays. To replace it, clear its cell in the roster.");

    final String label;
    final String advice;

    Kind(String label, String advice) {
      this.label = label;
      this.advice = advice;
    }

    /// Whether `accept:` in the grading file releases such a row.
    boolean isAcceptable() {
      return switch (this) {
        case MISSING, UNREADABLE, UNMERGED, UNTESTED, OLD_TOOLCHAIN, UNDATED -> true;
        case NOT_GRADED, UNMATCHED, NOT_AS_ACCEPTED, SET_IN_LMS -> false;
      };
    }
  }
}
