package dev.rediscover.lessons.board;

import static dev.rediscover.lessons.board.ShortReport.rows;

import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.lessons.Difference;
import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.Message;
import dev.rediscover.lessons.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Chooses the failed checks that the board shows in full: at most one for each fault.
///
/// @param printed the check whose screen is already in view, or null
/// @param otherRows the rows that warnings and the tests' output take
@NullMarked
record FailureScreens(RunResult run, Story story, @Nullable CheckResult printed, int otherRows) {
  /// The rows for the reports and the board of a focused run. A 30-row terminal then has room for
  /// watch mode's keys and the cursor.
  private static final int SCREEN_ROWS = 28;

  /// The rows for the reports alone, above the long board of a week or module.
  private static final int REPORT_ROWS = 40;

  /// The rows of the board that give way to a long report, in order: blank lines, the project's
  /// weeks, the steps and stages that do not fail, what the report repeats, notes on other
  /// exercises, the headings, and the failing steps.
  private static final List<String> DISPENSABLE =
      List.of(
          "",
          "(Week|Optional) .* stages",
          "(  · |· p\\d).*",
          "(  ✓ |✓ p\\d).*",
          "(?s)  (read|test) .*",
          "(?s)(stale:|  retest) .*",
          "Week \\d: .*|  \\* optional",
          "\\S+  +(\\d+ of \\d+ exercises, .*|selected steps only)",
          "  ✗ .*");

  private static final int NAMES_MAX = 3;

  private record Failure(ExerciseResult exercise, CheckResult check) {}

  /// The reports that have yet to be printed, and then the board.
  List<String> above(List<String> board) {
    List<List<Failure>> faults = List.copyOf(byFault());
    if (faults.isEmpty()) {
      return board;
    }
    int room = run.isFocused() ? SCREEN_ROWS - otherRows - rows(board) : REPORT_ROWS;
    var lines = new ArrayList<>(reports(faults, room));
    int excess = run.isFocused() ? rows(lines) - room : 0;
    Failure first = faults.getFirst().getFirst();
    if (first.check().equals(printed)) {
      lines.subList(0, report(first).size()).clear();
    }
    lines.addAll(shortened(board, excess));
    return lines;
  }

  /// Makes room for a long report.
  private static List<String> shortened(List<String> board, int excess) {
    var lines = new ArrayList<>(board);
    for (String dispensable : DISPENSABLE) {
      if (rows(board) - rows(lines) < excess) {
        lines.removeIf(line -> line.matches(dispensable));
      }
    }
    if (rows(board) - rows(lines) < excess) {
      lines.replaceAll(line -> line.replaceFirst("(?s)^(  edit .*?\\)),.*\n.*", "$1, …"));
    }
    return lines;
  }

  /// The first report, as many others as fit, and a count of the remaining failures.
  private List<String> reports(List<List<Failure>> faults, int rowsMax) {
    Failure first = faults.getFirst().getFirst();
    var lines = new ArrayList<>(report(first));
    var exercises = new HashSet<>(Set.of(first.exercise().id()));
    var hidden = new ArrayList<>(faults.subList(1, faults.size()));
    int repeats = faults.getFirst().size() - 1;
    for (List<Failure> same : List.copyOf(hidden)) {
      List<String> report = report(same.getFirst());
      List<List<Failure>> rest = hidden.stream().filter(other -> !other.equals(same)).toList();
      int needed = rows(report) + rows(summary(repeats + same.size() - 1, rest, 0));
      if (rows(lines) + needed <= rowsMax
          && (exercises.add(same.getFirst().exercise().id()) || run.isFocused())) {
        lines.addAll(report);
        repeats += same.size() - 1;
        hidden.remove(same);
      }
    }
    int names = NAMES_MAX;
    while (names > 0 && rows(lines) + rows(summary(repeats, hidden, names)) > rowsMax) {
      names--;
    }
    lines.addAll(summary(repeats, hidden, names));
    return lines;
  }

  private List<String> report(Failure failure) {
    var lines = new ArrayList<>(story.lines(failure.exercise(), failure.check()));
    lines.add("");
    return lines;
  }

  /// Counts the failures without a report, and names a check for up to `names` hidden faults.
  private static List<String> summary(int repeats, List<List<Failure>> hidden, int names) {
    int others = hidden.stream().mapToInt(List::size).sum();
    if (others == 0) {
      return repeats == 0 ? List.of() : List.of(more(repeats) + " in the same way.", "");
    }
    String same = repeats == 0 ? "." : ", " + repeats + " of them in the same way.";
    var lines = new ArrayList<>(List.of(more(repeats + others) + same));
    if (names > 0) {
      List<String> tests =
          hidden.stream().limit(names).map(each -> each.getFirst().check().testName()).toList();
      lines.add(Layout.row("see also", String.join("\n", tests)));
    }
    lines.add("");
    return lines;
  }

  private Collection<List<Failure>> byFault() {
    var failures = new ArrayList<Failure>();
    for (ExerciseResult exercise : run.exercises()) {
      for (CheckResult check : exercise.checks()) {
        if (check.outcome().isFailure()) {
          failures.add(check.equals(printed) ? 0 : failures.size(), new Failure(exercise, check));
        }
      }
    }
    var faults = new LinkedHashMap<String, List<Failure>>();
    for (Failure failure : failures) {
      faults.computeIfAbsent(fault(failure), _ -> new ArrayList<>()).add(failure);
    }
    return faults.values();
  }

  /// What identifies a fault: the place of a crash, else the first difference, else the rule.
  private String fault(Failure failure) {
    CheckResult check = failure.check();
    if (check.outcome() != Outcome.WRONG) {
      return story.crash(check);
    }
    List<CheckFailed.Row> rows = Message.rows(check.thrown());
    return row(rows, Difference.LABEL)
        .map(diff -> failure.exercise().id() + " " + Difference.withoutPosition(diff))
        .or(() -> row(rows, "rule"))
        .orElse(check.testName());
  }

  private static Optional<String> row(List<CheckFailed.Row> rows, String label) {
    return rows.stream()
        .filter(r -> r.label().equals(label))
        .map(CheckFailed.Row::text)
        .findFirst();
  }

  private static String more(int count) {
    return count + (count == 1 ? " more check fails" : " more checks fail");
  }
}
