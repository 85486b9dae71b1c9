package dev.rediscover.command;

import dev.rediscover.bytes.Slice;
import java.math.BigDecimal;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The parts of a decimal number such as `-12.5e3`.
///
/// You may skip this file: no exercise asks for it.
///
/// @param end the index after the last digit or point that precedes the exponent
/// @param scale the power of ten by which those digits, read as an integer, must be divided
@NullMarked
record DecimalText(Slice text, int end, int scale) {
  /// No exponent beyond this makes a difference, and BigDecimal would try to write them all out.
  private static final int EXPONENT_MAX = 100_000;

  /// Returns null if the text is not a decimal number.
  static @Nullable DecimalText of(Slice text) {
    int start = skipSign(text, 0);
    int point = skipDigits(text, start);
    int end = point < text.length() && text.at(point) == '.' ? skipDigits(text, point + 1) : point;
    int places = Math.max(0, end - point - 1);
    if (point == start && places == 0) {
      return null;
    } else if (end == text.length()) {
      return new DecimalText(text, end, places);
    }
    int digits = skipSign(text, end + 1);
    boolean hasExponent =
        (text.at(end) == 'e' || text.at(end) == 'E')
            && digits < text.length()
            && skipDigits(text, digits) == text.length();
    return hasExponent ? new DecimalText(text, end, places - exponent(text, end + 1)) : null;
  }

  /// Reads the signed exponent from `from` to the end of the text, or 0 if there is none.
  static int exponent(Slice text, int from) {
    int size = 0;
    for (int i = skipSign(text, from); i < text.length(); i++) {
      size = Math.min(EXPONENT_MAX, size * 10 + text.at(i) - '0');
    }
    return size != 0 && text.at(from) == '-' ? -size : size;
  }

  private static int skipSign(Slice text, int at) {
    return at < text.length() && (text.at(at) == '-' || text.at(at) == '+') ? at + 1 : at;
  }

  private static int skipDigits(Slice text, int at) {
    while (at < text.length() && text.at(at) >= '0' && text.at(at) <= '9') {
      at++;
    }
    return at;
  }

  BigDecimal exact() {
    String digits = Slice.of(text.array(), text.offset(), end).toString();
    return new BigDecimal(new BigDecimal(digits).unscaledValue(), scale);
  }
}
