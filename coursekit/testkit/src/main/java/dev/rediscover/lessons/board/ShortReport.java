package dev.rediscover.lessons.board;

import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.lessons.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Shortens the rows of a failure report, tallest first, until they fit.
@NullMarked
final class ShortReport {
  /// The rows whose last lines are closest to the failure.
  private static final Set<String> HISTORY = Set.of("did", "after");

  private static final int LINES_MIN = 2;
  private static final int COLUMNS = 80;

  private ShortReport() {}

  /// The result is taller than `room` if every row is already at its minimum.
  static List<CheckFailed.Row> fit(List<CheckFailed.Row> rows, int room) {
    var shown = new ArrayList<>(rows);
    int[] kept = rows.stream().mapToInt(row -> isDrawing(row) ? 0 : lines(row).size()).toArray();
    while (rows(shown.stream().map(Layout::row).toList()) > room) {
      int tallest = 0;
      for (int i = 0; i < kept.length; i++) {
        tallest = kept[i] > kept[tallest] ? i : tallest;
      }
      if (kept.length == 0 || kept[tallest] <= LINES_MIN) {
        break;
      }
      CheckFailed.Row row = rows.get(tallest);
      // The note about the omission takes a line itself.
      if (--kept[tallest] < lines(row).size() - 1) {
        shown.set(tallest, cut(row, kept[tallest]));
      }
    }
    return shown;
  }

  /// The rows that text takes in a terminal that wraps long lines.
  static int rows(String text) {
    return (text + "\n").lines().mapToInt(line -> 1 + (line.length() - 1) / COLUMNS).sum();
  }

  static int rows(List<String> lines) {
    return lines.stream().mapToInt(ShortReport::rows).sum();
  }

  /// Lincheck's interleaving or a sequence diagram, which is useless without its middle.
  private static boolean isDrawing(CheckFailed.Row row) {
    return lines(row).stream().filter(line -> line.matches(".*[|│].*")).count() > LINES_MIN;
  }

  private static List<String> lines(CheckFailed.Row row) {
    return row.text().lines().toList();
  }

  private static CheckFailed.Row cut(CheckFailed.Row row, int kept) {
    var lines = new ArrayList<>(lines(row));
    int omitted = lines.size() - kept;
    int from = HISTORY.contains(row.label()) ? 0 : (kept + 1) / 2;
    lines.subList(from, from + omitted).clear();
    lines.add(from, "… replay shows more");
    return new CheckFailed.Row(row.label(), String.join("\n", lines));
  }
}
