package dev.rediscover.project.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.harness.StageFailure;
import dev.rediscover.project.harness.StageRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Each model-written mistake in `proof/wrong-solutions` fails the check and rule that it names.
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class WrongSolutionsTest {
  /// Half of a learner's limit, because many mistakes show as a missing reply.
  private static final Duration LIMIT = Duration.ofSeconds(5);

  @TempDir static Path classes;

  private static List<WrongSolution> entries() throws IOException {
    return WrongSolution.all().stream()
        .filter(entry -> Checks.LONG_PROOFS || !entry.file().equals("week8-host.txt"))
        .toList();
  }

  @Test
  void everyStage_hasAWrongSolution() throws Exception {
    assertThat(entries().stream().map(WrongSolution::stage))
        .containsAll(Checks.all().stream().map(Checks.Check::stage).toList());
  }

  @TestFactory
  Stream<DynamicTest> wrongSolutions_areCaught() throws Exception {
    SourceTree reference = SourceTree.reference();
    List<Checks.Check> checks = Checks.all();
    var raftJobs = new LinkedHashMap<String, Callable<?>>();
    var otherJobs = new LinkedHashMap<String, Callable<?>>();
    for (WrongSolution entry : entries()) {
      String caughtBy = entry.caughtBy();
      Path directory = classes.resolve("" + (raftJobs.size() + otherJobs.size()));
      var jobs = caughtBy.startsWith("p8.") ? raftJobs : otherJobs;
      String mistake = entry.stage() + " " + entry.mistake();
      jobs.put(
          mistake,
          () -> {
            var named = checks.stream().filter(check -> check.toString().equals(caughtBy)).toList();
            assertThat(named).as("the check " + caughtBy).hasSize(1);
            attempt(mistake, entry, named.getFirst(), reference, directory);
            return null;
          });
    }
    // More Raft groups at once would starve each other into election timeouts.
    return Stream.concat(Checks.inParallel(3, otherJobs), Checks.inParallel(2, raftJobs));
  }

  private static void attempt(
      String mistake, WrongSolution entry, Checks.Check check, SourceTree reference, Path directory)
      throws IOException, ReflectiveOperationException {
    SourceTree wrong = reference.edited(entry.edits());
    ServerCommand server = Checks.build(wrong.changedSince(reference), true, directory);
    try (StageRun run = Checks.newRun(server, LIMIT)) {
      StageFailure failure =
          check.run(run).orElseThrow(() -> new AssertionError(mistake + ": the check passed"));
      assertThat(failure.row("rule"))
          .as("%s:%s", mistake, failure.getMessage())
          .contains(entry.rule());
      if (!entry.shows().isEmpty()) {
        assertThat(failure.getMessage()).containsPattern(entry.shows());
      }
    }
  }
}
