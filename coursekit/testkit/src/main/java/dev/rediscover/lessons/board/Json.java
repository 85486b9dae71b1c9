package dev.rediscover.lessons.board;

import java.util.List;
import java.util.Locale;

/// The machine-readable report of a run, `target/board.json`, for whoever grades many of them.
public final class Json {
  private Json() {}

  /// Whether the run of this report exits with status 0.
  public static boolean isSuccess(String report) {
    return report.contains("\"success\": true");
  }

  public static String of(RunResult run) {
    return of(run, Surroundings.NONE.progress());
  }

  /// The report, including the points that retired versions have earned in `progress`.
  public static String of(RunResult run, Progress progress) {
    var numbered = run.numbered();
    return String.format(
        Locale.ROOT,
        """
        {
          "module": %s,
          "green": %s,
          "success": %s,
          "partial": %s,
          "tests": %d,
          "failed": %d,
          "skipped": %d,
          "points": %d,
          "pointsMax": %d,
          "exercises": [%s]
        }
        """,
        text(run.module()),
        run.isGreen(),
        RunVerdict.succeeds(run),
        run.partial(),
        run.tests(),
        run.failed(),
        run.skipped(),
        numbered.stream().mapToInt(exercise -> earned(run, exercise, progress)).sum(),
        numbered.stream().mapToInt(ExerciseResult::points).sum(),
        joined(
            run.exercises().stream().map(exercise -> exercise(run, exercise, progress)).toList(),
            "\n    "));
  }

  /// An exercise of which only some steps were selected is at best begun.
  private static ExerciseResult.State state(RunResult run, ExerciseResult exercise) {
    boolean isPart = run.namesSteps() && !run.selection().includes(exercise.id());
    return isPart && exercise.state() == ExerciseResult.State.DONE
        ? ExerciseResult.State.BEGUN
        : exercise.state();
  }

  private static int earned(RunResult run, ExerciseResult exercise, Progress progress) {
    return progress.hasPoints(exercise.id(), state(run, exercise)) ? exercise.points() : 0;
  }

  private static String exercise(RunResult run, ExerciseResult exercise, Progress progress) {
    return String.format(
        Locale.ROOT,
        """
        {"id": %s, "state": %s, "waitsFor": %s, "points": %d, "pointsMax": %d, "checks": [%s]}\
        """,
        text(exercise.id()),
        text(state(run, exercise).word),
        text(exercise.waitsFor()),
        earned(run, exercise, progress),
        exercise.points(),
        joined(exercise.checks().stream().map(Json::check).toList(), "\n      "));
  }

  private static String check(CheckResult check) {
    return String.format(
        Locale.ROOT,
        "{\"test\": %s, \"outcome\": %s, \"reason\": %s}",
        text(check.testName()),
        text(check.outcome().word()),
        text(reason(check)));
  }

  private static String reason(CheckResult check) {
    boolean said = check.thrown() != null && check.thrown().getMessage() != null;
    return check.reason().isEmpty() && said ? check.thrown().getMessage() : check.reason();
  }

  private static String joined(List<String> parts, String lead) {
    return String.join(",", parts.stream().map(part -> lead + part).toList());
  }

  private static String text(String text) {
    var out = new StringBuilder("\"");
    for (char letter : text.toCharArray()) {
      switch (letter) {
        case '"' -> out.append("\\\"");
        case '\\' -> out.append("\\\\");
        case '\n' -> out.append("\\n");
        default -> {
          if (letter < ' ' || Character.isSurrogate(letter)) {
            out.append(String.format(Locale.ROOT, "\\u%04x", (int) letter));
          } else {
            out.append(letter);
          }
        }
      }
    }
    return out.append('"').toString();
  }
}
