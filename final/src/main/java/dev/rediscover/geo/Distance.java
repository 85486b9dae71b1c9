package dev.rediscover.geo;

/// How far it is from one place to another, in metres, on a globe. The earth is flatter, so it's wrong by
/// up to half a percent.
///
/// Thread: any.
public final class Distance {
  static final double RADIUS = 6372797.560856;

  private static final double RADIANS_PER_DEGREE = Math.PI / 180;

  private Distance() {}

  static double radians(double degrees) {
    return degrees * RADIANS_PER_DEGREE;
  }

  static double degrees(double radians) {
    return radians / RADIANS_PER_DEGREE;
  }

  /// From one latitude to another, along a meridian.
  static double along(double latitude, double otherLatitude) {
    return RADIUS * Math.abs(radians(otherLatitude) - radians(latitude));
  }

  /// Estimates the haversine of the angle between two places, which grows with their distance. It
  /// costs a third of [#between(Position, Position)].
  static double haversine(Position one, Position other) {
    double latitude = radians(one.latitude());
    double otherLatitude = radians(other.latitude());
    double east = Math.sin((radians(other.longitude()) - radians(one.longitude())) / 2);
    double north = Math.sin((otherLatitude - latitude) / 2);
    return north * north + Math.cos(latitude) * Math.cos(otherLatitude) * east * east;
  }

  /// The haversine of a distance.
  static double haversine(double metres) {
    double sine = Math.sin(Math.min(metres / RADIUS, Math.PI) / 2);
    return sine * sine;
  }

  /// Whether two haversines are so close that only the exact distances tell their order.
  public static boolean areClose(double haversine, double other) {
    return Math.abs(haversine - other) <= 1e-12 * haversine;
  }

  /// Returns the haversine of two places, or NaN if their exact distance exceeds a limit.
  ///
  /// @param limit the haversine of `metres`
  static double within(Position one, Position other, double metres, double limit) {
    if (along(one.latitude(), other.latitude()) > metres * (1 + 1e-6)) {
      return Double.NaN;
    }
    double haversine = haversine(one, other);
    boolean isWithin =
        areClose(haversine, limit) ? between(one, other) <= metres : haversine < limit;
    return isWithin ? haversine : Double.NaN;
  }

  /// From one place to another, by the haversine formula.
  public static double between(Position one, Position other) {
    double halfEast = (radians(other.longitude()) - radians(one.longitude())) / 2;
    double east = Trigonometry.sin(halfEast);
    if (east == 0) {
      return along(one.latitude(), other.latitude());
    }
    double latitude = radians(one.latitude());
    double otherLatitude = radians(other.latitude());
    double north = Trigonometry.sin((otherLatitude - latitude) / 2);
    double cosines = Trigonometry.cos(latitude) * Trigonometry.cos(otherLatitude);
    double haversine = north * north + cosines * east * east;
    return 2 * RADIUS * Trigonometry.asin(Math.sqrt(haversine));
  }
}
