package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.CheckHistory.Release;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.handout.TestShell;
import dev.rediscover.workshop.starter.ReleasedWork;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The part of [AllReleasesGradingTest] that a default run of CI has: the last release, for the
/// modules in which a file that the learner edits has changed since.
@Timeout(1800)
class LastReleaseGradingTest {
  private static final Release LAST = ReleasedWork.releases().getLast();

  static List<CourseModule> changedModules() throws Exception {
    var changed = new ArrayList<CourseModule>();
    for (CourseModule module : ReleasedClass.COURSE.taught()) {
      if (!new TestShell(module.home())
          .git("diff", "--name-only", LAST.commit(), "--", "src/main")
          .isEmpty()) {
        changed.add(module);
      }
    }
    return changed;
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("changedModules")
  void solutionsThatWereNeverUpdated_earnFullMarks(CourseModule module, @TempDir Path folder)
      throws Exception {
    ReleasedClass.assertFullMarks(LAST, module, folder);
  }
}
