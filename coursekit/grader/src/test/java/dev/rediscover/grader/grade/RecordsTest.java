package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordsTest {
  @TempDir Path folder;

  /// The second message can stand for a deleted class.
  @ParameterizedTest
  @ValueSource(strings = {"BootstrapMethodError: no such method", "the test was not reached"})
  void linkError_isDiscarded(String message) {
    var result = new TestResult("T#t", Verdict.CRASHED, "", message, 1);
    new Records(folder)
        .keep("ann", new Records.Judged("p", List.of(result), "", List.of(), List.of()));

    assertThat(new Records(folder).judged("ann", "p")).isEmpty();
  }

  @Test
  void recordOfOtherTests_isDiscarded() {
    new Records(folder).keep("ann", Records.Judged.notRun("old", "", List.of()));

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
