package dev.rediscover.resp;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The given part of [RespWriter]: the other reply types, and access to the buffer.
///
/// A client speaks protocol 2 until it says `HELLO 3`. Callers say what they mean, `map` or
/// `bool`, and the writer spells it for the protocol in force:
///
/// | | protocol 2 | protocol 3 |
/// |---|---|---|
/// | nothing | `$-1` or `*-1` | `_` |
/// | map of 2 pairs | `*4` | `%2` |
/// | set, push | `*2` | `~2`, `>2` |
/// | true | `:1` | `#t` |
/// | 1.5 | `$3 1.5` | `,1.5` |
/// | big number | `$3 123` | `(123` |
/// | verbatim text | `$2 hi` | `=6 txt:hi` |
///
/// An array, map, set or push is a head with a count; the elements are the replies that follow, so
/// nesting costs nothing.
///
/// A server can pass full buffers to an [Overflow], so that the array stays small even for replies
/// of hundreds of megabytes.
///
/// Thread: any one at a time.
/// Invariant: `0 <= size <= array.length`; between commands the bytes are whole replies.
@NullMarked
public abstract class RespWriterBase {
  /// A buffer larger than this is given back by [#clear()], unless the maker says otherwise.
  public static final int KEPT_BYTES_MAX = 64 << 10;

  static final int FIRST_BYTES = 256;
  static final int BYTES_MAX = Integer.MAX_VALUE - 8;

  /// Room for any head: a type, the longest number, CRLF.
  static final int HEAD_BYTES_MAX = 1 + Numbers.MAX_DIGITS + 2;

  static final byte[] NO_BYTES = new byte[0];
  static final byte[] OK = ascii("+OK\r\n");
  static final byte[] NIL_2 = ascii("$-1\r\n");
  static final byte[] NIL_ARRAY_2 = ascii("*-1\r\n");
  static final byte[] NIL_3 = ascii("_\r\n");
  static final byte[] TRUE_3 = ascii("#t\r\n");
  static final byte[] FALSE_3 = ascii("#f\r\n");

  int protocol = 2;

  /// The largest array that is kept for reuse. With an overflow, the array is emptied at half this.
  final int keptBytesMax;

  /// The buffer, of which the first `size` bytes are in use.
  byte[] array = NO_BYTES;

  int size;

  /// How many bytes are in the overflow. They precede those in the array.
  long overflowed;

  private final @Nullable Overflow overflow;

  /// An empty writer of protocol 2 whose array stays small if it has an overflow.
  ///
  /// @param keptBytesMax the largest buffer that [#clear()] keeps; at half of it the array
  ///     overflows
  /// @param overflow where the replies go that have no room in the array
  RespWriterBase(int keptBytesMax, @Nullable Overflow overflow) {
    this.keptBytesMax = keptBytesMax;
    this.overflow = overflow;
  }

  /// Enlarges the array so that `more` bytes fit after the first `size`.
  abstract void growArrayForWrite(long more);

  /// Writes a type byte, a decimal number and `\r\n`.
  abstract void writeHeadOfReply(char type, long number);

  /// Writes a type byte, the text with spaces in place of line breaks, and `\r\n`.
  abstract void writeLineOfReply(char type, String text, Charset charset);

  /// Discards all replies.
  public abstract void clear();

  /// The protocol in force: 2 or 3.
  public int protocol() {
    return protocol;
  }

  /// Speaks `version` from the next reply on.
  ///
  /// @throws IllegalArgumentException if it is neither 2 nor 3
  public void protocol(int version) {
    if (version != 2 && version != 3) {
      throw new IllegalArgumentException("no such protocol: " + version);
    }
    protocol = version;
  }

  /// `+OK`.
  public void ok() {
    raw(OK, 0, OK.length);
  }

  /// A short text that is no data: `+PONG`. As in [#error(String)] it can't hold a line break.
  public void simple(String text) {
    line('+', text);
  }

  /// An error: a code in capitals, a blank, the text, without the `-` before it.
  public void error(String line) {
    line('-', line);
  }

  /// The client's mistake.
  public void error(RespError mistake) {
    line('-', Objects.requireNonNull(mistake.getMessage()));
  }

  /// What to say before the connection is closed; nothing for a silent one.
  public void error(ProtocolException malformed) {
    if (!malformed.isSilent()) {
      // It may quote a byte of the client's, which need not be UTF-8.
      writeLineOfReply(
          '-', Objects.requireNonNull(malformed.getMessage()), StandardCharsets.ISO_8859_1);
    }
  }

  /// A whole number: `:42`.
  public void integer(long number) {
    writeHeadOfReply(':', number);
  }

  /// Writes a binary-safe bulk string.
  public abstract void bulk(Slice bytes);

  /// As [#bulk(Slice)].
  public void bulk(byte[] bytes) {
    writeHeadOfReply('$', bytes.length);
    raw(bytes, 0, bytes.length);
    writeCrlfOfReply();
  }

  /// A text, as UTF-8.
  public void bulk(String text) {
    bulk(Slice.of(text));
  }

  /// No array where one could have been.
  public void nilArray() {
    byte[] nil = protocol == 2 ? NIL_ARRAY_2 : NIL_3;
    raw(nil, 0, nil.length);
  }

  /// The head of an array; `count` replies follow.
  public void array(int count) {
    writeHeadOfReply('*', count);
  }

