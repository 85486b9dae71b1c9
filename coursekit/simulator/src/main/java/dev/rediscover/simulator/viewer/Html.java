package dev.rediscover.simulator.viewer;

import dev.rediscover.lessons.io.FileBytes;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.apache.commons.text.StringEscapeUtils;

/// Writes HTML: whatever comes from outside is escaped here.
final class Html {
  private final StringBuilder out = new StringBuilder();

  /// Markup of ours, with numbers in it.
  Html add(String format, Object... numbers) {
    out.append(numbers.length == 0 ? format : String.format(Locale.ROOT, format, numbers));
    return this;
  }

  /// Text of anybody's.
  Html text(String text) {
    out.append(escaped(text));
    return this;
  }

  /// A file of ours, as it is.
  Html resource(String name) {
    byte[] bytes =
        FileBytes.resource(Html.class, "/dev/rediscover/simulator/" + name).orElseThrow();
    out.append(new String(bytes, StandardCharsets.UTF_8));
    return this;
  }

  /// Shows each control character as a dot, because the escaper would drop it.
  static String escaped(String text) {
    return StringEscapeUtils.escapeXml10(text.replaceAll("\\p{Cc}", "·"));
  }

  @Override
  public String toString() {
    return out.toString();
  }
}
