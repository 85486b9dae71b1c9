package dev.rediscover.lessons.board;

import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.lessons.CheckFailed.Kind;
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
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Chooses the failed checks that the board shows in full: at most one for each fault.
///
/// @param lead the check to report first, or null for the simplest of the earliest exercise
/// @param isInView whether the report of `lead` is already on the screen
/// @param rowsBelow the rows of other output below that report
@NullMarked
record FailureScreens(
    RunResult run,
    Story story,
    ScreenSize screen,
    @Nullable CheckResult lead,
    boolean isInView,
    int rowsBelow) {
  private static final int NAMES_MAX = 3;

  private record Failure(ExerciseResult exercise, CheckResult check) {}

  /// The reports that have yet to be printed and then the board, so that the first report's verdict
  /// stays in view. The run has a failure.
  ///
  /// @param warnings what to keep if `brief` has to replace the board
  List<String> above(List<String> board, List<String> warnings, List<String> brief) {
    List<List<Failure>> faults = List.copyOf(byFault());
    Failure first = faults.getFirst().getFirst();
    List<String> report = report(first);
    boolean isPrinted = isInView && first.check().equals(lead);
    int room = screen.room() - (isPrinted ? rowsBelow : 0);
    List<String> counted = summary(faults.getFirst().size() - 1, rest(faults), 0);
    var end = new ArrayList<>(board);
    if (run.isWatched() || rows(report) + rows(counted) + rows(board) > room) {
      end = new ArrayList<>(warnings);
      end.addAll(withoutRepeats(brief, report));
    }
    int verdictRows = rows(story.report(first.exercise(), first.check()).verdict()) + 1;
    if (verdictRows + rows(end) > room) {
      List<String> last = withoutRepeats(brief, report);
      Report tight = tightened(first, warnings, last);
      var lines = new ArrayList<>(isPrinted ? List.of() : tight.evidence());
      List<String> again =
          Stream.of(warnings, tight.verdict(), List.of(""), last).flatMap(List::stream).toList();
      // A screen that is too small for the verdict gains nothing from a second copy.
      boolean fits = rows(again) - rows(warnings) <= screen.room();
      if (!isPrinted || fits || rows(again) < verdictRows + rowsBelow + rows(end)) {
        lines.addAll(again);
        return lines;
      }
    }
    List<String> reports = run.isWatched() ? report : reports(faults, room - rows(end));
    var lines = new ArrayList<>(reports.subList(isPrinted ? report.size() : 0, reports.size()));
    lines.addAll(end);
    return lines;
  }

  /// Makes room for the warnings, which scroll off first if they take half of the screen.
  private Report tightened(Failure failure, List<String> warnings, List<String> brief) {
    int room = screen.room() - rows(brief) - 1;
    room -= rows(warnings) < room / 2 ? rows(warnings) : 0;
    return story.report(failure.exercise(), failure.check(), room);
  }

  private static List<String> withoutRepeats(List<String> lines, List<String> report) {
    return lines.stream().filter(line -> !report.contains(line)).toList();
  }

  private static List<List<Failure>> rest(List<List<Failure>> faults) {
    return faults.subList(1, faults.size());
  }

  private int rows(List<String> lines) {
    return screen.height(lines);
  }

  /// The first report, as many others as fit, and a count of the rest if that fits.
  private List<String> reports(List<List<Failure>> faults, int rowsMax) {
    Failure first = faults.getFirst().getFirst();
    var lines = new ArrayList<>(report(first));
    var exercises = new HashSet<>(Set.of(first.exercise().id()));
    var hidden = new ArrayList<>(rest(faults));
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
    for (int names = NAMES_MAX; names >= 0; names--) {
      List<String> summary = summary(repeats, hidden, names);
      if (rows(lines) + rows(summary) <= rowsMax) {
        lines.addAll(summary);
        break;
      }
    }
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
    return row(rows, Kind.DIFF)
        .map(diff -> failure.exercise().id() + " " + Difference.withoutPosition(diff))
        .or(() -> row(rows, Kind.RULE))
        .orElse(check.testName());
  }

  private static Optional<String> row(List<CheckFailed.Row> rows, Kind kind) {
    return rows.stream().filter(r -> r.kind() == kind).map(CheckFailed.Row::text).findFirst();
  }

  private static String more(int count) {
    return count + (count == 1 ? " more check fails" : " more checks fail");
  }
}
