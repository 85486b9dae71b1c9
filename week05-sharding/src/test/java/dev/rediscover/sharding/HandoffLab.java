package dev.rediscover.sharding;

import dev.rediscover.simulator.Simulation;
import java.util.Locale;

/// Counts the replicas that stay stale after network faults, without and with hinted handoff.
public final class HandoffLab {
  private static final int SEEDS = 200;

  private HandoffLab() {}

  public static void main(String[] args) {
    System.out.println("Stale replicas 4 s after the last fault, over " + SEEDS + " seeds:");
    row("without hinted handoff", false);
    row("with hinted handoff", true);
  }

  private static void row(String name, boolean hasHandoff) {
    var tally = new HandoffScenario.Tally();
    Simulation.of(() -> new HandoffScenario(hasHandoff, tally)).seeds(1, SEEDS).run();
    System.out.printf(Locale.ROOT, "%-23s%,6d of %,d%n", name, tally.stale, tally.replicas);
  }
}
