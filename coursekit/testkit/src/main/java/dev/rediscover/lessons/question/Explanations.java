package dev.rediscover.lessons.question;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/// The explanations of correct predictions, which the board prints only once the test passes.
///
/// Thread: any.
@NullMarked
public final class Explanations {
  private static final Map<String, String> BY_EXERCISE = new ConcurrentHashMap<>();

  private Explanations() {}

  /// Records the explanation of an exercise whose answer was correct.
  public static void add(String exercise, String explanation) {
    if (!explanation.isEmpty()) {
      BY_EXERCISE.put(exercise, explanation);
    }
  }

  /// The explanation that was recorded for an exercise, if any.
  public static Optional<String> of(String exercise) {
    return Optional.ofNullable(BY_EXERCISE.get(exercise));
  }

  public static void clear() {
    BY_EXERCISE.clear();
  }
}
