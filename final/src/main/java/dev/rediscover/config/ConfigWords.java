package dev.rediscover.config;

import dev.rediscover.bytes.Slice;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Quotes words, such as paths, for a configuration file. [RedisConfReader#words] is the inverse.
@NullMarked
public final class ConfigWords {
  private static final Pattern NEEDS_QUOTES = Pattern.compile("[^!-~]|[\"'\\\\]");

  private ConfigWords() {}

  /// One word of `redis.conf`, in quotes if it needs them.
  public static String word(String text) {
    return text.isEmpty() || NEEDS_QUOTES.matcher(text).find() ? inQuotes(text) : text;
  }

  /// A directive's arguments.
  static String join(List<String> words) {
    return words.stream().map(ConfigWords::word).collect(Collectors.joining(" "));
  }

  static String inQuotes(String text) {
    Slice bytes = Slice.of(text);
    return escaped(IntStream.range(0, bytes.length()).map(i -> bytes.at(i) & 0xff), "\\x%02x");
  }

  /// Puts characters in double quotes, and writes the unprintable ones in this format.
  static String escaped(IntStream characters, String format) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int next : characters.toArray()) {
      if (next == '"' || next == '\\') {
        quoted.append('\\').append((char) next);
      } else if (next >= ' ' && next <= '~') {
        quoted.append((char) next);
      } else {
        quoted.append(String.format(Locale.ROOT, format, next));
      }
    }
    return quoted.append('"').toString();
  }
}
