package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.replication.FailoverScenario.Choice;
import dev.rediscover.simulator.KillRate;
import dev.rediscover.simulator.Scenario;
import dev.rediscover.simulator.Simulation;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/// Whole clusters of your nodes in virtual time, with network and machine faults.
///
/// A failure screen shows how to replay the run, and where its trace is. `-Dseeds=20000` sets the
/// number of runs of each scenario.
record ClusterSimulations(Timers timers, long defaultSeeds) {
  private void run(Supplier<Scenario> scenario) {
    long seeds = Long.getLong("seeds", defaultSeeds);
    Simulation.of(scenario).seeds(1, seeds).threads(seeds > 1_000 ? 2 : 1).run();
  }

  void checkConvergence() {
    run(() -> new ReplicationScenario(timers));
  }

  void checkRearrangedTrees() {
    LongAdder trees = new LongAdder();
    run(() -> new TopologyScenario(timers, trees));
  }

  void checkSafeFailover() {
    run(() -> new FailoverScenario(timers, Choice.MOST_ADVANCED));
  }

  void checkUnsafeFailover() {
    KillRate losses =
        Simulation.of(() -> new FailoverScenario(timers, Choice.LEAST_ADVANCED))
            .seeds(1, 100)
            .killRate(1);
    rule("WAIT does not guarantee that the promoted replica is one of those that have the write")
        .did("four nodes; each failover promotes the replica with the lowest offset")
        .expect(FailoverScenario.KEPT, "violated within 100 runs")
        .got(losses.rule());
  }
}
