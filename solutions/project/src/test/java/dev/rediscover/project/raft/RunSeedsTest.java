package dev.rediscover.project.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.simulator.Simulation;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.util.RestoreSystemProperties;

/// How many simulations a stage of week 7 runs.
@RestoreSystemProperties
class RunSeedsTest {
  @Test
  void seeds_setsTheNumberOfRuns() {
    assertThat(runs(Map.of("seeds", "13"))).isEqualTo(13);
  }

  @Test
  void watchMode_runsTenSeedsBeforeAll() {
    assertThat(runs(Map.of("seeds", "13", ProjectTrack.WATCHED, "true"))).isEqualTo(23);
    assertThat(runs(Map.of("seeds", "3", ProjectTrack.WATCHED, "true"))).isEqualTo(3);
  }

  @Test
  void zeroSeeds_doNotPass() {
    assertThatThrownBy(() -> runs(Map.of("seeds", "0"))).hasMessageContaining("-Dseeds takes");
  }

  /// Node 0 starts once in each run of p7.1.
  private static int runs(Map<String, String> options) {
    var starts = new AtomicInteger();
    var stage = new RaftElectionStageTest();
    stage.use(env -> {
      starts.addAndGet(env.id() == 0 ? 1 : 0);
      return new Raft(env);
    });
    System.clearProperty("seed");
    options.forEach(System::setProperty);
    RaftStageSupport.runSeeds(Simulation.of(stage::scenario));
    return starts.get();
  }
}
