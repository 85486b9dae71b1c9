package dev.rediscover.project.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.harness.StageRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The server that `./course reset p3` installs compiles, passes its last week and fails the next
/// stage.
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class WeekSnapshotsTest {
  @TempDir static Path classes;

  @TestFactory
  Stream<DynamicTest> snapshots_passTheirWeekAndFailTheNext() throws Exception {
    List<Checks.Check> checks = Checks.all();
    var jobs = new LinkedHashMap<String, Callable<?>>();
    for (int week : List.of(6, 5, 4, 3, 2, 1)) {
      jobs.put(
          "week " + week,
          () -> {
            ServerCommand server =
                Checks.build(SourceTree.afterWeek(week), false, classes.resolve("" + week));
            Checks.expectPass(server, sample(checks, week));
            expectNextStageFails(server, checks, week);
            return null;
          });
    }
    return Checks.inParallel(3, jobs);
  }

  /// Undoing weeks 2 and 3 rewrites the core, so those results get every check. The later weeks are
  /// undone mostly by deleting classes and have slow checks, so each stage runs only its first one.
  private static List<Checks.Check> sample(List<Checks.Check> checks, int week) {
    var stages = new HashSet<String>();
    return checks.stream()
        .filter(check -> check.week() == week && (week <= 2 || stages.add(check.stage())))
        .toList();
  }

  /// A stage may begin with a check that the earlier weeks already satisfy.
  private static void expectNextStageFails(
      ServerCommand server, List<Checks.Check> checks, int week)
      throws ReflectiveOperationException {
    List<Checks.Check> later = checks.stream().filter(check -> check.week() > week).toList();
    String next = later.getFirst().stage();
    try (StageRun run = Checks.newRun(server, Duration.ofMillis(500))) {
      for (Checks.Check check : later) {
        assertThat(check.stage()).as("the first stage that fails").isEqualTo(next);
        if (check.run(run).isPresent()) {
          return;
        }
      }
    }
  }
}
