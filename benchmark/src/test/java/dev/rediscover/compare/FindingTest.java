package dev.rediscover.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FindingTest {
  private static final Quantity LOADING = new Quantity("loading, ms", 0, Goal.ratioAtMost(0.7));

  @Test
  void table_judgesTheRatioOfItsMedians() {
    var finding = new Finding(LOADING, new double[] {10, 60, 20}, new double[] {20, 60, 80});

    assertThat(rowOf(finding))
        .isEqualTo(
            "| loading, ms | 20 (10-60) | 60 (20-80) | 0.33 (0.25-1.00) | ratio ≤ 0.7: met |");
  }

  @Test
  void table_ofWhatOneServerCannotDo_saysSo_andJudgesNothing() {
    var finding = new Finding(LOADING, new double[0], new double[] {20});

    assertThat(rowOf(finding)).isEqualTo("| loading, ms | not there | 20 (20-20) | - | |");
  }

  @Test
  void goal_isAboutTheRatio_orAboutOurFigureAlone() {
    assertThat(Goal.ratioAtLeast(1).judge(5, 0.9)).isEqualTo("ratio ≥ 1: **missed**");
    assertThat(Goal.atMost(10).judge(5, 90)).isEqualTo("≤ 10: met");
    assertThat(Goal.atMost(0.7).judge(0.8, 0.1)).isEqualTo("≤ 0.7: **missed**");
    assertThat(Goal.NONE.judge(1, 1)).isEmpty();
  }

  private static String rowOf(Finding finding) {
    return Finding.table(List.of(finding))
        .markdown()
        .lines()
        .toList()
        .getLast()
        .replaceAll(" +", " ");
  }
}
