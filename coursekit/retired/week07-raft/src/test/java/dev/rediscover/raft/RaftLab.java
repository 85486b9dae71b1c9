package dev.rediscover.raft;

import static java.util.Locale.ROOT;

import dev.rediscover.simulator.KillRates;
import dev.rediscover.simulator.Scenario;
import dev.rediscover.simulator.Simulation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/// Runs the group with as many seeds as you like: how many, on how many threads, and which level of [RaftScenario].
/// With `rates` and a number it says how many seeds it takes to find what is wrong here.
final class RaftLab {
  private RaftLab() {}

  public static void main(String[] arguments) {
    if (arguments.length > 1 && arguments[0].equals("rates")) {
      Map<String, Supplier<Scenario>> scenarios = new LinkedHashMap<>();
      scenarios.put("elections", () -> new ElectionScenario(true));
      scenarios.put("the log", () -> new LogScenario(LogScenario.Level.COMPACTS));
      scenarios.put("the whole group", () -> new RaftScenario(RaftScenario.Level.CHANGES));
      KillRates.print(scenarios, Long.parseLong(arguments[1]));
      return;
    }
    long seeds = arguments.length > 0 ? Long.parseLong(arguments[0]) : 1000;
    int threads = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 1;
    var level =
        RaftScenario.Level.valueOf(
            arguments.length > 2 ? arguments[2].toUpperCase(ROOT) : "CHANGES");
    System.out.println(
        Simulation.of(() -> new RaftScenario(level)).seeds(1, seeds).threads(threads).run());
  }
}
