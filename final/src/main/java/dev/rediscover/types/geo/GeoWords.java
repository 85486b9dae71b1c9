package dev.rediscover.types.geo;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.ScoredMembers;
import dev.rediscover.collection.SortedSetValue;
import dev.rediscover.command.Call;
import dev.rediscover.geo.Cell;
import dev.rediscover.geo.Position;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.types.DoubleReply;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/// How clients write places, lengths and units, and how they are told them.
///
/// Thread: engine.
final class GeoWords {
  private static final long COORDINATE_PARTS = 100_000_000_000_000_000L;
  private static final int MESSAGE_DIGITS = 6;

  /// Distances are shown with four digits behind the point.
  private static final long DISTANCE_PARTS = 10_000;

  private GeoWords() {}

  /// Where a member is, or null if it is none.
  static Position place(SortedSetValue places, Slice member) {
    double score = places == null ? ScoredMembers.NO_SCORE : places.score(member);
    return Double.isNaN(score) ? null : Cell.of(score).middle();
  }

  /// The place that a word and the one behind it tell of.
  ///
  /// @throws RespError if they are no numbers, or the place isn't on the map
  static Position position(Call call, int word) {
    Position position = new Position(call.real(word), call.real(word + 1));
    if (!position.isOnTheMap()) {
      throw new RespError(
          String.format(
              Locale.ROOT,
              "ERR invalid longitude,latitude pair %s,%s",
              inMessage(position.longitude()),
              inMessage(position.latitude())));
    }
    return position;
  }

  private static String inMessage(double degrees) {
    return Double.isInfinite(degrees)
        ? degrees > 0 ? "inf" : "-inf"
        : new BigDecimal(degrees).setScale(MESSAGE_DIGITS, RoundingMode.HALF_EVEN).toPlainString();
  }

  /// A length, whose unit comes later.
  ///
  /// @param what how an error calls it
  static double length(Call call, int word, String what) {
    try {
      return call.real(word);
    } catch (RespError _) {
      throw new RespError("ERR need numeric " + what);
    }
  }

  /// How many metres a unit has.
  static double metres(Call call, int word) {
    if (call.is(word, "M")) {
      return 1;
    }
    if (call.is(word, "KM")) {
      return 1000;
    }
    if (call.is(word, "FT")) {
      return 0.3048;
    }
    if (call.is(word, "MI")) {
      return 1609.34;
    }
    throw new RespError("ERR unsupported unit provided. please use M, KM, FT, MI");
  }

  /// A distance in the client's unit, as a text in both protocols.
  static void distance(RespWriter reply, double distance) {
    long parts = (long) Math.rint(distance * DISTANCE_PARTS);
    reply.bulk(decimal(parts / DISTANCE_PARTS, DISTANCE_PARTS + parts % DISTANCE_PARTS));
  }

  /// Writes a fixed-point number, after a byte that is left free for a sign.
  ///
  /// @param fraction its digits after a leading 1, which the point replaces
  private static Slice decimal(long whole, long fraction) {
    byte[] text = new byte[2 * Numbers.MAX_DIGITS];
    int point = Numbers.write(whole, text, 1);
    int end = Numbers.write(fraction, text, point);
    text[point] = '.';
    return Slice.of(text, 1, end - 1);
  }

  /// Longitude and latitude.
  static void position(RespWriter reply, Position position) {
    reply.array(2);
    DoubleReply.write(coordinate(position.longitude()), reply);
    DoubleReply.write(coordinate(position.latitude()), reply);
  }

  /// Degrees with 17 digits behind the point, not 17 in all as other numbers have.
  static String coordinate(double degrees) {
    long whole = (long) Math.abs(degrees);
    double fraction = Math.abs(degrees) - whole;
    // The product and its rounding error are exact together, and ties go to the even digit.
    double product = fraction * COORDINATE_PARTS;
    double error = Math.fma(fraction, COORDINATE_PARTS, -product);
    boolean isFalseTie = error != 0 && product - Math.floor(product) == 0.5;
    long parts = (long) Math.rint(isFalseTie ? product + Math.copySign(0.5, error) : product);
    Slice digits = decimal(whole, COORDINATE_PARTS + parts + (long) Math.rint(error));
    byte[] text = digits.array();
    int end = digits.length();
    while (text[end] == '0') {
      end--;
    }
    end -= text[end] == '.' ? 1 : 0;
    text[0] = '-';
    int from = degrees < 0 && (whole > 0 || parts > 0) ? 0 : 1;
    return new String(text, from, end + 1 - from, StandardCharsets.ISO_8859_1);
  }
}
