package dev.rediscover.compare;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/// Figures as they stand in the tables.
final class Figure {
  private Figure() {}

  /// With so many decimals; `-` for what could not be measured.
  static String fixed(double value, int decimals) {
    return Double.isNaN(value) ? "-" : String.format(Locale.ROOT, "%." + decimals + "f", value);
  }

  /// As short as it can be said: 10, 1.3, 0.97.
  static String plain(double value) {
    return value == Math.rint(value) ? fixed(value, 0) : Double.toString(value);
  }

  /// Rounds to the published precision: three significant digits, and at most two decimals.
  static BigDecimal published(double value) {
    BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(3));
    int decimals = Math.clamp(rounded.scale() + 3L - rounded.precision(), 0, 2);
    return rounded.setScale(decimals, RoundingMode.HALF_UP);
  }

  /// Thousands: 133k.
  static String thousands(double value) {
    return Double.isNaN(value) ? "-" : fixed(value / 1000, 0) + "k";
  }
}
