package dev.rediscover.grader.report;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.Grades;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// The class page's histogram of the totals, in steps of ten percent.
@NullMarked
final class Distribution {
  private static final int BINS = 10;
  private static final int HEIGHT_PIXELS = 120;

  private Distribution() {}

  /// Renders the section, which is empty if no submission has a grade.
  static String of(List<GradebookRow> rows) {
    double max = GradebookRow.pointsMax(rows);
    double[] totals =
        rows.stream()
            .filter(row -> row.isSubmitted() && !row.isKept())
            .mapToDouble(row -> row.grades().points())
            .sorted()
            .toArray();
    int count = totals.length;
    if (count == 0 || max == 0) {
      return "";
    }
    int others = rows.size() - count;
    return String.format(
        Locale.ROOT,
        """
        <h2>Distribution</h2>
        <p>%s, out of %s points after late penalties: median %s, mean %s, lowest %s, highest %s.\
        %s</p>
        <div class="histogram">
        %s</div>
        """,
        Texts.count(count, "graded submission"),
        Grades.number(max),
        Grades.number((totals[(count - 1) / 2] + totals[count / 2]) / 2),
        Grades.number(Arrays.stream(totals).sum() / count),
        Grades.number(totals[0]),
        Grades.number(totals[count - 1]),
        others == 0
            ? ""
            : " Not counted: "
                + Texts.count(others, "student")
                + " without a submission or a new"
                + " grade.",
        bars(totals, max));
  }

  private static String bars(double[] totals, double max) {
    int[] counts = new int[BINS];
    for (double total : totals) {
      // The margin keeps a total of exactly 70% out of the bin below, despite rounding errors.
      counts[Math.min(BINS - 1, (int) (total / max * BINS + 1e-9))]++;
    }
    int most = Arrays.stream(counts).max().orElseThrow();
    var html = new StringBuilder();
    for (int i = 0; i < BINS; i++) {
      Html.add(
          html,
          "<div>%d<i style=\"height: %dpx\"></i><small>%d–<wbr>%d%%</small></div>\n",
          counts[i],
          Math.ceilDiv(HEIGHT_PIXELS * counts[i], most),
          10 * i,
          i == BINS - 1 ? 100 : 10 * i + 9);
    }
    return html.toString();
  }
}
