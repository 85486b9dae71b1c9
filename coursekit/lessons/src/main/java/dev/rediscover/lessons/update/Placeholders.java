package dev.rediscover.lessons.update;

import java.util.List;
import java.util.regex.Pattern;

/// Finds the placeholders of unfinished exercises in a source file. It repeats
/// `Starter.placeholders`, because the updater runs without the test kit.
public final class Placeholders {
  private static final Pattern COMMENT_OR_PLACEHOLDER =
      Pattern.compile(
          "//.*|/\\*(?s:.*?)(?:\\*/|\\z)"
              + "|UnsupportedOperationException\\(\\s*\"exercise (\\d+\\.\\d+):");

  private Placeholders() {}

  /// The exercise ID of each placeholder that is not commented out.
  public static List<String> in(String source) {
    return COMMENT_OR_PLACEHOLDER
        .matcher(source)
        .results()
        .filter(match -> match.group(1) != null)
        .map(match -> match.group(1))
        .toList();
  }
}
