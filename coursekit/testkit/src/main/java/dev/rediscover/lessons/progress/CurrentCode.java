package dev.rediscover.lessons.progress;

import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.project.ProjectServer;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Chooses the kind of [LearnerCode] for a module.
@NullMarked
public final class CurrentCode {
  private CurrentCode() {}

  /// The current code of a module, or of the project's server that the options select.
  public static LearnerCode of(Path module, Map<String, String> options) {
    return ProjectTrack.isModule(module)
        ? new ServerSources(module, ProjectServer.of(module, options))
        : ExerciseSources.of(module);
  }
}
