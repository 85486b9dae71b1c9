package dev.rediscover.resp;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Objects;

/// Exercise 2.7: encodes replies, one after the other, into a growing byte array.
///
/// Your code can use these members, and the constants that the lesson lists:
///
/// - `array`, of which the first `size` bytes are in use, and `protocol`, which is 2 or 3
/// - `room(n)`, which ensures space for `n` more bytes
/// - `raw(bytes, from, to)` and `writeCrlfOfReply()`, which make room and append
public final class RespWriter extends RespWriterBase {
  /// Exercise 2.7: replaces `array` with an [Arrays#copyOf] that is at least twice as long and has
  /// room for `more` bytes after the first `size`. Throws `tooLarge()` beyond `BYTES_MAX`.
  private void grow(long more) {
    // exercise 2.7 begin: enlarge the array
    long needed = size + more;
    if (needed > BYTES_MAX) {
      throw tooLarge();
    }
    long larger = Math.max(Math.max(needed, FIRST_BYTES), 2L * array.length);
    array = Arrays.copyOf(array, (int) Math.min(larger, BYTES_MAX));
    // exercise 2.7 end
  }

  /// Exercise 2.7: writes a type byte, a number and `\r\n`, as in `:42`. See [Numbers#write].
  private void head(char type, long number) {
    // exercise 2.7 begin: write a type byte and a number
    room(HEAD_BYTES_MAX);
    array[size++] = (byte) type;
    if (number >= 0 && number < 10) {
      array[size++] = (byte) ('0' + number);
    } else {
      size = Numbers.write(number, array, size);
    }
    writeCrlfOfReply();
    // exercise 2.7 end
  }

  /// Exercise 2.7: writes a binary-safe bulk string.
  public void bulk(Slice bytes) {
    // exercise 2.7 begin: write a bulk string
    int length = bytes.length();
    head('$', length);
    raw(bytes.array(), bytes.offset(), bytes.offset() + length);
    writeCrlfOfReply();
    // exercise 2.7 end
  }

  /// Exercise 2.7: writes a null, which is `$-1` in RESP2 and `_` in RESP3.
  public void nil() {
    // exercise 2.7 begin: write a null
    byte[] nil = protocol == 2 ? NIL_2 : NIL_3;
    raw(nil, 0, nil.length);
    // exercise 2.7 end
  }

  /// Exercise 2.7: writes a map header, which in RESP2 is that of an array of twice the length.
  public void map(int pairs) {
    // exercise 2.7 begin: write a map header
    if (protocol == 2) {
      head('*', 2L * pairs);
    } else {
      head('%', pairs);
    }
    // exercise 2.7 end
  }

  /// Exercise 2.7: writes a boolean, which is `:1` or `:0` in RESP2 and `#t` or `#f` in RESP3.
  public void bool(boolean yes) {
    // exercise 2.7 begin: write a boolean
    if (protocol == 2) {
      head(':', yes ? 1 : 0);
    } else {
      byte[] spelled = yes ? TRUE_3 : FALSE_3;
      raw(spelled, 0, spelled.length);
    }
    // exercise 2.7 end
  }

  /// Exercise 2.7: writes a one-line reply, with a space for each `\r` and `\n` in `text`.
  private void line(char type, String text, Charset charset) {
    // exercise 2.7 begin: write a one-line reply
    int length = text.length();
    room(length + HEAD_BYTES_MAX);
    array[size++] = (byte) type;
    for (int i = 0; i < length; i++) {
      char letter = text.charAt(i);
      if (letter < 0x80) {
        array[size++] = harmless((byte) letter);
      } else {
        byte[] rest = bytes(text.substring(i), charset);
        room(rest.length);
        for (byte b : rest) {
          array[size++] = harmless(b);
        }
        break;
      }
    }
    writeCrlfOfReply();
    // exercise 2.7 end
  }

  // solution 2.7 begin
  private static byte harmless(byte b) {
    return b == '\r' || b == '\n' ? (byte) ' ' : b;
  }

  // solution 2.7 end
  /// Exercise 2.7: discards everything written since `mark`, whose index in the array is `at`.
  public void rollback(long mark) {
    int at = inArray(mark);
    // exercise 2.7 begin: discard the bytes from at on
    Objects.checkIndex(at, size + 1);
    size = at;
    // exercise 2.7 end
  }

  /// Exercise 2.7: discards all replies, and the array too if it is longer than `keptBytesMax`.
  public void clear() {
    if (overflowed > 0) {
      inArray(0);
    }
    // exercise 2.7 begin: empty the buffer
    size = 0;
    if (array.length > keptBytesMax) {
      array = NO_BYTES;
    }
    // exercise 2.7 end
  }

  // The rest is given. The overrides let the other reply types call your private methods.

  private static RespError tooLarge() {
    return new RespError("ERR the reply is larger than 2 GiB");
  }

  @Override
  void growArrayForWrite(long more) {
    grow(more);
  }

  @Override
  void writeHeadOfReply(char type, long number) {
    head(type, number);
  }

  @Override
  void writeLineOfReply(char type, String text, Charset charset) {
    line(type, text, charset);
  }

  /// An empty RESP2 writer whose array grows as large as the replies are.
  public RespWriter() {
    super(KEPT_BYTES_MAX, null);
  }

  /// An empty RESP2 writer that passes full buffers to `overflow`.
  public RespWriter(int keptBytesMax, Overflow overflow) {
    super(keptBytesMax, overflow);
  }
}
