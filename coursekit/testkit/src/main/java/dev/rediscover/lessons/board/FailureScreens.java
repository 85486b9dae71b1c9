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
/// @param lead the check to report first, or null for the simplest of the earliest exercise
/// @param isInView whether the report of `lead` is already on the screen
/// @param otherRows the rows that the tests' output and watch mode take
@NullMarked
record FailureScreens(
    RunResult run, Story story, @Nullable CheckResult lead, boolean isInView, int otherRows) {
  private static final int TERMINAL_ROWS = 30;

  /// The rows for the reports and the lines below them, which leave room for watch mode's
  /// keys and the cursor.
  private static final int SCREEN_ROWS = TERMINAL_ROWS - 2;

  /// The rows for the reports alone, above the long board of the project track.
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

  /// What else gives way, in order, if the screen is still too tall: blank lines, notes on
  /// untested code and on checks that did not run, and the pointers to the next step.
  private static final List<String> LAST_RESORT =
      List.of(
          "",
          "! Your code for .*|  test it .*",
          "\\d+ checks? (was|were) not run: .*",
          "(?s)  edit .*",
          "next: .*");

  private static final int NAMES_MAX = 3;

  private record Failure(ExerciseResult exercise, CheckResult check) {}

  /// The warnings, the reports that have yet to be printed, and then the board.
  List<String> between(List<String> warnings, List<String> board) {
    var lines = new ArrayList<>(warnings);
    List<List<Failure>> faults = List.copyOf(byFault());
    if (faults.isEmpty()) {
      lines.addAll(board);
      return lines;
    }
    boolean isOneScreen = run.isFocused() || story.mustFitScreen();
    int room = isOneScreen ? SCREEN_ROWS - otherRows - rows(warnings) - rows(board) : REPORT_ROWS;
    List<String> reports = reports(faults, room);
    Failure first = faults.getFirst().getFirst();
    int inView = isInView && first.check().equals(lead) ? report(first).size() : 0;
    lines.addAll(reports.subList(inView, reports.size()));
    lines.addAll(shortened(board, isOneScreen ? rows(reports) - room : 0));
    int height = rows(reports.subList(0, inView)) + otherRows + rows(lines);
    return story.mustFitScreen() ? without(LAST_RESORT, lines, height - TERMINAL_ROWS) : lines;
  }

  /// Makes room for a long report.
  private static List<String> shortened(List<String> board, int excess) {
    List<String> lines = without(DISPENSABLE, board, excess);
    if (rows(board) - rows(lines) < excess) {
      lines.replaceAll(line -> line.replaceFirst("(?s)^(  edit .*?\\)),.*\n.*", "$1, …"));
    }
    return lines;
  }

  /// Removes the lines that match one pattern after another, until `excess` rows are gone.
  private static List<String> without(List<String> patterns, List<String> all, int excess) {
    var lines = new ArrayList<>(all);
    for (String pattern : patterns) {
      if (rows(all) - rows(lines) < excess) {
        lines.removeIf(line -> line.matches(pattern));
      }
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
      for (CheckResult check : exercise.simplestFirst().toList()) {
        if (check.outcome().isFailure()) {
          failures.add(check.equals(lead) ? 0 : failures.size(), new Failure(exercise, check));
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
