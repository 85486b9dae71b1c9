package dev.rediscover.grader.score;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// The lateness of one module of a submission.
///
/// @param byExercise the penalty of the version that counts, by the exercise's ID
/// @param warnings the changed declarations that fail tests in some version
@NullMarked
public record Penalties(Map<String, LatePenalty> byExercise, List<String> warnings) {
  /// For work that has not been dated.
  public static final Penalties NONE = new Penalties(Map.of(), List.of());

  public LatePenalty of(ExerciseGrade exercise) {
    return byExercise.getOrDefault(exercise.exercise(), LatePenalty.NONE);
  }

  /// One line for each version that is late or was chosen among several.
  public List<String> lines(Function<LatePenalty, String> text) {
    var groups = new LinkedHashMap<String, List<String>>();
    byExercise.forEach((id, penalty) -> {
      String line = penalty.basis().isEmpty() ? "" : text.apply(penalty);
      groups.computeIfAbsent(line, _ -> new ArrayList<>()).add(id);
    });
    return groups.keySet().stream()
        .filter(line -> !line.isEmpty())
        .map(line -> groups.size() == 1 ? line : String.join(", ", groups.get(line)) + ": " + line)
        .toList();
  }
}
