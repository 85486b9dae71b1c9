package dev.rediscover.lessons;

import dev.rediscover.lessons.CheckFailed.Kind;
import java.lang.ref.SoftReference;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The data structure that the screen draws if the current test fails, crashes or times out.
///
/// Thread: any.
@NullMarked
public final class FailureDrawing {
  /// Soft, so that a structure that has filled the heap can be collected.
  private static volatile @Nullable SoftReference<Supplier<String>> current;

  private FailureDrawing() {}

  /// Replaces the test's drawing. It runs after the test and without a time limit, so it must not
  /// call the learner's code, which may include `toString`.
  public static void show(Supplier<String> drawing) {
    current = new SoftReference<>(drawing);
  }

  /// Draws nothing, because the following checks concern something else.
  public static void clear() {
    current = null;
  }

  static Optional<CheckFailed.Row> row() {
    return Optional.ofNullable(current)
        .map(SoftReference::get)
        .map(drawing -> new CheckFailed.Row(Kind.STATE, text(drawing)));
  }

  private static String text(Supplier<String> drawing) {
    try {
      return drawing.get();
    } catch (RuntimeException | LinkageError | OutOfMemoryError e) {
      // A test that timed out may still be changing the structure.
      return "cannot be drawn: " + e.getClass().getSimpleName();
    }
  }
}
