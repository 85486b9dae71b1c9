package dev.rediscover.geo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

final class CoverTest {
  /// Wherever a place in the area is, one of the cells has it; no two cells share one. Areas that cross
  /// the end of the map are left out: there Redis misses some places, and so do we.
  @Property(tries = 300)
  void everyPlaceInTheArea_isInOneCell(@ForAll long seed) {
    Random random = new Random(seed);
    Position middle = new Position(random.nextDouble() * 200 - 100, random.nextDouble() * 120 - 60);
    double reach = Math.pow(10, random.nextDouble() * 6);
    Area area =
        random.nextBoolean()
            ? new Area.Circle(middle, reach)
            : new Area.Box(
                middle, reach * 2 * random.nextDouble(), reach * 2 * random.nextDouble());
    List<Cell> cells = Cover.of(area);
    double degrees = Distance.degrees(reach / Distance.RADIUS) * 2;
    for (int i = 0; i < 100; i++) {
      Position place =
          new Position(
              middle.longitude() + (random.nextDouble() * 2 - 1) * degrees,
              middle.latitude() + (random.nextDouble() * 2 - 1) * degrees);
      if (place.isOnTheMap() && !Double.isNaN(area.haversine(place))) {
        long number = Cell.around(place, Cell.STEPS_MAX).first();
        assertThat(cells.stream().filter(cell -> cell.first() <= number && number < cell.end()))
            .as("cells of %s in %s", place, area)
            .hasSize(1);
      }
    }
  }

  /// At the equator a cell is twice as wide as it's high.
  @Test
  void cellsThatTheAreaDoesNotReach_areLeftOut() {
    Cell cell = Cell.around(new Position(13, 0.5), 17);
    assertThat(Cover.of(new Area.Circle(cell.middle(), 100)))
        .containsExactly(cell, cell.beside(0, 1), cell.beside(0, -1));
  }
}
