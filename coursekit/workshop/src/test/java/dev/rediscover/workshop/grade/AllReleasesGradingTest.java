package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.CheckHistory.Release;
import dev.rediscover.workshop.starter.ReleasedWork;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A release's solutions of all weeks and drills, optional ones included, earn full marks in a
/// class of that release.
@Timeout(1800)
class AllReleasesGradingTest {
  @TempDir static Path folder;

  static Stream<Arguments> cases() {
    return ReleasedClass.COURSE.taught().stream()
        .flatMap(module ->
            ReleasedWork.toTest("1").stream().map(release -> Arguments.of(module.key(), release)));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void solutionsThatWereNeverUpdated_earnFullMarks(String module, Release release)
      throws Exception {
    ReleasedClass.assertFullMarks(release, ReleasedClass.COURSE.find(module).orElseThrow(), folder);
  }
}
