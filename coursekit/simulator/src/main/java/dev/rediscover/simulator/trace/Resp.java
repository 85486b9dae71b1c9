package dev.rediscover.simulator.trace;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/// Reads bytes of Redis' protocol as people say them: `PSYNC ? -1` for `*3␍␊$5␍␊PSYNC␍␊$1␍␊?␍␊$2␍␊-1␍␊`.
/// Bytes that were cut in the middle of a command are none, and are shown as they are.
final class Resp {
  private static final int WORD_MAX = 40;

  /// What names a stream or a node: its beginning is enough to know it again.
  private static final Pattern ID = Pattern.compile("\\b([0-9a-f]{4})[0-9a-f]{36}\\b");

  private final byte[] bytes;
  private int at;

  private Resp(byte[] bytes) {
    this.bytes = bytes;
  }

  /// @return null if the bytes are not whole commands, and not one line
  static String text(byte[] bytes) {
    var resp = new Resp(bytes);
    var all = new StringJoiner(" · ");
    while (resp.at < bytes.length) {
      String next = bytes[resp.at] == '*' ? resp.command() : resp.line();
      if (next == null) {
        return null;
      }
      all.add(next);
    }
    return bytes.length == 0 ? null : ID.matcher(all.toString()).replaceAll("$1…");
  }

  private String command() {
    int count = number('*');
    var words = new StringJoiner(" ");
    for (int i = 0; i < count; i++) {
      int length = number('$');
      if (length < 0 || length > bytes.length - at - 2) {
        return null;
      }
      words.add(word(length));
      at += length + 2;
    }
    return count > 0 ? words.toString() : null;
  }

  private String word(int length) {
    int shown = length > WORD_MAX ? WORD_MAX / 4 : length;
    String word = new String(bytes, at, shown, StandardCharsets.ISO_8859_1);
    return shown == length ? word : String.format(Locale.ROOT, "%s… (%,d bytes)", word, length);
  }

  /// The number behind a mark, or -1 if there is none.
  private int number(char mark) {
    String line = at < bytes.length && bytes[at] == mark ? line() : null;
    return line != null && line.matches(".\\d{1,9}") ? Integer.parseInt(line.substring(1)) : -1;
  }

  /// A line of plain characters, or null.
  private String line() {
    int end = at;
    while (end < bytes.length && bytes[end] >= ' ' && bytes[end] < 127) {
      end++;
    }
    if (end == at || end + 1 >= bytes.length || bytes[end] != '\r' || bytes[end + 1] != '\n') {
      return null;
    }
    String line = new String(bytes, at, end - at, StandardCharsets.ISO_8859_1);
    at = end + 2;
    return line;
  }
}
