package dev.rediscover.design.cache;

import dev.rediscover.design.support.SequenceDiagram;
import dev.rediscover.design.support.SteppedCall;
import java.util.ArrayList;
import java.util.List;

/// Draws a stampede, and prints the load that it puts on the database, and a hot key on Redis.
public final class DistributedCacheLab {
  private DistributedCacheLab() {}

  public static void main(String[] args) {
    try (var fleet = new Fleet()) {
      drawStampede(fleet);
      fleet.stampede(20);
      System.out.println("Stampede: a key expires while 20 servers read it");
      System.out.println("  database queries: " + fleet.queries + " (target: 1)");
      fleet.readHotKey(1000);
      System.out.println("Hot key: one server reads a cached key 1,000 times");
      System.out.println("  commands to its shard: " + fleet.commands + " (target: at most 50)");
    }
  }

  private static void drawStampede(Fleet fleet) {
    var diagram = new SequenceDiagram(CacheClient.class, "A", "B", "C", "Redis", "Database");
    List<SteppedCall<String>> reads = new ArrayList<>();
    for (String name : List.of("A", "B", "C")) {
      CacheClient client = fleet.newServer();
      reads.add(fleet.start(diagram.as(name, () -> client.get("home"))));
    }
    SteppedCall.finishAll(reads);
    diagram.print();
    reads.forEach(SteppedCall::finish);
  }
}
