package dev.rediscover.tools.mock;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// Formats the times and paragraphs of a mock interview.
@NullMarked
final class MockText {
  private static final int WIDTH = 90;

  private MockText() {}

  /// A point in a schedule, in hours and minutes.
  static String time(int minutes) {
    return String.format(Locale.ROOT, "%d:%02d", minutes / 60, minutes % 60);
  }

  static String took(long seconds, int targetMinutes) {
    return String.format(
        Locale.ROOT,
        "You took %d:%02d; the target is %d minutes.",
        seconds / 60,
        seconds % 60,
        targetMinutes);
  }

  /// Wraps each line of a text, with `lead` before the first and a hanging indent.
  static List<String> wrapped(String lead, String text) {
    var lines = new ArrayList<String>();
    for (String line : text.split("\n", -1)) {
      lines.addAll(wrappedLine(lines.isEmpty() ? lead : " ".repeat(lead.length()), line));
    }
    return lines;
  }

  private static List<String> wrappedLine(String lead, String text) {
    var lines = new ArrayList<String>();
    var line = new StringBuilder(lead);
    for (String word : text.split(" ")) {
      if (line.length() + word.length() > WIDTH) {
        lines.add(line.toString().stripTrailing());
        line = new StringBuilder(" ".repeat(lead.length()));
      }
      line.append(word).append(' ');
    }
    lines.add(line.toString().stripTrailing());
    return lines;
  }
}
