package dev.rediscover.collection;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import java.util.regex.Pattern;

/// How a score is spelled by others: `-1.5e+300`, `inf`. Not all that a parser of Java takes, nor what
/// one of C does: no blanks, no hexadecimal, no `nan`.
///
/// Thread: any.
public final class ScoreText {
  /// As long as the longest that anybody writes, and some more.
  private static final int BYTES_MAX = 64;

  /// The powers that are exact as doubles.
  private static final double[] POWERS_OF_TEN = {
    1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16,
    1e17, 1e18, 1e19, 1e20, 1e21, 1e22
  };

  private static final Slice INF = Slice.of("inf");
  private static final Pattern DECIMAL = Pattern.compile("-?\\d+(\\.\\d*)?([eE][+-]?\\d+)?");

  private ScoreText() {}

  /// Whether bytes spell a score.
  public static boolean isScore(Slice text) {
    return text.length() <= BYTES_MAX
        && (!Double.isNaN(parseCommon(text)) || DECIMAL.matcher(text.toString()).matches());
  }

  /// The score that bytes spell.
  ///
  /// @param text where [#isScore(Slice)] holds
  public static double parse(Slice text) {
    double score = parseCommon(text);
    return Double.isNaN(score) ? Double.parseDouble(text.toString()) : score;
  }

  /// Parses an infinity, or up to 18 digits with up to 22 decimal places. Anything else gives NaN.
  private static double parseCommon(Slice text) {
    byte[] array = text.array();
    int end = text.offset() + text.length();
    double sign = !text.isEmpty() && text.at(0) == '-' ? -1 : 1;
    int at = text.offset() + (sign < 0 ? 1 : 0);
    if (at == end || array[at] < '0' || array[at] > '9') {
      return Slice.of(array, at, end - at).equals(INF)
          ? sign * Double.POSITIVE_INFINITY
          : Double.NaN;
    }
    long digits = 0;
    int point = Integer.MAX_VALUE;
    for (; at < end && digits < 100_000_000_000_000_000L; at++) {
      if (array[at] >= '0' && array[at] <= '9') {
        digits = digits * 10 + array[at] - '0';
      } else if (array[at] == '.' && point > at) {
        point = at + 1;
      } else {
        break;
      }
    }
    long places = Math.max(0, at - point);
    if (at < end) {
      Slice exponent = Slice.of(array, at + 1, end - at - 1);
      places -=
          (array[at] | ' ') == 'e' ? Numbers.parseLong(exponent).orElse(BYTES_MAX) : BYTES_MAX;
    }
    if (places < 0 || places >= POWERS_OF_TEN.length) {
      return Double.NaN;
    }
    double power = POWERS_OF_TEN[(int) places];
    double high = (double) digits;
    double quotient = high / power;
    if (digits <= 1L << 53) {
      // Both operands are exact, so the quotient is rounded only once.
      return sign * quotient;
    }
    // The division's remainder is exact, so only a number next to a tie is left undecided.
    double rest = (Math.fma(-quotient, power, high) + (double) (digits - (long) high)) / power;
    boolean isDecided = quotient + rest * (1 - 1e-9) == quotient + rest * (1 + 1e-9);
    return isDecided ? sign * (quotient + rest) : Double.NaN;
  }
}
