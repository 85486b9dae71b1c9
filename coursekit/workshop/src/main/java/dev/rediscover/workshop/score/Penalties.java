package dev.rediscover.workshop.score;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// The lateness of one module of a submission.
///
/// @param core applies to every exercise that is not in `optional`
/// @param optional the optional exercises for which another version counts, by their IDs
/// @param doubts why work that earned points may be later than this
/// @param unmerged the branches with graded code that did not count
@NullMarked
public record Penalties(
    LatePenalty core,
    Map<String, LatePenalty> optional,
    List<String> doubts,
    List<String> unmerged) {
  /// For work that has not been dated.
  public static final Penalties NONE = new Penalties(new LatePenalty(Instant.EPOCH, 0, 1, "", ""));

  /// The same penalty for all exercises.
  public Penalties(LatePenalty core) {
    this(core, Map.of(), List.of(), List.of());
  }

  public LatePenalty of(ExerciseGrade exercise) {
    return optional.getOrDefault(exercise.exercise(), core);
  }

  /// The days of the latest part.
  public double days() {
    return optional.values().stream().mapToDouble(LatePenalty::days).reduce(core.days(), Math::max);
  }

  /// One line for each version that is late or was chosen among several.
  public List<String> lines(Function<LatePenalty, String> text) {
    var lines = new ArrayList<String>();
    if (!core.basis().isEmpty()) {
      lines.add(text.apply(core));
    }
    optional.forEach((id, penalty) -> {
      if (!penalty.basis().isEmpty()) {
        lines.add(id + " only: " + text.apply(penalty));
      }
    });
    return lines;
  }
}
