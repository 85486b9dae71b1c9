package dev.rediscover.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReportTextTest {
  private static final Row ROW = Row.of(Topic.RAFT, "Latency", "ms", "p50");

  @Test
  void median_hasThreeDigitsAndItsUnit() {
    assertThat(ReportText.median(new double[] {1, 133_456, 1e9}, Row.PER_SECOND))
        .isEqualTo("133,000/s");
    assertThat(ReportText.median(new double[] {99.96}, "ms")).isEqualTo("100 ms");
    assertThat(ReportText.median(new double[] {12}, "MiB")).isEqualTo("12.0 MiB");
    assertThat(ReportText.median(new double[] {0.0634}, "ms")).isEqualTo("0.06 ms");
    assertThat(ReportText.median(new double[] {3.812}, "%")).isEqualTo("3.81%");
  }

  @Test
  void ratio_isTheQuotientOfTheMedians_inEveryTableAndTheChart() {
    // The median of the pairs' ratios is 0.90, on the other side of 1.
    ReportText text = text(new double[] {45, 80, 90}, new double[] {50, 64, 120});

    for (String table : List.of(text.headline(), text.pageRegions().get("raft"))) {
      assertThat(table).containsIgnoringWhitespaces("| 80.0 ms | 64.0 ms | 1.25 (0.75-1.25) |");
    }
    assertThat(RatioChart.svg(text)).contains(">1.25<").doesNotContain(">0.90<");
  }

  @Test
  void ratio_dividesTheValuesAsPrinted() {
    assertThat(text(new double[] {86.14}, new double[] {11.66}).headline())
        .containsIgnoringWhitespaces("| 86.1 ms | 11.7 ms | 7.36 (7.36-7.36) |");
  }

  @Test
  void hitRate_isAPercentage_forWhichHigherIsBetter() {
    ReportText text = SampleReport.complete(false);

    assertThat(text.pageRegions().get("get-and-set"))
        .containsIgnoringWhitespaces("| Hit rate at equal maxmemory | 2.00% | 1.00% |");
    assertThat(RatioChart.svg(text))
        .contains(">Hit rate at equal maxmemory ↑<", ">Extra memory of BGSAVE under writes<");
  }

  @Test
  void learnerTools_haveNoPeerColumns() {
    assertThat(SampleReport.complete(false).pageRegions().get("learner-tools"))
        .containsIgnoringWhitespaces("| A save in watch mode | 2.00 s |")
        .doesNotContain("Ratio");
  }

  @Test
  void plan_publishesEachQuantityOnce() {
    List<Row> rows = ReportPlan.steps().stream().flatMap(step -> step.rows().stream()).toList();

    assertThat(rows.stream().map(Row::source)).doesNotHaveDuplicates();
    assertThat(rows.stream().map(Row::topic)).contains(Topic.values());
  }

  @Test
  void row_withAMissingMeasurement_isRefusedWithTheSectionsNotes() {
    assertThat(ROW.in(report(2), 3).finding().ratio().median()).isEqualTo(2);
    assertThatThrownBy(() -> ROW.in(report(2), 4)).hasMessageContaining("Latency");
    assertThatThrownBy(() -> ROW.in(report(Double.NaN), 3)).hasMessageContaining("A round failed.");
  }

  private static ReportText text(double[] ours, double[] peer) {
    var finding = new Finding(new Quantity(ROW.source(), 0), ours, peer);
    return new ReportText("", "", false, List.of(new Row.Result(ROW.inReadme(), finding)));
  }

  private static Report report(double second) {
    Finding finding = SampleReport.result(ROW, 1, second, 3).finding();
    return new Report("", List.of("A round failed."), new Table(""), Map.of(), List.of(finding));
  }
}
