package dev.rediscover.project.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.harness.StageRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The server that `-Dstart` installs compiles, passes its last week and fails the next stage.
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
            Checks.expectPass(
                server, checks.stream().filter(check -> check.week() == week).toList());
            Checks.Check next =
                checks.stream().filter(check -> check.week() > week).findFirst().orElseThrow();
            try (StageRun run = Checks.newRun(server, Duration.ofMillis(500))) {
              assertThat(next.run(run)).as("the failure of " + next).isPresent();
            }
            return null;
          });
    }
    return Checks.inParallel(3, jobs);
  }
}
