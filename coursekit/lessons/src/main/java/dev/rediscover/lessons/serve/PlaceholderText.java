package dev.rediscover.lessons.serve;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Recognizes the message of a starter's placeholder among the constants of compiled code.
@NullMarked
final class PlaceholderText {
  private static final Pattern MESSAGE = Pattern.compile("exercise (\\d+\\.\\d+): .*");

  private PlaceholderText() {}

  /// The exercise that a constant names, if it is such a message.
  static Optional<String> exercise(String constant) {
    return Optional.of(MESSAGE.matcher(constant)).filter(Matcher::matches).map(id -> id.group(1));
  }
}
