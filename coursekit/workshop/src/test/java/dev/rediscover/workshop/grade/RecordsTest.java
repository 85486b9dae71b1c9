package dev.rediscover.workshop.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.worker.TestResult;
import dev.rediscover.lessons.worker.TestResult.Verdict;
import dev.rediscover.workshop.course.Texts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordsTest {
  @TempDir Path folder;

  /// Earlier graders recorded the second message for a deleted class.
  @ParameterizedTest
  @ValueSource(strings = {"BootstrapMethodError: no such method", "the test was not reached"})
  void linkError_isDiscarded(String message) {
    var result = new TestResult("T#t", Verdict.CRASHED, "", message, 1);
    new Records(folder)
        .keep("ann", new Records.Judged("p", List.of(result), "", List.of(), List.of()));

    assertThat(new Records(folder).judged("ann", "p")).isEmpty();
  }

  /// Each module's tests have changed since release 1.3.0, so no fault of those graders survives.
  @Test
  void recordOfOtherTests_isDiscarded() {
    Texts.write(
        folder.resolve("ann.json"),
        "{\"print\": \"old\", \"problem\": \"\", \"notes\": [], \"results\": []}");

    assertThat(new Records(folder).judged("ann", "old")).isPresent();
    assertThat(new Records(folder).judged("ann", "new")).isEmpty();
  }

  @Test
  void confirmedFailure_isKept() {
    var result = new TestResult("T#t", Verdict.CRASHED, "", "Address already in use", 1);
    var judged = new Records.Judged("p", List.of(result), "", List.of(), List.of());
    new Records(folder).keep("ann", judged);
    assertThat(new Records(folder).judged("ann", "p")).contains(judged);
  }
}
