package dev.rediscover.lessons.io;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32BE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.NullMarked;

/// Decodes text that an editor may have saved with a byte order mark (BOM). The result has no BOM
/// and only `\n` line endings, and malformed bytes become U+FFFD.
@NullMarked
public final class TextDecoder {
  private TextDecoder() {}

  /// Reads a file as UTF-8, unless its BOM names another encoding.
  public static String read(Path file) {
    return decode(FileBytes.read(file));
  }

  /// Decodes bytes as UTF-8, unless their BOM names another encoding.
  public static String decode(byte[] bytes) {
    return decode(bytes, CodingErrorAction.REPLACE);
  }

  /// Whether [#decode] replaces none of the bytes.
  public static boolean isWellFormed(byte[] bytes) {
    try {
      decode(bytes, CodingErrorAction.REPORT);
      return true;
    } catch (UncheckedIOException malformed) {
      return false;
    }
  }

  private static String decode(byte[] bytes, CodingErrorAction ifMalformed) {
    try (BOMInputStream in =
        BOMInputStream.builder()
            .setByteArray(bytes)
            .setByteOrderMarks(UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE)
            .get()) {
      Charset encoding =
          in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : StandardCharsets.UTF_8;
      CharsetDecoder decoder = encoding.newDecoder().onMalformedInput(ifMalformed);
      String text = decoder.decode(ByteBuffer.wrap(in.readAllBytes())).toString();
      return text.replace("\r\n", "\n").replace('\r', '\n');
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
