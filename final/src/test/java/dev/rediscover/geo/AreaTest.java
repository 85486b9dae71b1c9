package dev.rediscover.geo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

final class AreaTest {
  @Test
  void placeOnTheBorder_isInside_andOutsideOfTheNextSmallerArea() {
    Random random = new Random(135);
    for (int i = 0; i < 10_000; i++) {
      Position middle = new Position(random.nextDouble(-180, 180), random.nextDouble(-85, 85));
      double scale = Math.pow(10, -random.nextInt(8));
      Position place =
          new Position(
              middle.longitude() * (1 - (i % 5 == 0 ? 0 : scale * random.nextDouble(2))),
              middle.latitude() * (1 - scale * random.nextDouble(2)));
      double radius = Distance.between(middle, place);
      assertThat(new Area.Circle(middle, radius).haversine(place)).isNotNaN();
      assertThat(new Area.Circle(middle, Math.nextDown(radius)).haversine(place)).isNaN();
      double width =
          2 * Distance.between(place, new Position(middle.longitude(), place.latitude()));
      assertThat(new Area.Box(middle, width, 1e8).haversine(place)).isNotNaN();
      if (width > 0) {
        assertThat(new Area.Box(middle, Math.nextDown(width), 1e8).haversine(place)).isNaN();
      }
    }
  }
}
