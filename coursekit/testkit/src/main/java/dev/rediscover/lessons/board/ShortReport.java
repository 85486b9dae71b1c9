package dev.rediscover.lessons.board;

import dev.rediscover.lessons.Check;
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
///
/// @param method the learner's method that was running, whose stack frame stays
@NullMarked
record ShortReport(ScreenSize screen, String method) {
  /// The rows whose last lines are closest to the failure.
  private static final Set<String> HISTORY = Set.of("did", "after");

  /// The rows that stay even if the report is too tall.
  private static final Set<String> ESSENTIAL =
      Set.of("rule", "testing", "expected", "got", "says", Check.LOOK_AT);

  private static final int DRAWING_LINES_MIN = 3;
  private static final int TEXT_COLUMNS =
      ScreenSize.DEFAULT.columns() - Layout.row("", "").length();

  /// Shortens the rows, then removes the drawing, then shortens the rows to one line, and at last
  /// removes the tallest ones that are not essential.
  List<CheckFailed.Row> fit(List<CheckFailed.Row> whole, int room) {
    if (height(whole) <= room) {
      return whole;
    }
    List<CheckFailed.Row> shown = shortened(whole, room, 2);
    var rows = new ArrayList<>(whole);
    if (height(shown) > room && rows.removeIf(ShortReport::isDrawing)) {
      return fit(rows, room);
    }
    if (height(shown) > room) {
      shown = shortened(rows, room, 1);
    }
    while (height(shown) > room) {
      Optional<CheckFailed.Row> tallest =
          shown.reversed().stream()
              .filter(row -> !ESSENTIAL.contains(row.label()))
              .max(Comparator.comparingInt(row -> height(List.of(row))));
      if (tallest.isEmpty()) {
        break;
      }
      rows.remove(shown.indexOf(tallest.get()));
      shown = shortened(rows, room, 1);
    }
    return shown;
  }

  /// The result is taller than `room` if every row is down to `linesMin` lines.
  private List<CheckFailed.Row> shortened(List<CheckFailed.Row> whole, int room, int linesMin) {
    List<CheckFailed.Row> rows = whole.stream().map(row -> withShortLines(row, linesMin)).toList();
    var shown = new ArrayList<>(rows);
    int[] kept = rows.stream().mapToInt(row -> lines(row).size()).toArray();
    while (height(shown) > room) {
      int tallest = -1;
      for (int i = 0; i < kept.length; i++) {
        boolean canShrink = kept[i] > (isDrawing(rows.get(i)) ? DRAWING_LINES_MIN : linesMin);
        tallest = canShrink && (tallest < 0 || kept[i] > kept[tallest]) ? i : tallest;
      }
      if (tallest < 0) {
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

  private int height(List<CheckFailed.Row> rows) {
    return screen.height(rows.stream().map(Layout::row).toList());
  }

  private static List<String> lines(CheckFailed.Row row) {
    return Show.withoutControls(row.text()).lines().toList();
  }

  private static CheckFailed.Row withShortLines(CheckFailed.Row row, int linesMin) {
    List<String> lines =
        lines(row).stream().map(line -> withoutMiddle(line, linesMin + 1)).toList();
    return new CheckFailed.Row(row.label(), String.join("\n", lines));
  }

  /// Keeps both ends of a line that takes more than `rowsMax` rows, except in a table.
  private static String withoutMiddle(String line, int rowsMax) {
    if (line.length() <= rowsMax * TEXT_COLUMNS || line.startsWith("| ")) {
      return line;
    }
    int head = (rowsMax - 1) * TEXT_COLUMNS / 2;
    int end = line.length() - TEXT_COLUMNS / 2;
    String note = note(end - head, "characters");
    return line.substring(0, head) + " " + note + " … " + line.substring(end);
  }

  private CheckFailed.Row cut(CheckFailed.Row row, int kept) {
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
