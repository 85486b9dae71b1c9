package dev.rediscover.project.raft;

import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.simulator.Simulation;
import dev.rediscover.simulator.raft.ConsensusScenario;
import dev.rediscover.simulator.raft.RaftStage;
import dev.rediscover.simulator.raft.RapidElectionScenario;
import java.util.function.Function;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Creates the nodes and simulation scenarios for one stage's tests.
abstract class RaftStageSupport {
  static final int SEEDS = 200;
  private static final int FIRST_SEEDS = 10;

  @RegisterExtension static final SelectedRaft SELECTED = new SelectedRaft();

  private final RaftStage stage;
  private Function<RaftEnvironment, ConsensusModule> factory = SELECTED::newNode;

  RaftStageSupport(RaftStage stage) {
    this.stage = stage;
  }

  /// Tests another implementation in place of the selected one.
  final void use(Function<RaftEnvironment, ConsensusModule> implementation) {
    factory = implementation;
  }

  final ConsensusModule newNode(RaftEnvironment env) {
    return factory.apply(env);
  }

  final ConsensusScenario scenario() {
    return scenario(factory, stage);
  }

  static ConsensusScenario scenario(
      Function<RaftEnvironment, ConsensusModule> factory, RaftStage stage) {
    return stage == RaftStage.ELECTION
        ? new RapidElectionScenario(factory)
        : new ConsensusScenario(factory, stage);
  }

  /// Watch mode runs a few seeds first, so that it can report a pass early, and searches only those
  /// for the shortest failure.
  static void runSeeds(Simulation simulation) {
    int seeds = seedCount();
    boolean isReplay = !System.getProperty("seed", "").isEmpty();
    if (Boolean.getBoolean(ProjectTrack.WATCHED) && seeds > FIRST_SEEDS && !isReplay) {
      simulation.seeds(1, FIRST_SEEDS).run();
      System.out.println("The first " + FIRST_SEEDS + " seeds pass. Running all " + seeds + " ...");
    }
    simulation.seeds(1, seeds).run();
  }

  private static int seedCount() {
    String value = System.getProperty("seeds", "");
    if (!value.matches("|[1-9]\\d{0,8}")) {
      throw new AssertionError("-Dseeds takes a number from 1 to 999999999, not " + value);
    }
    return value.isEmpty() ? SEEDS : Integer.parseInt(value);
  }
}
