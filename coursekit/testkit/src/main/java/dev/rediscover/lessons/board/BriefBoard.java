package dev.rediscover.lessons.board;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.course.Lesson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// What replaces the board in watch mode, and below a report that leaves no room for it: a row of
/// status, and the next action.
@NullMarked
record BriefBoard(RunResult run, Lesson lesson, Surroundings around) {
  private static final int STATUS_ROWS_MAX = 3;
  private static final int TITLE_END = 54;

  /// The status and then `next`, the last lines of the full board.
  List<String> lines(List<String> next) {
    var lines = new ArrayList<String>();
    var rest = new ArrayList<>(withoutTest(next));
    for (ExerciseResult result : shown()) {
      lines.add(status(result));
      if (run.isWatched()) {
        rest.remove("next: " + title(result));
      }
    }
    lines.addAll(OtherTests.rows(run));
    lines.addAll(rest);
    return lines;
  }

  /// Omits the row `test`, because a report has its `replay`, and watch mode tests on every save.
  static List<String> withoutTest(List<String> next) {
    return next.stream()
        .filter(line -> !line.startsWith(Layout.row("test", "")))
        .map(BriefBoard::withoutPlaces)
        .toList();
  }

  /// The methods below a report lose their files and lines, unless they fit into one row.
  private static String withoutPlaces(String line) {
    String label = Layout.row("edit", "");
    if (!line.startsWith(label) || !line.contains(",\n") || !line.contains("(")) {
      return line;
    }
    String names = line.substring(label.length()).replaceAll("\\([^()]*\\)", "");
    return Layout.row("edit", names.replaceAll("\\s+", " "));
  }

  /// One result for each failing exercise, or else the first that is open, or else the last.
  private List<ExerciseResult> shown() {
    List<ExerciseResult> failing =
        run.numbered().stream()
            .flatMap(each -> each.firstFailure().map(check -> stepOf(each, check)).stream())
            .limit(STATUS_ROWS_MAX)
            .toList();
    if (!failing.isEmpty() || run.numbered().isEmpty()) {
      return failing;
    }
    Optional<ExerciseResult> open =
        run.withSteps().stream().filter(each -> !each.isGreen()).findFirst();
    ExerciseResult last = run.numbered().getLast();
    boolean isWhole = last.steps().isEmpty() || around.module().isWhole(last);
    return List.of(open.orElse(isWhole ? last : last.steps().getLast()));
  }

  private static ExerciseResult stepOf(ExerciseResult exercise, CheckResult check) {
    return exercise.steps().stream()
        .filter(step -> step.checks().contains(check))
        .findFirst()
        .orElse(exercise);
  }

  private String status(ExerciseResult result) {
    String left = result.state().mark + " " + title(result);
    return BoardRow.columns(
            left.length() > TITLE_END ? left.substring(0, TITLE_END - 1) + "…" : left,
            BoardRow.word(result, around),
            result.passed() + "/" + result.counted())
        .stripTrailing();
  }

  private String title(ExerciseResult result) {
    return (result.id() + " " + lesson.of(result.id()).title()).strip();
  }
}
