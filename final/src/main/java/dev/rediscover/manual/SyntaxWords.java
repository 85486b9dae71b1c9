package dev.rediscover.manual;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Splits the notation of [ArgumentReader] into words. It uses no regular expression, because the
/// first COMMAND DOCS parses every command before the JIT compiler has compiled a matcher.
///
/// Thread: any.
@NullMarked
final class SyntaxWords {
  private static final String DIGITS = "0123456789";
  private static final String VERSION = DIGITS + ".";
  private static final String TOKEN = "ABCDEFGHIJKLMNOPQRSTUVWXYZ-" + DIGITS;
  private static final String NAME = "abcdefghijklmnopqrstuvwxyz-:/_~" + DIGITS;

  private SyntaxWords() {}

  /// @throws IllegalArgumentException if some text is not a word
  static List<String> split(String text) {
    List<String> words = new ArrayList<>();
    int from = skip(text, 0, " ");
    while (from < text.length()) {
      int to = endOfWord(text, from);
      if (to <= from) {
        throw new IllegalArgumentException("unexpected text: " + text.substring(from));
      }
      words.add(text.substring(from, to));
      from = skip(text, to, " ");
    }
    return words;
  }

  /// Returns at most `from` if no word starts there.
  private static int endOfWord(String text, int from) {
    char first = text.charAt(from);
    return switch (first) {
      case '[', ']', '(', ')', '{', '}', '|' -> from + 1;
      case '.' -> text.startsWith("...", from) ? from + 3 : from;
      case '+' -> text.startsWith("+...", from) ? from + 4 : from;
      case '"' -> text.indexOf('"', from + 1) + 1;
      case '@', '!' -> {
        int end = skip(text, from + 1, VERSION);
        yield end > from + 1 ? end : from;
      }
      default -> {
        if (Character.isUpperCase(first)) {
          yield skip(text, from, TOKEN);
        }
        int end = skip(text, from, NAME);
        yield end > from && text.startsWith("=", end) ? end + 1 : end;
      }
    };
  }

  private static int skip(String text, int from, String characters) {
    int at = from;
    while (at < text.length() && characters.indexOf(text.charAt(at)) >= 0) {
      at++;
    }
    return at;
  }
}
