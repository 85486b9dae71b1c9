package dev.rediscover.lessons.progress;

import dev.rediscover.lessons.course.ExerciseId;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Recognizes the stored results of exercises that have been replaced under the same ID. Such a
/// pass keeps its points, but it is never tested again and does not pass the current exercise.
@NullMarked
public final class RetiredPasses {
  /// Begins the fingerprint of a retired result.
  static final String PREFIX = "retired:";

  /// The exercises that were replaced after the last release with legacy fingerprints.
  private static final Pattern REPLACED = Pattern.compile("3\\.[12]|7\\.(\\d|3[123])");

  private static final Map<String, List<String>> SUCCESSORS =
      Map.ofEntries(
          Map.entry("8.5", List.of("8.8")),
          Map.entry("8.6", List.of("8.9")),
          Map.entry("8.8", List.of("8.1", "8.2")),
          Map.entry(AddedSteps.FIRST_STEP, List.of(AddedSteps.EXERCISE)));

  private RetiredPasses() {}

  /// The current exercises into which the learner's code for a retired one carries over.
  public static List<String> successors(String id) {
    return SUCCESSORS.getOrDefault(id, List.of());
  }

  /// Whether a retired pass is that of a whole exercise. Release 1.8.0 also had a step 8.5.1,
  /// which differs from the migrated exercise only in having no points.
  public static boolean wasExercise(String id, int points) {
    return !ExerciseId.isStep(id) || (id.equals(AddedSteps.FIRST_STEP) && points > 0);
  }

  /// A result's line, marked as retired.
  static String retire(String line) {
    return line.replaceFirst(" (?=\\S+$)", " " + PREFIX);
  }

  /// Whether a stored result belongs to an earlier version of its exercise or step.
  public static boolean isRetired(String id, String fingerprint) {
    return fingerprint.startsWith(PREFIX)
        || (LearnerCode.isLegacy(fingerprint)
            && REPLACED.matcher(ExerciseId.exercise(id)).matches());
  }
}
