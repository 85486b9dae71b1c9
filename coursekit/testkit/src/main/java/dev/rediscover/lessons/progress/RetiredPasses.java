package dev.rediscover.lessons.progress;

import dev.rediscover.lessons.course.ExerciseId;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Recognizes the stored results of exercises that have been replaced under the same ID. Such a
/// pass keeps its points, but it is never tested again and does not pass the current exercise.
@NullMarked
public final class RetiredPasses {
  /// The exercises that were replaced after the last release with legacy fingerprints.
  private static final Pattern REPLACED = Pattern.compile("3\\.[12]|7\\.(\\d|3[123])");

  private RetiredPasses() {}

  /// Whether a stored result belongs to an earlier version of its exercise or step.
  public static boolean isRetired(String id, String fingerprint) {
    return fingerprint.startsWith("retired:")
        || (LearnerCode.isLegacy(fingerprint)
            && REPLACED.matcher(ExerciseId.exercise(id)).matches());
  }
}
