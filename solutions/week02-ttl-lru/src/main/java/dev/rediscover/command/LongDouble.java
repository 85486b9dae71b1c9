package dev.rediscover.command;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespError;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;

/// The 80-bit number that C calls `long double` on a PC, with 64 significant bits: INCRBYFLOAT
/// counts in it, so `0.1 + 0.2` is `0.3` there.
///
/// Java has none, so this class computes in integers and rounds as the hardware does, except that
/// subnormal numbers keep all their bits.
///
/// You may skip this file: no exercise asks for it.
///
/// Thread: any.
public final class LongDouble {
  /// Zero.
  public static final LongDouble ZERO = new LongDouble(0, 0, 0);

  private static final int EXPONENT_MAX = 16384;
  private static final int EXPONENT_MIN = -16445;
  private static final int TEXT_BYTES_MAX = 5 * 1024;

  /// 10^17, because the text has 17 decimal places.
  private static final long FRACTION_UNITS = 100_000_000_000_000_000L;

  /// Beyond this many digits before or behind the point, no number is finite or above zero.
  private static final int DIGITS_MAX = 5000;

  /// A `long` up to this one has room for another digit.
  private static final long TENTH = Long.MAX_VALUE / 10 - 1;

  /// The largest power of 5 below [#TENTH].
  private static final int FIVES_MAX = 25;

  /// The exponent of the infinities, and of NaN, whose sign is 0.
  private static final int NOT_FINITE = Integer.MAX_VALUE;

  /// The number is `sign * significand * 2^exponent`. The significand is unsigned, and its highest
  /// bit is set.
  private final int sign;

  private final long significand;
  private final int exponent;

  private LongDouble(int sign, long significand, int exponent) {
    this.sign = sign;
    this.significand = significand;
    this.exponent = exponent;
  }

  /// The number that these bytes spell: a decimal, perhaps with an exponent, or `inf`.
  ///
  /// @throws RespError if they spell none, or one that is too large or too close to zero
  public static LongDouble parse(Slice bytes) {
    if (bytes.length() >= TEXT_BYTES_MAX) {
      throw RespError.notAFloat();
    }
    LongDouble moderate = parseModerate(bytes);
    if (moderate != null) {
      return moderate;
    }
    int infinity = RealText.infinity(bytes);
    if (infinity != 0) {
      return new LongDouble(infinity, 0, NOT_FINITE);
    }
    BigDecimal exact = RealText.exact(bytes);
    LongDouble rounded = isFarOut(exact) || exact.signum() == 0 ? ZERO : round(exact);
    if (!rounded.isFinite() || rounded.sign != exact.signum()) {
      throw RespError.notAFloat();
    }
    return rounded;
  }

  /// The double that is nearest to a decimal number, or NaN if that takes more work.
  static double nearestDouble(Slice bytes) {
    LongDouble number = parseModerate(bytes);
    // A second rounding is wrong only if the first one has ended halfway between two doubles.
    if (number == null || (number.significand & 0x7ff) == 0x400) {
      return Double.NaN;
    }
    long rounded = (number.significand >>> 10) + 1 >>> 1;
    double size =
        rounded * Double.longBitsToDouble(number.exponent + 11L + Double.MAX_EXPONENT << 52);
    return bytes.at(0) == '-' ? -size : size;
  }

  /// Parses a decimal number by long division, or returns null if that does not fit in a `long`.
  /// Dividing by 10^n is dividing by 5^n and lowering the binary exponent by n.
  private static LongDouble parseModerate(Slice bytes) {
    DecimalText decimal = DecimalText.of(bytes);
    if (decimal == null || Math.abs(decimal.scale()) > FIVES_MAX) {
      return null;
    }
    int fives = Math.max(0, decimal.scale());
    long divisor = Math.powExact(5L, fives);
    // The digits so far are quotient * divisor + rest. A negative scale appends zeros.
    long quotient = 0;
    long rest = 0;
    for (int i = 0; i < decimal.end() + fives - decimal.scale(); i++) {
      int digit = i < decimal.end() ? bytes.at(i) - '0' : 0;
      if (rest > TENTH / 10) {
        quotient += rest / divisor;
        rest %= divisor;
      }
      if (digit < 0) {
        continue; // the sign or the point
      } else if (Long.compareUnsigned(quotient, TENTH) >= 0) {
        return null;
      }
      quotient *= 10;
      rest = rest * 10 + digit;
    }
    quotient += rest / divisor;
    rest %= divisor;
    int exponent = -fives;
    while (quotient >= 0 && rest != 0) {
      int bits = Long.numberOfLeadingZeros(quotient | divisor << 1);
      quotient = quotient << bits | (rest << bits) / divisor;
      rest = (rest << bits) % divisor;
      exponent -= bits;
    }
    // The divisor is odd, so the rest is never exactly half of it.
    return round(bytes.at(0) == '-' ? -1 : 1, quotient, 2 * rest > divisor ? -1 : 0, exponent);
  }

  private static boolean isFarOut(BigDecimal exact) {
    return Math.abs((long) exact.precision() - exact.scale()) > DIGITS_MAX;
  }

