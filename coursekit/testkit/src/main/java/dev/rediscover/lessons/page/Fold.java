package dev.rediscover.lessons.page;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// A folded block, such as a hint or an interview answer.
@NullMarked
public record Fold(String summary, String body) {
  private static final String START = "(?s)<details><summary>";
  private static final String REST = "(.*?)</summary>(.*?)</details>\n*";
  private static final Pattern ANY = Pattern.compile(START + REST);

  /// Matches a hint and the blank lines after it, for tools that rewrite a page.
  public static final Pattern HINT = Pattern.compile(START + "(?=Hint)" + REST);

  /// The folded blocks of a text, in order.
  public static List<Fold> in(String text) {
    return matching(ANY, text);
  }

  static List<Fold> matching(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(m -> new Fold(m.group(1), m.group(2))).toList();
  }
}
