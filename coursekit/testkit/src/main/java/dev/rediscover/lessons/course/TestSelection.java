package dev.rediscover.lessons.course;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The exercises that `-Dweek=4` and `-Dexercise=4.2` select. Each takes a comma-separated list.
///
/// @param weeks the selected week numbers
/// @param exercises the selected exercise IDs, step IDs and drill names
@NullMarked
public record TestSelection(List<Integer> weeks, List<String> exercises) {
  /// No selection: every test runs.
  public static final TestSelection ALL = new TestSelection(List.of(), List.of());

  /// The selection in this JVM's system properties, which Maven copies from its command line.
  public static TestSelection current() {
    return parse(System.getProperty("week", ""), System.getProperty("exercise", ""));
  }

  /// Parses both options. A non-numeric week selects nothing, because the workshop uses the same
  /// option for module names such as `week01`.
  public static TestSelection parse(String weeks, String exercises) {
    return new TestSelection(
        values(weeks).stream()
            .filter(week -> week.matches("\\d{1,4}"))
            .map(Integer::valueOf)
            .toList(),
        values(exercises));
  }

  /// The elements of a comma-separated option value.
  public static List<String> values(String option) {
    return Stream.of(option.split(",")).map(String::strip).filter(v -> !v.isEmpty()).toList();
  }

  /// Whether the run is unrestricted.
  public boolean isAll() {
    return weeks.isEmpty() && exercises.isEmpty();
  }

  /// Whether the tests of an exercise or step run. Tests of given code have an empty ID.
  public boolean includes(String id) {
    int week = ProjectTrack.isStage(id) ? ProjectTrack.week(id) : ExerciseId.week(id);
    return isAll()
        || exercises.contains(id)
        || exercises.contains(ExerciseId.exercise(id))
        || weeks.contains(week)
        || exercises.stream().anyMatch(selected -> isLaterLevel(selected, id));
  }

  /// A level reshapes the code of the earlier ones, so their tests run with it.
  private static boolean isLaterLevel(String selected, String id) {
    return ExerciseId.isLevel(id)
        && ExerciseId.exercise(selected).equals(ExerciseId.exercise(id))
        && ExerciseId.step(selected) > ExerciseId.step(id);
  }
}
