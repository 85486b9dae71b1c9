package dev.rediscover.grader.report;

import dev.rediscover.grader.report.Hold.Kind;
import dev.rediscover.grader.roster.ExistingGrades;
import dev.rediscover.grader.roster.Student;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.WeekGrade;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A student with their totals.
///
/// @param grades has no weeks if the student submitted nothing
/// @param existing the student's grade in the roster
/// @param holds what the instructor must decide before the student gets a row in the import files
@NullMarked
record GradebookRow(
    Student student, Grades grades, ExistingGrades.Entry existing, List<Hold> holds) {
  static List<GradebookRow> of(
      ClassFindings findings, List<Grades> all, ExistingGrades existing, ExportedGrades exported) {
    Map<String, Grades> byName =
        all.stream().collect(Collectors.toMap(Grades::submission, grades -> grades));
    var none = new Grades("", List.of());
    var rows = new ArrayList<GradebookRow>();
    for (Student one : findings.roster().students()) {
      Grades grades = byName.getOrDefault(one.submissionName(), none);
      var row = new GradebookRow(one, grades, existing.of(one), List.of());
      rows.add(new GradebookRow(one, grades, row.existing, row.findHolds(findings, exported)));
    }
    return List.copyOf(rows);
  }

  private List<Hold> findHolds(ClassFindings findings, ExportedGrades exported) {
    if (isUngraded()) {
      return List.of(new Hold(Kind.NOT_GRADED, grades.failure().orElseThrow()));
    }
    if (isKept()) {
      return List.of();
    }
    List<Hold> doubts = unaccepted(doubts(findings), findings.accepted().get(student));
    boolean isSetInLms =
        !existing.text().isEmpty() && exported.of(student).stream().allMatch(existing::differsFrom);
    if (isSetInLms && (existing.differsFrom(grades.points()) || !doubts.isEmpty())) {
      // That grade is the instructor's decision of any doubt.
      String both = existing.text() + " in the LMS, " + Grades.number(grades.points()) + " here";
      return List.of(new Hold(Kind.SET_IN_LMS, both));
    }
    return doubts;
  }

  /// An acceptance names the grade, so that it cannot release one that the instructor has not seen.
  private List<Hold> unaccepted(List<Hold> doubts, @Nullable Double accepted) {
    if (accepted == null) {
      return doubts;
    }
    String own = Grades.number(grades.points());
    if (own.equals(Grades.number(accepted))) {
      return doubts.stream().filter(hold -> !hold.kind().isAcceptable()).toList();
    }
    String both = "accept: has " + Grades.number(accepted) + ", but the grade is " + own;
    return Stream.concat(doubts.stream(), Stream.of(new Hold(Kind.NOT_AS_ACCEPTED, both))).toList();
  }

  /// The most by which the instructor's decision can change the grade, or 0 if that is unknown.
  double pointsAtStake(Kind kind, double pointsMax) {
    return switch (kind) {
      case UNDATED ->
          grades.weeks().stream().mapToDouble(week -> week.weight() * week.pointsInDoubt()).sum();
      case MISSING, UNREADABLE, UNMERGED, UNTESTED, OLD_TOOLCHAIN -> pointsMax - grades.points();
      case UNMATCHED -> grades.points();
      case NOT_GRADED, NOT_AS_ACCEPTED, SET_IN_LMS -> 0;
    };
  }

  /// Why the computed grade may be wrong.
  private List<Hold> doubts(ClassFindings findings) {
    var doubts = new ArrayList<Hold>();
    if (student.isUnlisted()) {
      doubts.add(new Hold(Kind.UNMATCHED, "no name, ID, username or address matches"));
    }
    if (!isSubmitted() && findings.roster().students().stream().anyMatch(Student::isUnlisted)) {
      doubts.add(new Hold(Kind.MISSING, "may be the author of an unmatched submission"));
    }
    if (!isSubmitted() || grades.points() < grades.pointsMax()) {
      doubts.addAll(findings.uncounted().getOrDefault(student, List.of()));
    }
    for (WeekGrade week : grades.weeks()) {
      if (week.weight() > 0 && !week.doubts().isEmpty()) {
        String late = week.daysLate() > 0 ? "only its certain late days" : "no penalty";
        String why = String.join("; ", week.doubts());
        doubts.add(new Hold(Kind.UNDATED, week.week() + " has " + late + ", but " + why));
      }
    }
    return List.copyOf(doubts);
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

  /// What the instructor may want to check, although the grader does not doubt the grade.
  List<String> warnings() {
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
      reasons.addAll(week.late().warnings());
    }
    return List.copyOf(reasons);
  }

  boolean isHeld() {
    return !holds.isEmpty();
  }

  /// Whether the import files have the computed grade.
  boolean isExported() {
    return !isKept() && !isHeld();
  }

  /// Whether no computed grade applies to the student, so that an import changes nothing.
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
    if (isUngraded()) {
      return "grader error";
    }
    if (isHeld()) {
      return "held back: " + holds.getFirst().kind().label;
    }
    if (!isSubmitted()) {
      return isKept() ? "nothing submitted, grade kept" : "nothing submitted";
    }
    return "graded";
  }

  /// The total after late penalties if it is exported, or else the roster's grade or a blank.
  String total() {
    return isExported() ? Grades.number(grades.points()) : existing.text();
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
