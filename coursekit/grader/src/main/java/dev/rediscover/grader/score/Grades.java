package dev.rediscover.grader.score;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// What one submission came to.
///
/// @param submission its name
/// @param weeks its modules, in the order of the course
public record Grades(String submission, List<WeekGrade> weeks) {
  /// The points that it earned, with the modules' weights.
  public double points() {
    return weeks.stream().mapToDouble(week -> week.weight() * week.points()).sum();
  }

  /// The points that it could earn, with the modules' weights.
  public double pointsMax() {
    return weeks.stream().mapToDouble(week -> week.weight() * week.pointsMax()).sum();
  }

  /// Why the submission was not graded. If there is a reason, no report may show its total.
  public Optional<String> failure() {
    return weeks.stream()
        .filter(WeekGrade::isUngraded)
        .map(week -> week.exercises().getFirst().message())
        .findFirst();
  }

  /// All its exercises.
  public List<ExerciseGrade> exercises() {
    return weeks.stream().flatMap(week -> week.exercises().stream()).toList();
  }

  /// Points as people write them: `3`, `2.5`, at most two decimals.
  public static String number(double points) {
    String text = String.format(Locale.ROOT, "%.2f", points);
    return text.replaceFirst("\\.?0+$", "");
  }
}
