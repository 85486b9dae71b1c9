package dev.rediscover.resp;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Reads replies of either protocol as [RespValue]s, however the bytes come: what a client does with
/// what [RespWriter] wrote.
///
/// Arrays in arrays are kept on a stack of our own: with recursion a reply of 100,000 `*1␍␊` would
/// end the thread. How deep they may be is limited nevertheless, since `equals` and `toString` of the
/// result do recurse.
///
/// You may skip this file: no exercise asks for it.
///
/// Thread: any one at a time.
public final class ReplyReader {
  /// Arrays in arrays.
  public static final int DEPTH_MAX = 128;

  private static final int READ_BYTES = 8 << 10;
  private static final int KEPT_BYTES_MAX = 256 << 10;
  private static final int NO_LENGTH = -1;

  /// An array, map … whose elements are on their way.
  private static final class Open {
    final byte type;
    final List<RespValue> elements = new ArrayList<>();
    long left;

    Open(byte type, long left) {
      this.type = type;
      this.left = left;
    }
  }

  private final RespLimits limits;
  private final ArrayDeque<Open> open = new ArrayDeque<>();
  private byte[] array = new byte[0];
  private int at;
  private int end;

  /// A reader with the limits of [RespLimits#DEFAULT].
  public ReplyReader() {
    this(RespLimits.DEFAULT);
  }

  /// @param limits of a line, a count, a bulk string
  public ReplyReader(RespLimits limits) {
    this.limits = limits;
  }

  /// Reads one reply, waiting for its bytes.
  ///
  /// @throws EOFException if the stream ends before the reply does
  /// @throws ProtocolException if the bytes are no reply
  public RespValue read(InputStream in) throws IOException {
    while (true) {
      RespValue value = next();
      if (value != null) {
        return value;
      }
      byte[] more = new byte[READ_BYTES];
      int count = in.read(more);
      if (count < 0) {
        throw new EOFException("the stream ended in the middle of a reply");
      }
      feed(more, 0, count);
    }
  }

  /// Copies more bytes in.
  public void feed(byte[] bytes, int from, int to) {
    int rest = end - at;
    int more = to - from;
    if (array.length - end < more) {
      byte[] larger = new byte[Math.max(2 * rest, rest + more)];
      System.arraycopy(array, at, larger, 0, rest);
      array = larger;
      at = 0;
      end = rest;
    }
    System.arraycopy(bytes, from, array, end, more);
    end += more;
  }

  /// The next reply, or null if it is not whole yet.
  ///
  /// @throws ProtocolException if the bytes are no reply
  public RespValue next() {
    while (true) {
      int lineEnd = endOfLine();
      if (lineEnd < 0) {
        return null;
      }
      byte type = array[at];
      RespValue value;
      if (isAggregate(type) && array[at + 1] != '-') {
        open(type, count(lineEnd));
        at = lineEnd + 2;
        value = closed();
      } else {
        value = scalar(type, lineEnd);
        if (value == null) {
          return null;
        }
      }
      // An element may be the last of its array, and that array the last of another.
      while (value != null && !open.isEmpty()) {
        Open top = open.peek();
        top.elements.add(value);
        top.left--;
        value = closed();
      }
      if (value != null) {
        releaseIfEmpty();
        return value;
      }
    }
  }

  /// Reuses the array from its start, unless a large reply has enlarged it.
  private void releaseIfEmpty() {
    if (at == end) {
      at = 0;
      end = 0;
      array = array.length > KEPT_BYTES_MAX ? new byte[0] : array;
    }
  }

  private static boolean isAggregate(byte type) {
    return "*%~>|".indexOf(type) >= 0;
  }

  private void open(byte type, long count) {
    if (open.size() == DEPTH_MAX) {
      throw ProtocolException.of("arrays nested more than " + DEPTH_MAX + " deep");
    }
    long elements =
        switch (type) {
          case '%' -> 2 * count;
          // The reply that the notes are on is read as one element more.
          case '|' -> 2 * count + 1;
          default -> count;
        };
    open.push(new Open(type, elements));
  }

  /// The innermost aggregate if all its elements are there, else null.
  private RespValue closed() {
    Open top = open.peek();
    if (top.left > 0) {
      return null;
    }
    open.pop();
    List<RespValue> all = top.elements;
    return switch (top.type) {
      case '%' -> new RespValue.Map(pairs(all));
      case '~' -> new RespValue.Set(all);
      case '>' -> new RespValue.Push(all);
      case '|' -> new RespValue.Attributed(pairs(all), all.getLast());
      default -> new RespValue.Array(all);
    };
  }

