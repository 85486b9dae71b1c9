package dev.rediscover.lessons.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.toy.ToyLauncher;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;

class RunSummaryTest {
  static class Toy {
    @Test
    void passes() {
      assertThat("a").isNotEmpty();
    }

    @Test
    void crashes() {
      throw new IllegalStateException("the first line\nthe second");
    }

    @Test
    void aborts() {
      assumeTrue(false, "needs Redis");
    }

    @Test
    @Disabled("needs Redis")
    void isDisabled() {
      throw new IllegalStateException("never runs");
    }
  }

  @Test
  void summary_countsTheTests_andNamesEachFailureAndReason() {
    var summary = new RunSummary();
    assertThat(summary.lines("toy")).isEmpty();

    ToyLauncher.run(summary, Toy.class);

    assertThat(summary.lines("toy"))
        .containsExactly(
            "toy: 1 passed, 1 failed, 2 skipped",
            "  skipped 2: needs Redis",
            "  failed: Toy#crashes: java.lang.IllegalStateException: the first line");
  }
}
