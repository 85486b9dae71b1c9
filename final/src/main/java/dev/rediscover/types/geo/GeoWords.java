package dev.rediscover.types.geo;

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
import java.util.Locale;

/// How clients write places, lengths and units, and how they are told them.
///
/// Thread: engine.
final class GeoWords {
  private static final int COORDINATE_DIGITS = 17;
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
    String fraction = Long.toString(DISTANCE_PARTS + parts % DISTANCE_PARTS).substring(1);
    reply.bulk(parts / DISTANCE_PARTS + "." + fraction);
  }

  /// Longitude and latitude.
  static void position(RespWriter reply, Position position) {
    reply.array(2);
    coordinate(reply, position.longitude());
    coordinate(reply, position.latitude());
  }

  /// Degrees with 17 digits behind the point, not 17 in all as other numbers have.
  private static void coordinate(RespWriter reply, double degrees) {
    BigDecimal shown = new BigDecimal(degrees).setScale(COORDINATE_DIGITS, RoundingMode.HALF_EVEN);
    String text = shown.signum() == 0 ? "0" : shown.stripTrailingZeros().toPlainString();
    DoubleReply.write(text, reply);
  }
}
