package dev.rediscover.sharding;

import dev.rediscover.simulator.Simulation;
import java.util.Locale;

/// Counts the anomalies of [QuorumLab] under each kind of read repair, up to the first unsolved
/// step.
public final class ReadRepairLab {
  private static final int SEEDS = 300;

  private ReadRepairLab() {}

  public static void main(String[] args) {
    System.out.println("N = 3, writes at QUORUM, " + SEEDS + " seeds per row");
    System.out.println("reads at  read repair   stale  non-monotonic  timed out");
    try {
      for (ReadRepair readRepair : ReadRepair.values()) {
        row(Consistency.QUORUM, readRepair);
      }
      row(Consistency.ONE, ReadRepair.BLOCKING);
    } catch (UnsupportedOperationException unsolved) {
      System.out.println("The table stops at " + unsolved.getMessage());
    }
  }

  private static void row(Consistency level, ReadRepair readRepair) {
    var tally = new QuorumTally();
    Simulation.of(() -> new ReadRepairScenario(readRepair, level, tally)).seeds(1, SEEDS).run();
    System.out.printf(
        Locale.ROOT,
        "%-10s%-11s%,8d%,15d%10.1f%%%n",
        level,
        readRepair,
        tally.stale,
        tally.backwards,
        100.0 * tally.unanswered / tally.asked);
  }
}
