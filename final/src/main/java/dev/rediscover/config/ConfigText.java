package dev.rediscover.config;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32BE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.NullMarked;

/// Removes the byte order mark (BOM) that Windows editors and PowerShell put at the start of
/// configuration and ACL files.
///
/// Thread: any.
@NullMarked
public final class ConfigText {
  private ConfigText() {}

  /// Returns the content without its BOM. UTF-16 and UTF-32 are converted to UTF-8; any other
  /// bytes are returned unchanged, because a value such as a password need not be valid UTF-8.
  public static byte[] withoutBom(byte[] bytes) {
    try (BOMInputStream in =
        BOMInputStream.builder()
            .setByteArray(bytes)
            .setByteOrderMarks(UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE)
            .get()) {
      byte[] rest = in.readAllBytes();
      return in.hasBOM() && !in.hasBOM(UTF_8)
          ? new String(rest, Charset.forName(in.getBOMCharsetName()))
              .getBytes(StandardCharsets.UTF_8)
          : rest;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Splits the content at LF, CRLF or CR. Each character of the result stands for one byte, so
  /// text in any encoding can be written back unchanged.
  static List<String> lines(byte[] bytes) {
    return new String(withoutBom(bytes), StandardCharsets.ISO_8859_1).lines().toList();
  }
}