  private static List<RespValue.Pair> pairs(List<RespValue> all) {
    List<RespValue.Pair> pairs = new ArrayList<>(all.size() / 2);
    for (int i = 0; i + 1 < all.size(); i += 2) {
      pairs.add(new RespValue.Pair(all.get(i), all.get(i + 1)));
    }
    return pairs;
  }

  /// The value of the line at [#at] and, for a blob, of the bytes behind it; null if those are not
  /// there yet.
  private RespValue scalar(byte type, int lineEnd) {
    if (type == '$' || type == '=' || type == '!') {
      return blob(type, lineEnd);
    }
    String text = new String(array, at + 1, lineEnd - at - 1, StandardCharsets.UTF_8);
    RespValue value =
        switch (type) {
          case '+' -> new RespValue.Simple(text);
          case '-' -> new RespValue.Failure(text);
          case ':' -> new RespValue.Int(number(lineEnd));
          case '_' -> new RespValue.Nil();
          case '#' -> new RespValue.Bool(text.equals("t"));
          case ',' -> new RespValue.Real(real(text));
          case '(' -> new RespValue.Big(big(text));
          case '*' -> new RespValue.NilArray();
          default -> throw ProtocolException.of("no reply begins with '" + (char) type + "'");
        };
    if (type == '*' && !text.equals("-1")
        || type == '_' && !text.isEmpty()
        || type == '#' && !text.equals("t") && !text.equals("f")) {
      throw ProtocolException.of("malformed reply");
    }
    at = lineEnd + 2;
    return value;
  }

  private RespValue blob(byte type, int lineEnd) {
    long length = number(lineEnd);
    if (length == NO_LENGTH && type == '$') {
      at = lineEnd + 2;
      return new RespValue.Nil();
    }
    if (length < 0 || length > limits.bulkMaxBytes()) {
      throw ProtocolException.of("invalid bulk length");
    }
    int from = lineEnd + 2;
    if (end - from < length + 2) {
      return null;
    }
    int to = from + (int) length;
    if (array[to] != '\r' || array[to + 1] != '\n') {
      throw ProtocolException.of("no CRLF behind a bulk string");
    }
    at = to + 2;
    Slice bytes = Slice.of(Arrays.copyOfRange(array, from, to));
    if (type == '!') {
      return new RespValue.Failure(bytes.toString());
    }
    if (type == '$') {
      return new RespValue.Bulk(bytes);
    }
    if (length < 4 || bytes.at(3) != ':') {
      throw ProtocolException.of("a verbatim string without its format");
    }
    String format = Slice.of(bytes.array(), 0, 3).toString();
    return new RespValue.Verbatim(format, Slice.of(bytes.array(), 4, (int) length - 4));
  }

  /// Where the CRLF of the line at [#at] is, or -1.
  private int endOfLine() {
    int to = Math.min(end - 1, at + limits.inlineMaxBytes());
    for (int i = at; i < to; i++) {
      if (array[i] == '\r' && array[i + 1] == '\n') {
        if (i == at) {
          throw ProtocolException.of("an empty line");
        }
        return i;
      }
    }
    if (end - at > limits.inlineMaxBytes()) {
      throw ProtocolException.of("a line of more than " + limits.inlineMaxBytes() + " bytes");
    }
    return -1;
  }

  private long number(int lineEnd) {
    return Numbers.parseLong(Slice.of(array, at + 1, lineEnd - at - 1))
        .orElseThrow(() -> ProtocolException.of("not a number"));
  }

  private long count(int lineEnd) {
    long count = number(lineEnd);
    if (count < 0 || count > limits.countMax()) {
      throw ProtocolException.of("invalid multibulk length");
    }
    return count;
  }

  private static double real(String text) {
    return switch (text) {
      case "inf" -> Double.POSITIVE_INFINITY;
      case "-inf" -> Double.NEGATIVE_INFINITY;
      case "nan", "-nan" -> Double.NaN;
      default -> {
        // Java also accepts blanks, hexadecimal numbers and suffixes.
        for (int i = 0; i < text.length(); i++) {
          if ("0123456789.eE+-".indexOf(text.charAt(i)) < 0) {
            throw ProtocolException.of("not a number");
          }
        }
        try {
          yield Double.parseDouble(text);
        } catch (NumberFormatException malformed) {
          throw ProtocolException.of("not a number");
        }
      }
    };
  }

  private static BigInteger big(String text) {
    try {
      return new BigInteger(text);
    } catch (NumberFormatException malformed) {
      throw ProtocolException.of("not a number");
    }
  }
}
