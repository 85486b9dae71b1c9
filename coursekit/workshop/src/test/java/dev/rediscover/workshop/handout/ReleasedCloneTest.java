package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Progress;
import dev.rediscover.workshop.handout.SolvedClone.Solved;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/// A learner's clone of a release updates to this repository's HEAD, and every exercise that
/// it has solved still passes and keeps its points.
///
/// `released/VERSION/solved-clone.bundle` has one commit on top of that release. It solves every
/// exercise of the weeks and every drill, optional ones included, with the release's reference
/// solutions, without their markers. `solved-clone.txt` lists the module, ID and points of each, as
/// that release's `./course test` recorded them. Never regenerate the two files.
///
/// Exercises that are added later do not run, because the clone has not solved them.
@Timeout(1800)
@ParameterizedClass
@CsvSource({"1.2.0, 5f4f6251", "1.3.0, f7e1e1f0f", "1.4.0, 029e74a6b", "1.5.0, 843e5d817"})
class ReleasedCloneTest {
  @Parameter(0)
  private String release;

  @Parameter(1)
  private String commit;

  @TempDir private Path folder;

  @Test
  void solvedExercisesPassAfterTheUpdate() throws Exception {
    var clone = new SolvedClone(folder, release, commit);
    List<Solved> solved = clone.solved();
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
