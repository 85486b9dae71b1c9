package dev.rediscover.replication;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The [ClusterSimulations] on your own timers.
@Exercise("4.9")
@Step(2)
@Timeout(300)
@SeeHint(5)
class ReplicationSimulationTest {
  private final ClusterSimulations simulations = new ClusterSimulations(Timers.OWN, 500);

  @Test
  void replicas_followWhateverHappens() {
    simulations.checkConvergence();
  }

  @Test
  void treesOfReplicas_areRearranged_withoutAnotherSnapshot() {
    simulations.checkRearrangedTrees();
  }

  @Test
  void failover_toTheMostAdvancedReplica_losesNothingThatWaitHasAcknowledged() {
    simulations.checkSafeFailover();
  }

  @Test
  void failover_toTheLeastAdvancedReplica_losesWhatWaitHasAcknowledged() {
    simulations.checkUnsafeFailover();
  }
}
