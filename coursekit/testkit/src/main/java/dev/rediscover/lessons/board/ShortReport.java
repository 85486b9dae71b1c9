package dev.rediscover.lessons.board;

import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.lessons.FailureDrawing;
import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.Show;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Shortens the rows of a failure report, tallest first, until they fit.
@NullMarked
final class ShortReport {
  /// The rows whose last lines are closest to the failure.
  private static final Set<String> HISTORY = Set.of("did", "after");

  private static final int LINES_MIN = 2;
  private static final int DRAWING_LINES_MIN = 3;
  private static final int COLUMNS = 80;
  private static final int TEXT_COLUMNS = COLUMNS - Layout.row("", "").length();

  private ShortReport() {}

  /// The result is taller than `room` if every row is already at its minimum, and then it has no
  /// drawing.
  ///
  /// @param method the learner's method that was running, whose stack frame stays
  static List<CheckFailed.Row> fit(List<CheckFailed.Row> whole, int room, String method) {
    if (height(whole) <= room) {
      return whole;
    }
    List<CheckFailed.Row> rows = whole.stream().map(ShortReport::withShortLines).toList();
    var shown = new ArrayList<>(rows);
    int[] kept = rows.stream().mapToInt(row -> lines(row).size()).toArray();
    while (height(shown) > room) {
      int tallest = -1;
      for (int i = 0; i < kept.length; i++) {
        boolean canShrink = kept[i] > (isDrawing(rows.get(i)) ? DRAWING_LINES_MIN : LINES_MIN);
        tallest = canShrink && (tallest < 0 || kept[i] > kept[tallest]) ? i : tallest;
      }
      if (tallest < 0) {
        List<CheckFailed.Row> text = whole.stream().filter(row -> !isDrawing(row)).toList();
        return text.size() < whole.size() ? fit(text, room, method) : shown;
      }
      CheckFailed.Row row = rows.get(tallest);
      // The note about the omission takes a line itself.
      if (--kept[tallest] < lines(row).size() - 1) {
        shown.set(tallest, cut(row, kept[tallest], method));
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

  private static int height(List<CheckFailed.Row> rows) {
    return rows(rows.stream().map(Layout::row).toList());
  }

  private static List<String> lines(CheckFailed.Row row) {
    return Show.withoutControls(row.text()).lines().toList();
  }

  private static CheckFailed.Row withShortLines(CheckFailed.Row row) {
    List<String> lines = lines(row).stream().map(ShortReport::withoutMiddle).toList();
    return new CheckFailed.Row(row.label(), String.join("\n", lines));
  }

  /// Keeps both ends of a line that takes more than three rows, except in a table.
  private static String withoutMiddle(String line) {
    if (line.length() <= 3 * TEXT_COLUMNS || line.startsWith("| ")) {
      return line;
    }
    int end = line.length() - TEXT_COLUMNS / 2;
    String note = note(end - TEXT_COLUMNS, "characters");
    return line.substring(0, TEXT_COLUMNS) + " " + note + " … " + line.substring(end);
  }

  private static CheckFailed.Row cut(CheckFailed.Row row, int kept, String method) {
    var lines = new ArrayList<>(lines(row));
    int total = lines.size();
    Optional<Interleaving> interleaving = Interleaving.in(lines);
    if (interleaving.isPresent()) {
      lines = new ArrayList<>(interleaving.get().excerpt(kept, TEXT_COLUMNS));
      lines.add(note(total - lines.size(), "lines"));
    } else if (isDrawing(row)) {
      lines = new ArrayList<>(aroundTheMark(lines, kept));
      lines.add(note(total - kept, "lines"));
    } else if (row.label().equals("in")) {
      int frame = lines.stream().map(line -> line.split(" ", 2)[0]).toList().indexOf(method);
      int end = Math.max(kept, frame + 1);
      lines = new ArrayList<>(lines.subList(end - kept, end));
      lines.add(note(total - kept, "lines"));
    } else {
      int from = HISTORY.contains(row.label()) ? 0 : (kept + 1) / 2;
      lines.subList(from, from + total - kept).clear();
      lines.add(from, note(total - kept, "lines"));
    }
    return new CheckFailed.Row(row.label(), String.join("\n", lines));
  }

  static boolean isDrawing(CheckFailed.Row row) {
    return row.label().equals(FailureDrawing.LABEL);
  }

  /// Keeps a drawing's first marked line, then its headings and other marks, which are not
  /// indented, and then the nearest other lines.
  private static List<String> aroundTheMark(List<String> lines, int kept) {
    int mark =
        IntStream.range(0, lines.size())
            .filter(i -> lines.get(i).matches("[!>] .*"))
            .findFirst()
            .orElse(0);
    return IntStream.range(0, lines.size())
        .boxed()
        .sorted(
            Comparator.comparing((Integer i) -> i != mark)
                .thenComparingInt(i -> lines.get(i).startsWith(" ") ? Math.abs(i - mark) : 0))
        .limit(kept)
        .sorted()
        .map(lines::get)
        .toList();
  }

  private static String note(int omitted, String unit) {
    return "… replay shows " + omitted + " more " + unit;
  }
}
