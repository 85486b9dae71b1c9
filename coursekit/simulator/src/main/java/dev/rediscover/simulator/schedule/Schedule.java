package dev.rediscover.simulator.schedule;

import dev.rediscover.simulator.Requests;
import dev.rediscover.simulator.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// What a seed plans for a run: all faults and all requests, by time. A run with a part of it is the
/// same run but for what is missing.
public record Schedule(List<Step> steps) {
  public static Schedule draw(Scenario scenario, long seed, int nodes) {
    var steps = new ArrayList<Step>();
    SplittableRandom faults = Seed.stream(seed, "faults");
    long begin = scenario.calmTime();
    steps.addAll(Nemesis.draw(faults, scenario.faults(), nodes, begin, scenario.faultTime()));
    scenario.outages(Seed.stream(seed, "outages")).forEach(each -> steps.add(Fault.of(each)));
    scenario.requests(new Planner(steps, Seed.stream(seed, "requests"), nodes));
    steps.sort(Comparator.comparingLong(Step::at));
    return new Schedule(steps);
  }

  private record Planner(List<Step> steps, RandomGenerator random, int nodes) implements Requests {
    @Override
    public void ask(long at, int node, Object command) {
      steps.add(new PlannedRequest(at, node, command));
    }
  }
}
