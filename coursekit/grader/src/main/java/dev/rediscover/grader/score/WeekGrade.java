package dev.rediscover.grader.score;

import dev.rediscover.grader.score.ExerciseGrade.State;
import java.util.List;

/// What one submission came to in one module.
///
/// @param week the module's folder, `week01-cache`
/// @param weight how often its points count in the total
/// @param exercises the grades, in the order of the exercises
/// @param problem why nothing could run; empty if something did
/// @param notes what the person and the instructor should know besides
/// @param late how late it was
public record WeekGrade(
    String week,
    double weight,
    List<ExerciseGrade> exercises,
    String problem,
    List<String> notes,
    Penalties late) {
  /// Whether no exercise could be graded, so that the points mean nothing.
  public boolean isUngraded() {
    return !exercises.isEmpty()
        && exercises.stream().allMatch(one -> one.state() == State.OUR_FAULT);
  }

  /// The points that it earned.
  public double points() {
    return exercises.stream().mapToDouble(this::points).sum();
  }

  /// The points of one exercise after its late penalty.
  public double points(ExerciseGrade exercise) {
    return late.of(exercise).share() * exercise.points();
  }

  /// How many days late its latest part was.
  public double daysLate() {
    return late.byExercise().values().stream().mapToDouble(LatePenalty::days).max().orElse(0);
  }

  /// Why work that earned points may be later than it was graded.
  public List<String> doubts() {
    return exercises.stream()
        .filter(one -> one.points() > 0)
        .map(one -> late.of(one).doubt())
        .filter(doubt -> !doubt.isEmpty())
        .distinct()
        .toList();
  }

  /// The points that it would lose if all its work were as late as its [#doubts] allow.
  public double pointsInDoubt() {
    return exercises.stream()
        .mapToDouble(one -> points(one) - late.of(one).leastShare() * one.points())
        .sum();
  }

  /// The points that it could earn.
  public double pointsMax() {
    return exercises.stream().mapToDouble(ExerciseGrade::pointsMax).sum();
  }
}
