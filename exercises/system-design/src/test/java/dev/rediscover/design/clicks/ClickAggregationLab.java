package dev.rediscover.design.clicks;

import dev.rediscover.design.clicks.ClickCounter.AdCount;
import dev.rediscover.design.support.LabServer;
import dev.rediscover.design.support.SequenceDiagram;
import dev.rediscover.design.support.SteppedCall;
import java.util.List;

/// Counts the clicks of one minute while a partition lags, and while it has two workers.
public final class ClickAggregationLab {
  private ClickAggregationLab() {}

  public static void main(String[] args) {
    try (var server = new LabServer()) {
      twoWorkers(server);
      server.connect().flushAll();
      laggingPartition(server);
    }
  }

  private static void twoWorkers(LabServer server) {
    var log = new FakeLog(1);
    var old = new ClickCounter(server.connect(), log);
    var next = new ClickCounter(server.connect(), log);
    var diagram = new SequenceDiagram(ClickCounter.class, "Old", "Log", "Redis", "New");
    log.append(0, "hats", 10);
    try (var call = SteppedCall.start(diagram.as("Old", () -> old.process(0)))) {
      call.advanceTo(step -> step.startsWith("read partition"));
      call.step();
      diagram.stall("Old");
      diagram.note("New", "takes over the partition");
      diagram.run("New", () -> next.process(0));
      call.finish();
    }
    diagram.print();
    log.append(0, "hats", 120);
    log.drain(next, 0);
    System.out.println("With two workers, 1 click counts as " + total(next));
  }

  private static void laggingPartition(LabServer server) {
    var log = new FakeLog(2);
    var worker = new ClickCounter(server.connect(), log);
    for (int partition = 0; partition < 2; partition++) {
      for (int second = 0; second <= 120; second += 6) {
        log.append(partition, "hats", second);
      }
      log.drain(worker, partition);
    }
    System.out.println("With a lagging partition, 20 clicks count as " + total(worker));
  }

  private static long total(ClickCounter counter) {
    List<AdCount> top = counter.top(FakeLog.FIRST_MINUTE, 10).orElse(List.of());
    return top.stream().mapToLong(AdCount::clicks).sum();
  }
}
