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

/// Every release's solutions of all weeks and drills, optional ones included, earn full marks in a
/// class of that release. `-Dcases=REGEX` selects cases such as `week02 1.4.0`.
@Timeout(1800)
class AllReleasesGradingTest {
  @TempDir static Path folder;

  static Stream<Arguments> cases() {
    String selected = System.getProperty("cases", ".*");
    return ReleasedClass.COURSE.taught().stream()
        .flatMap(module ->
            ReleasedWork.releases().stream()
                .filter(release -> (module.key() + " " + release.version()).matches(selected))
                .map(release -> Arguments.of(module.key(), release)));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void solutionsThatWereNeverUpdated_earnFullMarks(String module, Release release)
      throws Exception {
    ReleasedClass.assertFullMarks(release, ReleasedClass.COURSE.find(module).orElseThrow(), folder);
  }
}
