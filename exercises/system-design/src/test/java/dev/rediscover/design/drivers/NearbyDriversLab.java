package dev.rediscover.design.drivers;

import dev.rediscover.design.support.SequenceDiagram;
import dev.rediscover.design.support.SteppedCall;

/// Lets a driver cross the border in the middle of a search, and then delivers an old report.
public final class NearbyDriversLab {
  private static final Point CENTER = new Point(0, 51.48);
  private static final Point EAST = new Point(0.002, 51.48);
  private static final Point WEST = new Point(-0.002, 51.48);

  private NearbyDriversLab() {}

  public static void main(String[] args) {
    try (var city = new City()) {
      var diagram = new SequenceDiagram(DriverIndex.class, "Rider", "West", "East", "Ann");
      diagram.name(city.west.redis().nodes().getFirst(), "West");
      diagram.name(city.east.redis().nodes().getFirst(), "East");
      DriverIndex rider = city.start();
      DriverIndex ann = city.start();
      ann.report("Ann", EAST, city.secondsAgo(20));
      diagram.note("Ann", "is 140 m east of the rider");
      try (var search =
          SteppedCall.start(diagram.as("Rider", () -> rider.nearest(CENTER, 500, 5)))) {
        search.advance(1);
        diagram.stall("Rider");
        diagram.note("Ann", "is now 140 m west, across the border");
        diagram.run("Ann", () -> ann.report("Ann", WEST, city.secondsAgo(0)));
        diagram.note("Rider", "sees within 500 m: " + search.finish());
      }
      diagram.print();
      ann.report("Ann", EAST, city.secondsAgo(20));
      System.out.println("The network delivers Ann's first report again.");
      System.out.println("Found where she is: " + rider.nearest(WEST, 50, 5));
      System.out.println("Found where she was: " + rider.nearest(EAST, 50, 5));
    }
  }
}
