package dev.rediscover.workshop.report;

import dev.rediscover.workshop.roster.ExistingGrades;
import dev.rediscover.workshop.roster.Roster;
import dev.rediscover.workshop.roster.Student;
import dev.rediscover.workshop.score.ExerciseGrade;
import dev.rediscover.workshop.score.ExerciseGrade.State;
import dev.rediscover.workshop.score.Grades;
import dev.rediscover.workshop.score.WeekGrade;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// A student with their totals.
///
/// @param grades has no weeks if the student submitted nothing
/// @param existing the student's grade in the roster
@NullMarked
record GradebookRow(Student student, Grades grades, ExistingGrades.Entry existing) {
  static List<GradebookRow> of(Roster roster, List<Grades> all, ExistingGrades existing) {
    Map<String, Grades> byName =
        all.stream().collect(Collectors.toMap(Grades::submission, grades -> grades));
    var none = new Grades("", List.of());
    return roster.students().stream()
        .map(one ->
            new GradebookRow(
                one, byName.getOrDefault(one.submissionName(), none), existing.of(one)))
        .toList();
  }

  /// The points that the class could earn, or 0 if no submission was graded.
  static double pointsMax(List<GradebookRow> rows) {
    return rows.stream()
        .filter(row -> !row.isUngraded())
        .mapToDouble(row -> row.grades.pointsMax())
        .max()
        .orElse(0);
  }

  boolean isSubmitted() {
    return student.submission().isPresent();
  }

  /// Whether the grader itself failed on one of the student's weeks.
  boolean isUngraded() {
    return grades.failure().isPresent();
  }

  /// Why the student's code was not tested, for each week in which that happened.
  List<String> untested() {
    if (isUngraded()) {
      return List.of("not graded: " + grades.failure().orElseThrow());
    }
    var reasons = new ArrayList<String>();
    for (WeekGrade week : grades.weeks()) {
      if (!week.problem().isEmpty()) {
        reasons.add("0 points in " + week.week() + ", where no test ran: " + week.problem());
      } else if (week.exercises().stream().allMatch(one -> one.points() == 0)) {
        week.exercises().stream()
            .filter(one -> one.state() == State.DOES_NOT_COMPILE)
            .findFirst()
            .ifPresent(one -> reasons.add("0 points in " + week.week() + ": " + one.message()));
      }
    }
    return List.copyOf(reasons);
  }

  /// Why the student's work may be later than it was graded, or may be missing from the grade.
  List<String> doubts() {
    var reasons = new ArrayList<String>();
    for (WeekGrade week : grades.weeks()) {
      if (!week.doubts().isEmpty()) {
        reasons.add(
            "the submission time of "
                + week.week()
                + " is unknown, so "
                + (week.daysLate() > 0 ? "only the certain late days count" : "it has no penalty")
                + ": "
                + String.join("; ", week.doubts()));
      }
      reasons.addAll(week.late().warnings());
    }
    return List.copyOf(reasons);
  }

  /// Whether an import must leave the student's grade as it is.
  boolean isKept() {
    return existing.isExcused()
        || existing.isUnassigned()
        || existing.isLocked()
        || isUngraded()
        || (!isSubmitted() && existing.differsFrom(0));
  }

  String status() {
    if (existing.isExcused()) {
      return "excused";
    }
    if (existing.isUnassigned()) {
      return "not assigned";
    }
    if (existing.isLocked()) {
      return "grade locked";
    }
    if (!isSubmitted()) {
      return isKept() ? "nothing submitted, grade kept" : "nothing submitted";
    }
    if (isUngraded()) {
      return "grader error";
    }
    return student.isUnlisted() ? "not on the roster" : "graded";
  }

  /// The total after late penalties. If the grade is kept, it is that grade, which may be blank.
  String total() {
    return isKept() ? existing.text() : Grades.number(grades.points());
  }

  double daysLate() {
    return grades.weeks().stream().mapToDouble(WeekGrade::daysLate).max().orElse(0);
  }

  /// The points that lateness cost.
  double penalty() {
    double earned = 0;
    for (WeekGrade week : grades.weeks()) {
      earned += week.weight() * week.exercises().stream().mapToDouble(ExerciseGrade::points).sum();
    }
    return Math.max(0, earned - grades.points());
  }
}
