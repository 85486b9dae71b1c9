package dev.rediscover.design.ratelimiter;

import dev.rediscover.design.support.LabServer;
import dev.rediscover.design.support.SequenceDiagram;
import dev.rediscover.design.support.SteppedCall;
import java.util.List;

/// Draws a race for a user's last request, and counts the admitted requests as concurrency grows.
public final class RateLimiterLab {
  private RateLimiterLab() {}

  /// Runs the lab.
  public static void main(String[] args) {
    try (var server = new LabServer()) {
      drawRace(server);
      System.out.println("limit: " + Gateways.LIMITS.perUser() + " requests per user");
      int admitted = Gateways.send(Gateways.open(server), "serial", "ann", 50);
      System.out.println("50 requests, one at a time: " + admitted + " admitted");
      for (int gateways : List.of(10, 50)) {
        admitted = Gateways.burst(server, "burst" + gateways, gateways);
        System.out.println(gateways + " requests at once: " + admitted + " admitted");
      }
    }
  }

  private static void drawRace(LabServer server) {
    RateLimiter a = Gateways.open(server);
    RateLimiter b = Gateways.open(server);
    var diagram = new SequenceDiagram(RateLimiter.class, "A", "Redis", "B");
    diagram.note("ann has used " + Gateways.send(a, "acme", "ann", 2) + " of her 3 requests");
    try (var first = SteppedCall.start(diagram.as("A", () -> a.tryAcquire("acme", "ann")));
        var second = SteppedCall.start(diagram.as("B", () -> b.tryAcquire("acme", "ann")))) {
      SteppedCall.finishAll(List.of(first, second));
      diagram.note("A", first.finish() ? "admits ann" : "denies ann");
      diagram.note("B", second.finish() ? "admits ann" : "denies ann");
    }
    diagram.print();
  }
}
