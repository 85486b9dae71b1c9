package dev.rediscover.web;

import java.text.ListFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// English for the page's sentences.
@NullMarked
final class Words {
  private static final ListFormat AND =
      ListFormat.getInstance(Locale.US, ListFormat.Type.STANDARD, ListFormat.Style.FULL);

  private Words() {}

  static String count(long count, String noun) {
    return String.format(Locale.US, "%,d %s%s", count, noun, count == 1 ? "" : "s");
  }

  static String is(int count) {
    return count == 1 ? "is" : "are";
  }

  static String and(List<String> parts) {
    return AND.format(parts);
  }
}
