package dev.rediscover.compare;

import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;

/// The median of several measurements and how far they lie apart.
record Spread(double median, double min, double max) {

  /// All three are NaN if there is no value, or if one is NaN (not measured).
  static Spread of(double... values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    int half = sorted.length / 2;
    // NaN sorts last.
    if (sorted.length == 0 || Double.isNaN(sorted[sorted.length - 1])) {
      return new Spread(Double.NaN, Double.NaN, Double.NaN);
    }
    double median = sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
    return new Spread(median, sorted[0], sorted[sorted.length - 1]);
  }

  static <T> Spread of(List<T> items, ToDoubleFunction<T> value) {
    return of(items.stream().mapToDouble(value).toArray());
  }

  /// The ratio of every table: our median divided by the peer's, with the range of the pairs' ratios.
  static Spread ratio(double[] ours, double[] peer) {
    return ratio(ours, peer, DoubleUnaryOperator.identity());
  }

  /// @param rounding is applied to both values of each division
  static Spread ratio(double[] ours, double[] peer, DoubleUnaryOperator rounding) {
    double[] pairs = new double[Math.min(ours.length, peer.length)];
    Arrays.setAll(pairs, i -> rounding.applyAsDouble(ours[i]) / rounding.applyAsDouble(peer[i]));
    Spread range = of(pairs);
    double ourMedian = rounding.applyAsDouble(of(ours).median);
    return new Spread(ourMedian / rounding.applyAsDouble(of(peer).median), range.min, range.max);
  }

  /// `1.03 (0.98-1.10)`, or `-` for what could not be measured.
  String text(int decimals) {
    if (Double.isNaN(median)) {
      return "-";
    }
    return Figure.fixed(median, decimals)
        + " ("
        + Figure.fixed(min, decimals)
        + "-"
        + Figure.fixed(max, decimals)
        + ")";
  }
}
