package dev.rediscover.cluster;

import dev.rediscover.simulator.KillRates;
import dev.rediscover.simulator.Simulation;
import java.util.Map;

/// Runs the scenarios of exercise 6.7 with as many seeds as you like: how many, and on how many threads.
/// With `rates` and a number it says how many seeds it takes to find what is wrong here.
final class ClusterLab {
  private ClusterLab() {}

  public static void main(String[] arguments) {
    if (arguments.length > 1 && arguments[0].equals("rates")) {
      KillRates.print(
          Map.of("the cluster", ClusterScenario::new, "a promotion", PromotionScenario::new),
          Long.parseLong(arguments[1]));
      return;
    }
    long seeds = arguments.length > 0 ? Long.parseLong(arguments[0]) : 1000;
    int threads = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 1;
    System.out.println(Simulation.of(ClusterScenario::new).seeds(1, seeds).threads(threads).run());
    System.out.println(
        Simulation.of(PromotionScenario::new).seeds(1, seeds).threads(threads).run());
  }
}