  /// The sum, rounded.
  public LongDouble plus(LongDouble other) {
    if (!isFinite()) {
      return other.isFinite() || other.sign == sign ? this : new LongDouble(0, 0, NOT_FINITE);
    } else if (sign == 0 || !other.isFinite()) {
      return other;
    } else if (other.sign == 0) {
      return this;
    }
    int gap = exponent - other.exponent;
    if (gap < 0 || gap == 0 && Long.compareUnsigned(significand, other.significand) < 0) {
      return other.plus(this);
    }
    long high = shift(other.significand, gap);
    long low = shiftedOut(other.significand, gap);
    if (sign != other.sign) {
      return round(sign, significand - high - (low == 0 ? 0 : 1), -low, exponent);
    }
    long sum = significand + high;
    return Long.compareUnsigned(sum, high) < 0
        ? round(sign, Long.MIN_VALUE | sum >>> 1, sum << 63 | low >>> 1 | low & 1, exponent + 1)
        : round(sign, sum, low, exponent);
  }

  /// Whether it is neither infinite nor not a number.
  public boolean isFinite() {
    return exponent != NOT_FINITE;
  }

  /// Whether it is finite and above zero.
  public boolean isPositive() {
    return isFinite() && sign > 0;
  }

  /// An unsigned shift to the right by any distance.
  private static long shift(long bits, int distance) {
    return distance < Long.SIZE ? bits >>> distance : 0;
  }

  /// The bits that [#shift] drops, as a binary fraction. Its last bit is also set if any later one is,
  /// which is all that rounding must know of them.
  private static long shiftedOut(long bits, int distance) {
    if (distance <= Long.SIZE) {
      return distance == 0 ? 0 : bits << -distance;
    }
    int more = Math.min(distance - Long.SIZE, Long.SIZE);
    return shift(bits, more) | (bits << -more == 0 ? 0 : 1);
  }

  /// Rounds an integer and its binary fraction to the nearest integer, the even one of two.
  private static long nearest(long whole, long fraction) {
    return fraction < 0 && (fraction << 1 | whole & 1) != 0 ? whole + 1 : whole;
  }

  private static LongDouble round(BigDecimal exact) {
    BigInteger digits = exact.unscaledValue().abs();
    BigInteger fives = BigInteger.valueOf(5).pow(Math.abs(exact.scale()));
    BigInteger above = exact.scale() < 0 ? digits.multiply(fives) : digits;
    BigInteger below = exact.scale() < 0 ? BigInteger.ONE : fives;
    // The quotient gets 66 or 67 bits, and a remainder counts as one more behind them.
    int shift = Long.SIZE + 2 - (above.bitLength() - below.bitLength());
    BigInteger[] divided =
        above
            .shiftLeft(Math.max(0, shift))
            .divideAndRemainder(below.shiftLeft(Math.max(0, -shift)));
    long low = divided[0].longValue() << 61 | divided[1].signum();
    return round(
        exact.signum(), divided[0].shiftRight(3).longValue(), low, 3 - shift - exact.scale());
  }

  /// Rounds `(high + low / 2^64) * 2^exponent` to 64 significant bits.
  private static LongDouble round(int sign, long high, long low, int exponent) {
    if (high == 0) {
      return low == 0 ? ZERO : round(sign, low, 0, exponent - Long.SIZE);
    }
    int zeros = Long.numberOfLeadingZeros(high);
    long rounded = nearest(high << zeros | shift(low, Long.SIZE - zeros), low << zeros);
    int size = exponent - zeros + Long.SIZE + (rounded == 0 ? 1 : 0);
    if (size > EXPONENT_MAX) {
      return new LongDouble(sign, 0, NOT_FINITE);
    }
    return size <= EXPONENT_MIN
        ? ZERO
        : new LongDouble(sign, Long.MIN_VALUE | rounded, size - Long.SIZE);
  }

  /// Up to 17 digits behind the point, without zeros at the end.
  @Override
  public String toString() {
    String minus = sign < 0 ? "-" : "";
    if (!isFinite()) {
      return sign == 0 ? "nan" : minus + "inf";
    } else if (exponent >= 0) {
      byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(significand).array();
      return new BigInteger(sign, bytes).shiftLeft(exponent).toString();
    }
    // The fraction is `bits / 2^64`, shifted further by `more`.
    int more = Math.max(0, -exponent - Long.SIZE);
    long bits = shiftedOut(significand, -exponent - more);
    long high = Math.unsignedMultiplyHigh(bits, FRACTION_UNITS);
    long low = bits * FRACTION_UNITS;
    long fraction = more == 0 ? low : shiftedOut(high, more) | (low == 0 ? 0 : 1);
    long units = nearest(shift(high, more), fraction);
    long whole = shift(significand, -exponent) + units / FRACTION_UNITS;
    StringBuilder text = new StringBuilder(40).append((whole | units) == 0 ? "" : minus);
    int point = text.append(Long.toUnsignedString(whole)).length();
    // The leading 1 keeps the fraction's zeros, and its position takes the decimal point.
    text.append(FRACTION_UNITS + units % FRACTION_UNITS).setCharAt(point, '.');
    int end = text.length();
    while (text.charAt(end - 1) == '0') {
      end--;
    }
    return text.substring(0, end == point + 1 ? point : end);
  }
}
