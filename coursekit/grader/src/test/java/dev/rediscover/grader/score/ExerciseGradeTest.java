package dev.rediscover.grader.score;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExerciseGradeTest {
  private static final TestResult HUNG = new TestResult("T#hung", Verdict.TIMED_OUT, "", "late", 1);
  private static final TestResult NOT_RUN = new TestResult("T#next", Verdict.TIMED_OUT, "", "", 0);

  @Test
  void timeout_isReportedOnTheTestThatRan() {
    assertThat(ExerciseGrade.of("1.1", 1, List.of(NOT_RUN, HUNG), 0).test()).isEqualTo("T#hung");
  }

  @Test
  void timeout_afterAnotherFailure_isNamedToo() {
    var wrong = new TestResult("T#wrong", Verdict.WRONG, "", "expected 1", 1);
    assertThat(ExerciseGrade.of("1.1", 1, List.of(wrong, NOT_RUN, HUNG), 0).message())
        .isEqualTo("expected 1\nAlso timed out: T#hung");
  }

  @Test
  void testsThatDidNotRun_areCounted() {
    TestResult skipped = NOT_RUN.withMessage("not run after T#hung");
    assertThat(ExerciseGrade.of("1.1", 1, List.of(skipped, HUNG, skipped), 0).message())
        .isEqualTo("late\n2 tests were not run after T#hung");
  }
}
