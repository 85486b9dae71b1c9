package dev.rediscover.sharding;

import dev.rediscover.simulator.Simulation;
import java.util.Locale;

/// What readers see of three copies on a bad network, for each pair of levels.
///
/// ```
/// ./course lab quorum 1000
/// ```
///
/// The argument is how many seeds run for each pair; 1,000 if there is none.
public final class QuorumLab {
  private QuorumLab() {}

  public static void main(String[] args) {
    int seeds = args.length > 0 ? Integer.parseInt(args[0]) : 1000;
    System.out.println(
        "| W | R | R + W > 3 | stale reads" + " | non-monotonic reads | unanswered |");
    System.out.println("|---|---|---|---:|---:|---:|");
    for (Consistency write : Consistency.values()) {
      for (Consistency read : Consistency.values()) {
        QuorumTally tally = new QuorumTally();
        Simulation.of(() -> new QuorumScenario(read, write, tally)).seeds(1, seeds).run();
        System.out.printf(
            Locale.ROOT,
            "| %s | %s | %s | %,d of %,d | %,d | %.0f %% |%n",
            write,
            read,
            read.of(3) + write.of(3) > 3 ? "yes" : "no",
            tally.stale,
            tally.reads,
            tally.backwards,
            100.0 * tally.unanswered / tally.asked);
      }
    }
  }
}
