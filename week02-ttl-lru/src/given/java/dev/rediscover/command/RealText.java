package dev.rediscover.command;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespError;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Reads the exact value of a number in any notation that C's `strtod` accepts.
///
/// You may skip this file: no exercise asks for it.
@NullMarked
final class RealText {
  private static final Pattern HEX =
      Pattern.compile(
          "([+-]?)0[xX](?=\\.?[0-9a-fA-F])([0-9a-fA-F]*)\\.?([0-9a-fA-F]*)(?:[pP]([+-]?\\d+))?");

  private RealText() {}

  /// 1 or -1 if the text spells an infinity, else 0.
  static int infinity(Slice text) {
    int sign = !text.isEmpty() && text.at(0) == '-' ? -1 : 1;
    int from = sign < 0 || (!text.isEmpty() && text.at(0) == '+') ? 1 : 0;
    Slice bare = Slice.of(text.array(), text.offset() + from, text.length() - from);
    return bare.equalsIgnoreCase("INF") || bare.equalsIgnoreCase("INFINITY") ? sign : 0;
  }

  /// The finite number that the text spells, exactly.
  ///
  /// @throws RespError if it spells none
  static BigDecimal exact(Slice text) {
    DecimalText decimal = DecimalText.of(text);
    if (decimal != null) {
      return decimal.exact();
    }
    Matcher hex = HEX.matcher(text.toString());
    if (hex.matches()) {
      BigInteger digits = new BigInteger(hex.group(2) + hex.group(3), 16);
      int exponent = hex.group(4) == null ? 0 : DecimalText.exponent(text, hex.start(4));
      int power = exponent - 4 * hex.group(3).length();
      BigDecimal magnitude = scaleByPowerOfTwo(digits, power);
      return hex.group(1).equals("-") ? magnitude.negate() : magnitude;
    }
    throw RespError.notAFloat();
  }

  private static BigDecimal scaleByPowerOfTwo(BigInteger digits, int power) {
    if (power >= 0) {
      return new BigDecimal(digits.shiftLeft(power));
    }
    return new BigDecimal(digits).divide(new BigDecimal(BigInteger.ONE.shiftLeft(-power)));
  }
}
