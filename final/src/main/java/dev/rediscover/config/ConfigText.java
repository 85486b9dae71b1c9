package dev.rediscover.config;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Removes the byte order mark (BOM) that Windows editors and PowerShell put at the start of
/// configuration and ACL files.
///
/// Thread: any.
@NullMarked
public final class ConfigText {
  private static final String BOM = "\uFEFF";

  /// UTF-32LE precedes UTF-16LE because its BOM starts with the same two bytes.
  private static final List<Charset> ENCODINGS =
      List.of(
          StandardCharsets.UTF_8,
          StandardCharsets.UTF_32LE,
          StandardCharsets.UTF_32BE,
          StandardCharsets.UTF_16LE,
          StandardCharsets.UTF_16BE);

  private ConfigText() {}

  /// Returns the content without its BOM. UTF-16 and UTF-32 are converted to UTF-8; any other
  /// bytes are returned unchanged.
  public static byte[] withoutBom(byte[] bytes) {
    for (Charset encoding : ENCODINGS) {
      byte[] bom = BOM.getBytes(encoding);
      if (bytes.length >= bom.length && Arrays.equals(bytes, 0, bom.length, bom, 0, bom.length)) {
        byte[] rest = Arrays.copyOfRange(bytes, bom.length, bytes.length);
        return encoding.equals(StandardCharsets.UTF_8)
            ? rest
            : new String(rest, encoding).getBytes(StandardCharsets.UTF_8);
      }
    }
    return bytes;
  }

  /// Splits the content at LF, CRLF or CR. Each character of the result stands for one byte, so
  /// text in any encoding can be written back unchanged.
  static List<String> lines(byte[] bytes) {
    return new String(withoutBom(bytes), StandardCharsets.ISO_8859_1).lines().toList();
  }
}
