package dev.rediscover.resp;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import java.nio.charset.Charset;
import java.util.Arrays;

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
    throw new UnsupportedOperationException("exercise 2.7: enlarge the array");
  }

  /// Exercise 2.7: writes a type byte, a number and `\r\n`, as in `:42`. See [Numbers#write].
  private void head(char type, long number) {
    throw new UnsupportedOperationException("exercise 2.7: write a type byte and a number");
  }

  /// Exercise 2.7: writes a binary-safe bulk string.
  public void bulk(Slice bytes) {
    throw new UnsupportedOperationException("exercise 2.7: write a bulk string");
  }

  /// Exercise 2.7: writes a null, which is `$-1` in RESP2 and `_` in RESP3.
  public void nil() {
    throw new UnsupportedOperationException("exercise 2.7: write a null");
  }

  /// Exercise 2.7: writes a map header, which in RESP2 is that of an array of twice the length.
  public void map(int pairs) {
    throw new UnsupportedOperationException("exercise 2.7: write a map header");
  }

  /// Exercise 2.7: writes a boolean, which is `:1` or `:0` in RESP2 and `#t` or `#f` in RESP3.
  public void bool(boolean yes) {
    throw new UnsupportedOperationException("exercise 2.7: write a boolean");
  }

  /// Exercise 2.7: writes a one-line reply, with a space for each `\r` and `\n` in `text`.
  private void line(char type, String text, Charset charset) {
    throw new UnsupportedOperationException("exercise 2.7: write a one-line reply");
  }

  /// Exercise 2.7: discards everything written since `mark`, whose index in the array is `at`.
  public void rollback(long mark) {
    int at = inArray(mark);
    throw new UnsupportedOperationException("exercise 2.7: discard the bytes from at on");
  }

  /// Exercise 2.7: discards all replies, and the array too if it is longer than `keptBytesMax`.
  public void clear() {
    if (overflowed > 0) {
      inArray(0);
    }
    throw new UnsupportedOperationException("exercise 2.7: empty the buffer");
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
