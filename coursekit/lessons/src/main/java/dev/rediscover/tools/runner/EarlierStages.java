package dev.rediscover.tools.runner;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.board.Progress;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.project.OptionalStages;
import dev.rediscover.tools.workspace.Workspace;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The stages that watch mode reruns after the current one, and its summary of their results.
@NullMarked
public final class EarlierStages {
  private EarlierStages() {}

  /// The stages that `./course test` runs before the given one. A guided exercise has none.
  public static List<String> of(String stage, List<String> stages) {
    if (!ProjectTrack.isStage(stage)) {
      return List.of();
    }
    boolean isOptional = OptionalStages.contains(stage);
    return stages.stream()
        .filter(other -> other.compareTo(stage) < 0)
        .filter(other -> ProjectTrack.isSimulated(other) == ProjectTrack.isSimulated(stage))
        .filter(other -> !isOptional || ProjectTrack.week(other) <= OptionalStages.BASE_WEEK)
        .toList();
  }

  /// Names one stage, or the first and the last of several.
  public static String range(List<String> stages) {
    return stages.getFirst() + (stages.size() == 1 ? "" : " to " + stages.getLast());
  }

  /// A few lines only, so that the result of the current stage stays on the screen.
  ///
  /// @param output what the run printed
  public static List<String> summary(
      Workspace workspace, List<String> stages, boolean isGreen, List<String> output) {
    if (isGreen) {
      return List.of("✓ No regression in " + range(stages) + ".");
    }
    Progress progress = workspace.progress();
    Optional<String> failed =
        stages.stream()
            .filter(stage -> progress.results().containsKey(stage) && !progress.isDone(stage))
            .findFirst();
    String headline =
        failed
            .map(stage -> stage + " " + Lesson.read(workspace.module()).of(stage).title())
            .map(title -> "✗ An earlier stage fails: " + title)
            .orElse("✗ The earlier stages did not finish.");
    String command =
        CourseCommand.of("test", failed.orElse(stages.getLast()))
            + CourseCommand.options(workspace.server().flags());
    String replay =
        output.stream()
            .flatMap(String::lines)
            .filter(line -> line.strip().startsWith("replay "))
            .findFirst()
            .orElse(Layout.row("test", command));
    return List.of(headline, replay);
  }
}
