package dev.rediscover.grader.judge;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PatienceTest {
  /// `System.nanoTime()` may begin anywhere, and overflow.
  private static final long START = Long.MAX_VALUE - 5_000_000_000L;

  private final Patience patience = new Patience(900, START);

  /// What it says so many seconds after the start to a process that has had so much of the processors.
  private String over(double seconds, double processorSeconds) {
    return patience.over(at(seconds), () -> processorSeconds);
  }

  private static long at(double seconds) {
    return START + (long) (seconds * 1e9);
  }

  @Test
  void over_beforeTheFirstStep_isNothing() {
    assertThat(over(100, 0)).isEmpty();
  }

  @Test
  void over_ofAProcessThatComputesOrSleeps_isTheStepsTime() {
    for (double share : new double[] {1, 0.6, 0.01, 0}) {
      patience.allow(30, at(40));
      assertThat(over(40, 7)).as("at its beginning, with " + share).isEmpty();
      assertThat(over(69, 7 + share * 29)).as("in time, with " + share).isEmpty();
      assertThat(over(71, 7 + share * 31)).isEqualTo("timed out after 30 s");
    }
  }

  @Test
  void over_ofAProcessThatTheMachineKeepsWaiting_comesLater() {
    patience.allow(30, at(0));
    assertThat(over(0, 0)).isEmpty();
    assertThat(over(31, 3)).as("a tenth of the time was its own").isEmpty();
    assertThat(over(140, 14)).as("almost half of what it was allowed").isEmpty();
    assertThat(over(151, 15.1)).as("half of what it was allowed").isEqualTo("timed out after 30 s");
  }

  @Test
  void over_ofAProcessThatAlwaysWaits_comesAfterTenTimesAsLong() {
    patience.allow(30, at(0));
    assertThat(over(0, 0)).isEmpty();
    assertThat(over(299, 9)).isEmpty();
    assertThat(over(301, 9)).isEqualTo("timed out after 30 s");
  }

  @Test
  void over_ofTheNextStep_countsWhatThatHasUsed() {
    patience.allow(30, at(0));
    assertThat(over(0, 0)).isEmpty();
    patience.allow(30, at(20));
    assertThat(over(20, 20)).isEmpty();
    assertThat(over(51, 23)).as("3 of 31 seconds were its own").isEmpty();
  }

  @Test
  void over_ofAllSteps_isTheirTime() {
    patience.allow(30, at(899));
    assertThat(over(899, 100)).isEmpty();
    assertThat(over(901, 100)).isEqualTo("all tests together took more than 900 s");
  }
}
