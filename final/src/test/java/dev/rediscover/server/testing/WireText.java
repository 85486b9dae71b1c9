package dev.rediscover.server.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/// Encodes text that may not be ASCII, such as a path, for `Wire`.
public final class WireText {
  private WireText() {}

  /// Returns one character for each byte of the UTF-8 encoding.
  public static String of(String text) {
    return new String(text.getBytes(UTF_8), ISO_8859_1);
  }
}
