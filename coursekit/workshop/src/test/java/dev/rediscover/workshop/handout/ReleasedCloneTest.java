package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Progress;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.starter.ReleasedWork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A learner's clone of a release updates to this repository's HEAD, and every exercise that
/// it has solved still passes and keeps its points.
///
/// Exercises that are added later do not run, because the clone has not solved them.
@Timeout(1800)
class ReleasedCloneTest {
  @Test
  void solvedExercisesPassAfterTheUpdate(@TempDir Path folder) throws Exception {
    var clone = new SolvedClone(folder, ReleasedWork.LAST);
    TestShell learner = clone.learner();

    clone.update();

    for (CourseModule module : Course.at(learner.folder()).taught()) {
      String ids = String.join(" ", ReleasedWork.exercises(ReleasedWork.LAST, module.name()));
      learner.succeed("./course test --layers mine " + ids);
    }
    checkMissingResultsAreRebuilt(learner);
  }

  /// As on a second computer, but for two exercises only, one of which is now wrong.
  private static void checkMissingResultsAreRebuilt(TestShell learner) throws Exception {
    Path week = learner.folder().resolve("week01-cache");
    Path results = Progress.file(week, Map.of());
    Files.writeString(results, Files.readString(results).replaceAll("(?m)^1\\.[03] .*\\R", ""));
    Path store = week.resolve("src/main/java/dev/rediscover/store/FirstStore.java");
    Files.writeString(store, Files.readString(store).replace(".put(", ".putIfAbsent("));

    assertThat(learner.succeed("./course board week1"))
        .contains("no recorded result: 1.0, 1.3", "[ ] 1.0 ", "[x] 1.3 ");
  }
}
