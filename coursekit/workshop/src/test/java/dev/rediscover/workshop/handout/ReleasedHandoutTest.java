package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.Release;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A handout of an earlier release can be read, but takes no release of this one.
///
/// Each `released/VERSION/handout.bundle` is a git bundle of the repository that [HandoutCommand]
/// wrote for `--week 1 --cohort autumn-27 --url ../handout`, with
/// `--references needed` since 1.2.0 and `--week 3` since 1.3.0. To keep each bundle small,
/// files were removed from its only commit with `git rm` and `git commit --amend --no-edit`.
/// The commit message and these files remain as they were written:
///
/// - the files at the root, `.mvn`, `.github` and `coursekit/handout.properties`;
/// - week 1's POM and starters, and in 1.1.0 its outlines and compiled reference;
/// - the sources of the learner tools, because a clone updates itself with its own version of them.
///   In 1.2.0, these are only `desk`, `build`, `source` and `ExerciseId`, and 1.3.0 adds `update`;
/// - in 1.3.0, the retired starters and their page;
/// - since 1.4.0, the package `history`, and the lists of points and retired exercises.
///
/// The bundle of 2.0.0 is for week 1, and keeps only the first item and the list of points.
///
/// Never regenerate them with a newer build.
@Timeout(900)
class ReleasedHandoutTest {
  private static Course course;

  @TempDir private Path handout;

  @BeforeAll
  static void copyCourse(@TempDir Path copy) throws Exception {
    TestShell.require("git");
    course = CourseCopy.in(copy);
  }

  @ParameterizedTest
  @CsvSource({
    "1.1.0, 1, ALL, 1.8.0, 46a29646f",
    "1.2.0, 1, NEEDED, 1.8.0, 46a29646f",
    "1.3.0, 3, NEEDED, 1.8.0, 46a29646f",
    "1.4.0, 3, NEEDED, 1.8.0, 46a29646f",
    "1.5.0, 3, NEEDED, 1.8.0, 46a29646f",
    "2.0.0, 1, NEEDED, 2.0.0, v2.0.0"
  })
  void isRefused_andNoFileChanges(
      String release, int week, References references, String needed, String revision)
      throws Exception {
    Path bundle =
        Path.of("src/test/resources/released", release, "handout.bundle").toAbsolutePath();
    new TestShell(handout).git("clone", "--quiet", "--branch", "main", bundle.toString(), ".");
    Map<Path, String> before = CourseCopy.checksums(handout, course.root());
    var command = new HandoutCommand(course, _ -> {});

    assertThatThrownBy(() -> command.run(handout, "4", "autumn-27", "", ""))
        .hasMessageContainingAll("needs release " + needed, "git checkout " + revision);

    assertThat(CourseCopy.checksums(handout, course.root())).isEqualTo(before);
    assertThat(new HandoutRepository(handout).settings())
        .contains(
            new HandoutSettings(new Release(needed), week, "autumn-27", "../handout", references));
  }
}
