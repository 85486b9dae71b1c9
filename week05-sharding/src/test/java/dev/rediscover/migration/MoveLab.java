package dev.rediscover.migration;

import dev.rediscover.simulator.KillRates;
import dev.rediscover.simulator.Simulation;
import java.util.Map;

/// Moves slots with as many seeds as you like.
///
/// ```
/// ./course lab move 100000 2
/// ```
///
/// The arguments are how many seeds, and how many threads share them. With `rates` and a number it says how
/// many seeds it takes to find what is wrong here.
public final class MoveLab {
  private MoveLab() {}

  public static void main(String[] args) {
    if (args.length > 1 && args[0].equals("rates")) {
      KillRates.print(Map.of("moving slots", MoveScenario::new), Long.parseLong(args[1]));
      return;
    }
    long seeds = args.length > 0 ? Long.parseLong(args[0]) : 10_000;
    int threads = args.length > 1 ? Integer.parseInt(args[1]) : 1;
    System.out.println(Simulation.of(MoveScenario::new).seeds(1, seeds).threads(threads).run());
  }
}
