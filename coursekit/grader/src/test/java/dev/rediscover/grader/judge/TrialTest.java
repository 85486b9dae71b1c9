package dev.rediscover.grader.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import org.junit.jupiter.api.Test;

class TrialTest {
  @Test
  void failureOfAStarvedTest_isSuspect_unlessItUsedUpItsCpuTime() {
    var waited = new TestResult("T#t", Verdict.WRONG, "", "no reply", 1);
    var looped = new TestResult("T#t", Verdict.TIMED_OUT, "", "still running after the limit", 1);
    assertThat(Trial.markIfStarved(waited, 10, 8).message()).matches(FaultSymptoms::inTest);
    assertThat(Trial.markIfStarved(waited, 10, 2)).isEqualTo(waited);
    assertThat(Trial.markIfStarved(looped, 10, 8)).isEqualTo(looped);
  }
}
