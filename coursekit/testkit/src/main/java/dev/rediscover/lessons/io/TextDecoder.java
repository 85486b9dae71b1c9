package dev.rediscover.lessons.io;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Decodes text as editors and spreadsheets save it: UTF-8 and UTF-16 with or without a byte order
/// mark (BOM), UTF-32 with one, and Windows-1252. The result has no BOM and only `\n` line endings.
@NullMarked
public final class TextDecoder {
  private static final String BOM = "\uFEFF";
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  private TextDecoder() {}

  /// Reads a file that the instructor named.
  ///
  /// @throws IllegalArgumentException if the file cannot be read
  public static String read(Path file) {
    return decode(bytes(file));
  }

  /// Whether a file is not Unicode, and has one of the six letters in which the Turkish
  /// Windows-1254 differs from Windows-1252. Only the instructor knows which is meant.
  public static boolean mayBeTurkish(Path file) {
    byte[] bytes = bytes(file);
    return detect(bytes).equals(UTF_8)
        && new String(bytes, UTF_8).contains("\uFFFD")
        && decode(bytes).chars().anyMatch(letter -> "ÐÝÞðýþ".indexOf(letter) >= 0);
  }

  private static byte[] bytes(Path file) {
    if (!Files.isRegularFile(file)) {
      throw new IllegalArgumentException("there is no such file");
    }
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new IllegalArgumentException("the file cannot be read: " + e, e);
    }
  }

  /// Decodes the contents of a file.
  public static String decode(byte[] bytes) {
    Charset charset = detect(bytes);
    String text = charset.equals(UTF_8) ? utf8OrWindows(bytes) : new String(bytes, charset);
    return text.replaceFirst("^" + BOM + "+", "").replace("\r\n", "\n").replace('\r', '\n');
  }

  private static Charset detect(byte[] bytes) {
    // The BOM of UTF-32LE starts with that of UTF-16LE, so the order matters.
    for (Charset charset : List.of(UTF_32LE, UTF_32BE, UTF_16LE, UTF_16BE)) {
      byte[] bom = BOM.getBytes(charset);
      if (bytes.length >= bom.length && Arrays.equals(bytes, 0, bom.length, bom, 0, bom.length)) {
        return charset;
      }
    }
    // In UTF-16, one byte of every ASCII character is zero.
    int[] zeros = new int[2];
    for (int i = 0; i < bytes.length; i++) {
      zeros[i % 2] += bytes[i] == 0 ? 1 : 0;
    }
    if (Math.abs(zeros[0] - zeros[1]) <= bytes.length / 16) {
      return UTF_8;
    }
    return zeros[0] > zeros[1] ? UTF_16BE : UTF_16LE;
  }

  /// Falls back byte by byte, because a file that passed through two editors can mix both.
  private static String utf8OrWindows(byte[] bytes) {
    CharsetDecoder decoder = UTF_8.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length);
    while (decoder.decode(in, out, true).isError()) {
      out.put(new String(new byte[] {in.get()}, WINDOWS));
    }
    return out.flip().toString();
  }
}
