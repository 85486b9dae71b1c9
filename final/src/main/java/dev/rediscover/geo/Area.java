package dev.rediscover.geo;

/// What a search looks at: everything that isn't too far from a place.
///
/// Thread: any.
public sealed interface Area {
  /// What [#haversine(Position)] gives for a place outside: NaN. Ask with [Double#isNaN(double)].
  double OUTSIDE = Double.NaN;

  /// A circle, its radius in metres. `limit` is the radius' haversine.
  record Circle(Position middle, double radius, double limit) implements Area {
    public Circle(Position middle, double radius) {
      this(middle, radius, Distance.haversine(radius));
    }

    @Override
    public double haversine(Position position) {
      return Distance.within(middle, position, radius, limit);
    }

    @Override
    public double halfWidth() {
      return radius;
    }

    @Override
    public double halfHeight() {
      return radius;
    }

    @Override
    public double reach() {
      return radius;
    }
  }

  /// A box, its sides in metres. They go from north to south and from west to east. `limit` is
  /// the haversine of half the width.
  record Box(Position middle, double width, double height, double limit) implements Area {
    public Box(Position middle, double width, double height) {
      this(middle, width, height, Distance.haversine(width / 2));
    }

    @Override
    public double haversine(Position position) {
      if (Distance.along(position.latitude(), middle.latitude()) > halfHeight()) {
        return OUTSIDE;
      }
      Position below = new Position(middle.longitude(), position.latitude());
      return Double.isNaN(Distance.within(position, below, halfWidth(), limit))
          ? OUTSIDE
          : Distance.haversine(middle, position);
    }

    @Override
    public double halfWidth() {
      return width / 2;
    }

    @Override
    public double halfHeight() {
      return height / 2;
    }

    @Override
    public double reach() {
      return Math.sqrt(halfWidth() * halfWidth() + halfHeight() * halfHeight());
    }
  }

  /// Where it is.
  Position middle();

  /// The estimated haversine of a place's distance from the middle, or [#OUTSIDE].
  double haversine(Position position);

  /// Metres from the middle to the eastern edge.
  double halfWidth();

  /// Metres from the middle to the northern edge.
  double halfHeight();

  /// Metres from the middle to the point that is farthest.
  double reach();
}
