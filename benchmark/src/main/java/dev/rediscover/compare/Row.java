package dev.rediscover.compare;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/// A published row.
///
/// @param source the name of the [Quantity] in the section that measures it
/// @param isHeadline whether the README shows it too
@NullMarked
record Row(
    Topic topic, String label, String unit, String source, boolean hasPeer, boolean isHeadline) {
  static final String PER_SECOND = "per second";
  static final String PERCENT_HITS = "percent hits";

  /// A row with its measurements.
  record Result(Row row, Finding finding) {
    /// The quotient of the two medians, with the range of the pairs' ratios. Both use values that
    /// are rounded as in the table, so that dividing its columns gives the same result.
    Spread ratio() {
      return Spread.ratio(
          finding.ours(), finding.redis(), value -> Figure.published(value).doubleValue());
    }
  }

  static Row of(Topic topic, String label, String unit, String source) {
    return new Row(topic, label, unit, source, !topic.peer.isEmpty(), false);
  }

  Row withoutPeer() {
    return new Row(topic, label, unit, source, false, isHeadline);
  }

  Row inReadme() {
    return new Row(topic, label, unit, source, hasPeer, true);
  }

  boolean isHigherBetter() {
    return unit.equals(PER_SECOND) || unit.equals(PERCENT_HITS);
  }

  /// Takes this row's measurements from a section's report.
  ///
  /// @throws CannotCompare if the section measured fewer than `pairs` pairs
  Result in(Report report, int pairs) {
    return report.findings().stream()
        .filter(finding -> finding.quantity().what().equals(source))
        .filter(finding ->
            isComplete(finding.ours(), pairs) && (!hasPeer || isComplete(finding.redis(), pairs)))
        .map(finding -> new Result(this, finding))
        .findFirst()
        .orElseThrow(() ->
            new CannotCompare(
                "\""
                    + label
                    + "\" has fewer than "
                    + pairs
                    + " measurements, so no page was changed. "
                    + String.join(" ", report.notes())));
  }

  private static boolean isComplete(double[] values, int pairs) {
    return values.length >= pairs && Arrays.stream(values).allMatch(Double::isFinite);
  }
}
