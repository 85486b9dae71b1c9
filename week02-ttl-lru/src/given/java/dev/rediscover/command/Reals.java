package dev.rediscover.command;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespError;
import java.math.BigDecimal;

/// Numbers with a fraction, in the spellings that C reads: `1`, `+1.5`, `.5`, `1e-3`, `0x1.8p1`,
/// `inf`. Never a blank, never `nan`.
///
/// You may skip this file: no exercise asks for it.
///
/// Thread: any.
public final class Reals {
  private Reals() {}

  /// The number that these bytes spell, rounded to a double.
  ///
  /// @throws RespError if they spell none, or one that is too large or too close to zero
  public static double parse(Slice text) {
    double nearest = LongDouble.nearestDouble(text);
    if (!Double.isNaN(nearest)) {
      return nearest;
    }
    int infinity = RealText.infinity(text);
    if (infinity != 0) {
      return infinity * Double.POSITIVE_INFINITY;
    }
    BigDecimal exact = RealText.exact(text);
    double rounded = exact.doubleValue();
    if (Double.isInfinite(rounded) || rounded == 0 && exact.signum() != 0) {
      throw RespError.notAFloat();
    }
    return rounded == 0 && text.at(0) == '-' ? -0.0 : rounded;
  }
}
