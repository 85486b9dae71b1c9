package dev.rediscover.compare;

import java.util.List;

/// Reports with invented figures.
final class SampleReport {
  private SampleReport() {}

  /// Every row of the plan, each with the ratios 0.5, 2 and 4.
  static ReportText complete(boolean isQuick) {
    List<Row.Result> results =
        ReportPlan.steps().stream()
            .flatMap(step -> step.rows().stream())
            .map(row -> result(row, 0.5, 2, 4))
            .toList();
    return new ReportText("Long setup.", "Short setup.", isQuick, results);
  }

  /// A row in which the peer always measured 1.
  static Row.Result result(Row row, double first, double second, double third) {
    double[] peer = row.hasPeer() ? new double[] {1, 1, 1} : new double[0];
    return new Row.Result(
        row, new Finding(new Quantity(row.source(), 0), new double[] {first, second, third}, peer));
  }
}
