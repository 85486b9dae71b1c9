package dev.rediscover.lessons.board;

import dev.rediscover.lessons.CheckFailed.Kind;
import dev.rediscover.lessons.CheckFailed.Row;
import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.Show;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The lines of a failure report, in two parts, so that a tall one omits nothing.
///
/// @param evidence what may scroll off the screen, which is empty if the whole report fits
/// @param verdict what stays in view, from the headline to the next action
@NullMarked
record Report(List<String> evidence, List<String> verdict) {
  /// The rows that state the result. The verdict quotes the start of one that is too tall.
  private static final Set<Kind> RESULTS =
      EnumSet.of(Kind.RULE, Kind.EXPECTED, Kind.GOT, Kind.DIFF);

  /// The rows of advice, which the verdict always has in full.
  private static final Set<Kind> ADVICE = EnumSet.of(Kind.LOOK_AT, Kind.NOTE);

  /// The evidence begins with the test's name, and ends with what the learner's program printed.
  private static final Map<Kind, Integer> POSITIONS = Map.of(Kind.CHECK, -1, Kind.OUTPUT, 1);

  private static final String HEADING = "Evidence for the failure below:";
  private static final String MORE_ABOVE =
      Layout.row("evidence", "more rows of this report are above: scroll up");
  private static final String QUOTE_END = " … (in full above)";
  private static final int TEXT_COLUMNS =
      ScreenSize.DEFAULT.columns() - Layout.row("", "").length();

  /// A report in its usual order.
  ///
  /// @param actions the rows that say what to do next
  static Report whole(String headline, List<Row> details, List<String> actions) {
    var lines = new ArrayList<>(List.of(headline));
    details.forEach(row -> lines.add(Layout.row(row)));
    lines.addAll(actions);
    return new Report(List.of(), lines);
  }

  /// A report whose verdict takes at most `rowsMax` rows, if one row for each result allows that.
  static Report fitted(
      String headline, List<Row> details, List<String> actions, ScreenSize screen, int rowsMax) {
    Report whole = whole(headline, details, actions);
    if (screen.height(whole.verdict()) <= rowsMax) {
      return whole;
    }
    List<String> end = Stream.concat(actions.stream(), Stream.of(MORE_ABOVE)).toList();
    List<Row> kept = details.stream().filter(Report::isVerdict).toList();
    var shown = new ArrayList<>(kept);
    List<Row> tallestFirst =
        kept.stream()
            .filter(row -> RESULTS.contains(row.kind()))
            .sorted(Comparator.comparingInt(row -> -screen.height(Layout.row(row))))
            .toList();
    for (int rows = 2; rows >= 1; rows--) {
      for (Row row : tallestFirst) {
        if (screen.height(Layout.row(row)) > rows
            && screen.height(whole(headline, shown, end).verdict()) > rowsMax) {
          shown.set(kept.indexOf(row), quote(row, rows));
        }
      }
    }
    Stream<String> evidence =
        details.stream()
            .filter(row -> !shown.contains(row))
            .sorted(Comparator.comparingInt(row -> POSITIONS.getOrDefault(row.kind(), 0)))
            .map(Layout::row);
    return new Report(
        Stream.concat(Stream.of(HEADING), evidence).toList(),
        whole(headline, shown, end).verdict());
  }

  private static boolean isVerdict(Row row) {
    return RESULTS.contains(row.kind()) || ADVICE.contains(row.kind());
  }

  /// The start of a row's first line, which ends with a whole word if it can.
  private static Row quote(Row row, int rows) {
    String line = Show.withoutControls(row.text()).strip().lines().findFirst().orElse("");
    int room = rows == 1 ? TEXT_COLUMNS - QUOTE_END.length() : TEXT_COLUMNS;
    if (line.length() > room) {
      int blank = line.lastIndexOf(' ', room);
      line = line.substring(0, blank > room / 2 ? blank : room);
    }
    return new Row(
        row.kind(), row.label(), line + (rows == 1 ? QUOTE_END : "\n" + QUOTE_END.strip()));
  }

  List<String> lines() {
    return Stream.concat(evidence.stream(), verdict.stream()).toList();
  }
}
