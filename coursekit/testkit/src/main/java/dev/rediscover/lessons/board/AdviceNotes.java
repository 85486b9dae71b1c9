package dev.rediscover.lessons.board;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.ProjectTrack;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The lines of the board about advisory checks that a finished exercise fails.
@NullMarked
final class AdviceNotes {
  private AdviceNotes() {}

  /// The report of the first such check is left out while a required one fails.
  ///
  /// @param screen the part of the screen for these lines
  static List<String> of(RunResult run, Story story, ScreenSize screen) {
    List<ExerciseResult> advised =
        run.numbered().stream().filter(ExerciseResult::hasAdvice).toList();
    if (advised.isEmpty()) {
      return List.of();
    }
    String text =
        "A check of "
            + ProgressNotes.list(advised.stream().map(ExerciseResult::id).toList())
            + " fails, but costs no points, because it is newer than your class."
            + (ProjectTrack.isModule(run.folder())
                ? ""
                : " Your own server uses an exercise only if it passes every check.");
    var lines = new ArrayList<>(List.of(Layout.row("advice", text)));
    if (run.checks().noneMatch(check -> check.outcome().isFailure())) {
      var first = new ExerciseResult(advised.getFirst().id(), advised.getFirst().advice());
      first
          .firstFailure()
          .ifPresent(check -> {
            lines.add("");
            Report report = story.report(first, check, screen.room() - screen.height(lines), false);
            lines.addAll(0, report.evidence());
            lines.addAll(report.verdict());
          });
    }
    return List.copyOf(lines);
  }
}
