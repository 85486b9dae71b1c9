package dev.rediscover.lessons.progress;

import dev.rediscover.lessons.course.ExerciseId;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Keeps the stored lines about an exercise apart from those about an earlier one with its ID.
///
/// A fingerprint cannot tell them apart, so each new line about such an ID ends with a mark. The
/// old lines need no migration, and it does not matter how the clone was updated.
@NullMarked
final class ReusedIds {
  /// The start of a line about one of these exercises or their steps.
  private static final Pattern REUSED = Pattern.compile("8\\.[1-9](?!\\d)");

  private static final String MARK = ":v2";

  private ReusedIds() {}

  /// The form in which a line is stored.
  static String encode(String line) {
    return isReused(line) && !line.contains(RetiredPasses.PREFIX) ? line + MARK : line;
  }

  /// What a stored line means for the current exercises, if anything.
  static Stream<String> decode(StateFile file, String line) {
    if (!isReused(line) || line.contains(RetiredPasses.PREFIX)) {
      return Stream.of(line);
    }
    if (line.endsWith(MARK)) {
      return Stream.of(line.substring(0, line.length() - MARK.length()));
    }
    return switch (file) {
      case RESULTS -> Stream.of(line.replaceFirst(" (?=\\S+$)", " " + RetiredPasses.PREFIX));
      // From the warm-up, the path leads to the week's first open exercise.
      case POSITION -> Stream.of(ExerciseId.week(line) + ".0");
      case HINTS, COMPARED -> Stream.empty();
    };
  }

  private static boolean isReused(String line) {
    return REUSED.matcher(line).lookingAt();
  }
}