  /// The head of a set; `count` replies follow.
  public void set(int count) {
    writeHeadOfReply(protocol == 2 ? '*' : '~', count);
  }

  /// The head of an out-of-band message; `count` replies follow.
  public void push(int count) {
    writeHeadOfReply(protocol == 2 ? '*' : '>', count);
  }

  /// The head of notes on the reply that follows them; `pairs` times a key and a value come
  /// between.
  ///
  /// @throws IllegalStateException in protocol 2, which has none: leave them out there
  public void attribute(int pairs) {
    if (protocol == 2) {
      throw new IllegalStateException("protocol 2 has no attributes");
    }
    writeHeadOfReply('|', pairs);
  }

  /// A real number with 17 digits where it needs them: 3.1 is `3.1000000000000001`. Also `inf`,
  /// `-inf`, `nan`.
  public void real(double number) {
    scalar(',', DoubleText.of(number));
  }

  /// A whole number of any size, in decimal digits.
  public void bigNumber(String digits) {
    scalar('(', digits);
  }

  /// A text for people, to be shown as it is.
  ///
  /// @param format three letters: `txt` or `mkd`
  public void verbatim(String format, Slice text) {
    if (protocol == 2) {
      bulk(text);
      return;
    }
    writeHeadOfReply('=', format.length() + 1L + text.length());
    byte[] prefix = ascii(format + ":");
    raw(prefix, 0, prefix.length);
    raw(text.array(), text.offset(), text.offset() + text.length());
    writeCrlfOfReply();
  }

  /// How many bytes are waiting in [#array()]; without an overflow, all.
  public int size() {
    return size;
  }

  /// The buffer: the first [#size()] bytes of it are the replies, or those behind the overflow. It
  /// holds until the next write.
  public byte[] array() {
    return array;
  }

  /// A copy of the replies, if there is no overflow.
  public byte[] bytes() {
    return Arrays.copyOf(array, size);
  }

  /// Sends the replies, if there is no overflow, and forgets them.
  public void drainTo(OutputStream out) throws IOException {
    out.write(array, 0, size);
    clear();
  }

  // These helpers take a CharSequence, so that a solution may declare a private method of the same
  // name that takes a String.

  final void scalar(char type, CharSequence text) {
    if (protocol == 2) {
      bulk(text.toString());
    } else {
      line(type, text);
    }
  }

  final void line(char type, CharSequence text) {
    writeLineOfReply(type, text.toString(), StandardCharsets.UTF_8);
  }

  /// A text may hold bytes of a client's that are no UTF-8: see [Slice#toString()].
  static byte[] bytes(CharSequence characters, Charset charset) {
    String text = characters.toString();
    return charset.equals(StandardCharsets.UTF_8) ? Slice.of(text).array() : text.getBytes(charset);
  }

  final void writeCrlfOfReply() {
    room(2);
    array[size++] = '\r';
    array[size++] = '\n';
  }

  static byte[] ascii(CharSequence text) {
    return text.toString().getBytes(StandardCharsets.US_ASCII);
  }

  /// Appends bytes that are already encoded.
  public final void raw(byte[] bytes, int from, int to) {
    int length = to - from;
    if (length > array.length - size && goesToOverflow(bytes, from, to)) {
      return;
    }
    System.arraycopy(bytes, from, array, size, length);
    size += length;
  }

  /// Returns the number of pending bytes, which is a position for [RespWriter#rollback(long)].
  public final long mark() {
    return overflowed + size;
  }

  /// Converts a mark to an array index. If the mark is in the overflow, truncates that to the mark.
  final int inArray(long mark) {
    if (mark < overflowed) {
      long kept = Objects.checkIndex(mark, overflowed);
      Objects.requireNonNull(overflow).truncate(kept);
      overflowed = mark;
      size = 0;
    }
    return Math.toIntExact(mark - overflowed);
  }

  /// Ensures that `more` bytes fit after the first `size`. May change both `array` and `size`.
  ///
  /// @throws RespError if no array can hold them
  final void room(long more) {
    if (more > array.length - size) {
      makeRoom(more);
    }
  }

  final void makeRoom(long more) {
    if (isAboveHalf(size + more)) {
      empty();
    }
    if (more > array.length - size) {
      growArrayForWrite(more);
    }
  }

  /// Makes room for the bytes, or passes them straight to the overflow if they are too many.
  ///
  /// @return whether they were passed on
  private boolean goesToOverflow(byte[] bytes, int from, int to) {
    int length = to - from;
    boolean isLong = isAboveHalf(length);
    if (isLong) {
      empty();
      Objects.requireNonNull(overflow).take(bytes, from, to);
      overflowed += length;
    } else {
      // Without room for the CRLF after a bulk string, the array would double again at once.
      makeRoom(length + 2L);
    }
    return isLong;
  }

  /// The threshold is half of `keptBytesMax`, because the array may double while it grows.
  private boolean isAboveHalf(long bytes) {
    return overflow != null && bytes > keptBytesMax / 2;
  }

  private void empty() {
    Objects.requireNonNull(overflow).take(array, 0, size);
    overflowed += size;
    size = 0;
  }

  /// The last 200 bytes in the buffer.
  @Override
  public String toString() {
    int shown = Math.min(size, 200);
    String text = Slice.of(array, size - shown, shown).toString().replace("\r\n", "\\r\\n");
    return "RespWriter[" + (shown < size ? "..." : "") + text + "]";
  }
}
