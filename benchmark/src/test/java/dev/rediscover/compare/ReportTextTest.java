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
  void plan_publishesEachQuantityOnce_fromAtLeastThreePairs() {
    List<Row> rows = ReportPlan.steps().stream().flatMap(step -> step.rows().stream()).toList();

    assertThat(rows.stream().map(Row::source)).doesNotHaveDuplicates();
    assertThat(rows.stream().map(Row::topic)).contains(Topic.values());
    assertThat(ReportPlan.steps()).allMatch(step -> step.pairs() >= 3);
  }

  @Test
  void row_withAMissingMeasurement_isRefusedWithTheSectionsNotes() {
    assertThat(ROW.in(report(2), 3).finding().ratio().median()).isEqualTo(2);
    assertThatThrownBy(() -> ROW.in(report(2), 4)).hasMessageContaining("Latency");
    assertThatThrownBy(() -> ROW.in(report(Double.NaN), 3)).hasMessageContaining("A round failed.");
  }

  private static Report report(double second) {
    Finding finding = SampleReport.result(ROW, 1, second, 3).finding();
    return new Report("", List.of("A round failed."), new Table(""), Map.of(), List.of(finding));
  }
}
