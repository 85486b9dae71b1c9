package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.CheckHistory.Release;
import dev.rediscover.lessons.Progress;
import dev.rediscover.workshop.starter.ReleasedWork;
import dev.rediscover.workshop.starter.ReleasedWork.Solved;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A learner's clone of a release updates to this repository's HEAD, and every exercise that
/// it has solved still passes and keeps its points.
///
/// Exercises that are added later do not run, because the clone has not solved them.
@Timeout(1800)
class ReleasedCloneTest {
  /// `CloneUpdateTest` covers the releases that had no `./course`.
  static List<Release> releases() {
    return ReleasedWork.toTest("1.2.0");
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("releases")
  void solvedExercisesPassAfterTheUpdate(Release release, @TempDir Path folder) throws Exception {
    var clone = new SolvedClone(folder, release);
    List<Solved> solved = ReleasedWork.exercises(release);
    TestShell learner = clone.learner();
    // The update of 1.2.0 drops this file, because the rest of its package has moved.
    Path own = learner.folder().resolve("week01-cache/src/main/java/dev/rediscover/bytes/Own.java");
    Files.createDirectories(own.getParent());
    Files.writeString(own, "package dev.rediscover.bytes;\n\nclass Own {}\n");

    clone.update();

    String ids = solved.stream().map(Solved::id).collect(Collectors.joining(" "));
    learner.succeed("./course test --layers mine " + ids);
    assertThat(own).exists();

    // The clone had no progress, so these results come from the run above.
    assertThat(solved)
        .isNotEmpty()
        .allSatisfy(exercise -> {
          Progress progress = Progress.read(learner.folder().resolve(exercise.module()));
          assertThat(
                  progress
                      .retired()
                      .getOrDefault(exercise.id(), progress.results().get(exercise.id())))
              .extracting(Progress.Result::done, Progress.Result::points)
              .containsExactly(true, exercise.points());
        });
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
