package dev.rediscover.collection;

import java.math.BigDecimal;
import java.math.MathContext;
import org.jspecify.annotations.NullMarked;

/// Formats a double with the fewest digits that parse back to it, in the notation of Redis 7.2 and
/// later: `3.1`, `1e+300`, `1.5e-7`, `inf`.
///
/// Thread: any.
@NullMarked
public final class ShortestDouble {
  private static final double LARGEST_PLAIN_INTEGER = 0x1p62;

  /// The number of trailing zeros or decimal places up to which no exponent is used.
  private static final int PLAIN_ZEROS = 7;

  private static final int PLAIN_PLACES = 6;

  private ShortestDouble() {}

  /// The text of a number.
  public static String of(double number) {
    if (Double.isNaN(number)) {
      return "nan";
    } else if (Double.isInfinite(number)) {
      return number > 0 ? "inf" : "-inf";
    } else if (number == 0) {
      return 1 / number < 0 ? "-0" : "0";
    } else if (number == Math.rint(number) && Math.abs(number) <= LARGEST_PLAIN_INTEGER) {
      return Long.toString((long) number);
    }
    BigDecimal decimal = shortest(number);
    int places = decimal.scale();
    int exponent = decimal.precision() - 1 - places;
    if (places <= 0 ? -places <= PLAIN_ZEROS : places <= PLAIN_PLACES || Math.abs(exponent) < 4) {
      return decimal.toPlainString();
    }
    String significand = decimal.scaleByPowerOfTen(-exponent).toPlainString();
    return significand + (exponent < 0 ? "e" : "e+") + exponent;
  }

  private static BigDecimal shortest(double number) {
    // Two decimals of up to 15 digits never parse to the same double, so this one is the shortest.
    double millionths = Math.rint(number * 1e6);
    if (Math.abs(millionths) < 1e15 && millionths / 1e6 == number) {
      return BigDecimal.valueOf((long) millionths, 6).stripTrailingZeros();
    }
    BigDecimal decimal = BigDecimal.valueOf(number).stripTrailingZeros();
    if (decimal.precision() != 2) {
      return decimal;
    }
    // Java prints at least two digits, even where one identifies the number.
    BigDecimal oneDigit = decimal.round(new MathContext(1));
    return oneDigit.doubleValue() == number ? oneDigit : decimal;
  }
}
