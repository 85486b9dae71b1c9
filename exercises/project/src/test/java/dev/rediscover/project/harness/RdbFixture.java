package dev.rediscover.project.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.net.ProtocolException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/// Builds and reads RDB files of strings. It writes only what the page of stage p3.5 describes, but
/// also reads compressed strings, as a real replica does.
public final class RdbFixture {
  private final StringBuilder out = new StringBuilder("REDIS0009");

  public RdbFixture() {
    out.append("\372").append(string("redis-ver")).append(string("7.0.15"));
    out.append("\372").append(string("redis-bits")).append("\300\100");
    // The table sizes are only hints. These are 300 and 1, as lengths of 14 and 6 bits.
    out.append("\376\0\373\101\54\1");
  }

  public RdbFixture put(String key, String value) {
    out.append('\0').append(string(key)).append(string(value));
    return this;
  }

  /// Stores a number in the shortest integer encoding.
  public RdbFixture putInteger(String key, int value) {
    int width = value == (byte) value ? 1 : value == (short) value ? 2 : 4;
    out.append('\0').append(string(key)).append((char) (0xC0 + width / 2));
    out.append(littleEndian(value, width));
    return this;
  }

  /// Gives the next key a deadline.
  public RdbFixture expireAt(long unixMillis) {
    out.append('\374').append(littleEndian(unixMillis, 8));
    return this;
  }

  /// The file, with a checksum of zero, which means that none was computed.
  public String build() {
    return out + "\377" + littleEndian(0, 8);
  }

  private static String string(String text) {
    int length = text.length();
    if (length < 64) {
      return (char) length + text;
    } else if (length < 16384) {
      return "" + (char) (0x40 | (length >> 8)) + (char) (length & 0xFF) + text;
    }
    return "\200" + new StringBuilder(littleEndian(length, 4)).reverse() + text;
  }

  private static String littleEndian(long value, int width) {
    var bytes = new StringBuilder();
    for (int i = 0; i < width; i++) {
      bytes.append((char) ((value >> (8 * i)) & 0xFF));
    }
    return bytes.toString();
  }

  /// The keys and values in a file.
  static Map<String, String> parse(String file) throws ProtocolException {
    if (!file.matches("(?s)REDIS\\d{4}.*")) {
      throw new ProtocolException("it does not start with REDIS and four digits");
    }
    ByteBuffer in = ByteBuffer.wrap(file.getBytes(ISO_8859_1)).position(9);
    var values = new HashMap<String, String>();
    try {
      for (int type = in.get() & 0xFF; type != 0xFF; type = in.get() & 0xFF) {
        switch (type) {
          case 0x00 -> values.put(readString(in), readString(in));
          case 0xFA -> {
            readString(in);
            readString(in);
          }
          case 0xFB -> {
            readLength(in, in.get() & 0xFF);
            readLength(in, in.get() & 0xFF);
          }
          case 0xFC -> in.getLong();
          case 0xFE -> readLength(in, in.get() & 0xFF);
          default ->
              throw new ProtocolException(
                  "unknown type " + type + " at byte " + (in.position() - 1));
        }
      }
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      throw new ProtocolException("it ends before the FF marker");
    }
    if (in.remaining() != 8) {
      throw new ProtocolException(in.remaining() + " bytes follow the FF marker instead of 8");
    }
    return values;
  }

  private static String readString(ByteBuffer in) throws ProtocolException {
    int first = in.get() & 0xFF;
    return switch (first) {
      case 0xC0 -> Integer.toString(in.get());
      case 0xC1 -> Integer.toString(Short.reverseBytes(in.getShort()));
      case 0xC2 -> Integer.toString(Integer.reverseBytes(in.getInt()));
      case 0xC3 -> readCompressed(in);
      default -> {
        int length = readLength(in, first);
        var text = new String(in.array(), in.arrayOffset() + in.position(), length, ISO_8859_1);
        in.position(in.position() + length);
        yield text;
      }
    };
  }

  /// LZF data consists of literal runs and of copies from the text so far.
  private static String readCompressed(ByteBuffer in) throws ProtocolException {
    int compressedLength = readLength(in, in.get() & 0xFF);
    int length = readLength(in, in.get() & 0xFF);
    int end = in.position() + compressedLength;
    var text = new StringBuilder();
    while (in.position() < end) {
      int control = in.get() & 0xFF;
      boolean isLiteral = control < 32;
      int count = isLiteral ? control + 1 : (control >> 5) + 2;
      count += control >= 0xE0 ? in.get() & 0xFF : 0;
      int distance = isLiteral ? 0 : ((control & 0x1F) << 8) + (in.get() & 0xFF) + 1;
      for (int i = 0; i < count; i++) {
        text.append(isLiteral ? (char) (in.get() & 0xFF) : text.charAt(text.length() - distance));
      }
    }
    if (text.length() != length) {
      throw new ProtocolException("the compressed string before byte " + end + " is damaged");
    }
    return text.toString();
  }

  private static int readLength(ByteBuffer in, int first) throws ProtocolException {
    if (first > 0x80) {
      throw new ProtocolException("unknown length encoding at byte " + (in.position() - 1));
    } else if (first == 0x80) {
      return in.getInt();
    }
    return first < 0x40 ? first : ((first & 0x3F) << 8) | (in.get() & 0xFF);
  }
}
