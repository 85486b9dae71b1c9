package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.replication.FailoverScenario.Choice;
import dev.rediscover.simulator.KillRate;
import dev.rediscover.simulator.Scenario;
import dev.rediscover.simulator.Simulation;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Whole clusters of your nodes in virtual time, while everything goes wrong that can.
///
/// The board shows how to repeat a run that failed, and where its picture is. `-Dseeds=20000` runs so many
/// of each scenario.
@Exercise("4.9")
@Step(2)
@Timeout(300)
@SeeHint(5)
class ReplicationSimulationTest {
  private static final long SEEDS = Long.getLong("seeds", 500);

  private static void run(Supplier<Scenario> scenario) {
    int threads = SEEDS > 1_000 ? 2 : 1;
    Simulation.of(scenario).seeds(1, SEEDS).threads(threads).run();
  }

  @Test
  void replicas_followWhateverHappens() {
    run(ReplicationScenario::new);
  }

  @Test
  void treesOfReplicas_areRearranged_withoutAnotherSnapshot() {
    LongAdder trees = new LongAdder();
    run(() -> new TopologyScenario(trees));
  }

  @Test
  void failover_toTheMostAdvancedReplica_losesNothingThatWaitHasAcknowledged() {
    run(() -> new FailoverScenario(Choice.MOST_ADVANCED));
  }

  @Test
  void failover_toTheLeastAdvancedReplica_losesWhatWaitHasAcknowledged() {
    KillRate losses =
        Simulation.of(() -> new FailoverScenario(Choice.LEAST_ADVANCED)).seeds(1, 100).killRate(1);
    rule("WAIT does not guarantee that the promoted replica is one of those that have"
            + " the write")
        .did("four nodes; each failover promotes the replica with the lowest offset")
        .expect(FailoverScenario.KEPT, "violated within 100 runs")
        .got(losses.rule());
  }
}
