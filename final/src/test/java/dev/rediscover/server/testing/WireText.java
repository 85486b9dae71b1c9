package dev.rediscover.server.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/// Encodes text for `Wire`, which sends one byte for each character.
public final class WireText {
  private WireText() {}

  /// Returns one character for each byte of the UTF-8 encoding.
  public static String of(String text) {
    return new String(text.getBytes(UTF_8), ISO_8859_1);
  }

  public static String bulk(String text) {
    return "$" + text.length() + "\r\n" + text + "\r\n";
  }

  /// An array of bulk strings, such as a request.
  public static String array(String... words) {
    var array = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      array.append(bulk(word));
    }
    return array.toString();
  }
}
