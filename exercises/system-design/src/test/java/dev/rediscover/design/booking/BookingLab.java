package dev.rediscover.design.booking;

import dev.rediscover.design.booking.BoxOffice.Hold;
import dev.rediscover.design.support.LabServer;
import dev.rediscover.design.support.SequenceDiagram;
import dev.rediscover.design.support.SteppedCall;
import java.util.List;
import java.util.Optional;

/// Pauses a server just before it writes a sale, until its lock has expired.
public final class BookingLab {
  private BookingLab() {}

  public static void main(String[] args) {
    try (var server = new LabServer()) {
      var table = new FakeSeatTable();
      var first = new BoxOffice(server.connect(), table);
      var second = new BoxOffice(server.connect(), table);
      var diagram =
          new SequenceDiagram(BoxOffice.class, "Ann", "Redis", FakeSeatTable.LIFELINE, "Bob");

      Optional<Hold> ann = diagram.call("Ann", () -> first.hold("A1", "Ann"));
      try (var sale = SteppedCall.start(diagram.as("Ann", () -> pay(first, ann)))) {
        sale.advanceTo(FakeSeatTable.UPDATE::equals);
        diagram.stall("Ann");
        server.clock().advance(BoxOffice.HOLD_TIME.plusMinutes(5));
        diagram.note("15 minutes pass, and Ann's hold expires");
        diagram.note("Bob", diagram.call("Bob", () -> pay(second, second.hold("A1", "Bob"))));
        diagram.note("Ann", sale.finish());
      }
      diagram.print();
      List<String> buyers = table.buyers("A1");
      System.out.println("Tickets sold for seat A1: " + buyers.size() + " " + buyers);
    }
  }

  private static String pay(BoxOffice office, Optional<Hold> hold) {
    return "is told: " + (hold.map(office::confirm).orElse(false) ? "confirmed" : "refused");
  }
}
