package dev.rediscover.tools.cli;

import dev.rediscover.lessons.board.CoursePath;
import dev.rediscover.lessons.board.CoursePath.Stop;
import dev.rediscover.lessons.board.LearnerPosition;
import dev.rediscover.lessons.board.Progress;
import dev.rediscover.lessons.course.Syllabus;
import dev.rediscover.lessons.progress.StateFile;
import dev.rediscover.lessons.project.OptionalStages;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Chooses a command's exercise, by applying the [CoursePath] to the results of earlier test runs.
@NullMarked
final class NextExercise {
  private NextExercise() {}

  /// The next exercise or step of the whole course, or at its end the one that was tested last.
  ///
  /// @param options may select a server of the project, which has its own progress
  static Target of(Catalog catalog, Map<String, String> options) {
    return of(catalog, "", options);
  }

  /// The next exercise or step within what a word names, or of the whole course for an empty word.
  static Target of(Catalog catalog, String word, Map<String, String> options) {
    Target scope = scope(catalog, word, options);
    if (!scope.exercise().isEmpty()) {
      return scope;
    }
    Path module = scope.module();
    Optional<Stop> next = path(catalog, word, options).next();
    String position = position(catalog, scope, options);
    if (!word.isEmpty()) {
      // The path may leave what the learner has named, which can still have other exercises.
      List<String> rest =
          open(catalog, module, options).stream()
              .filter(
                  id -> scope.includes(id) && (scope.week() > 0 || !OptionalStages.contains(id)))
              .toList();
      next =
          next.filter(stop -> stop.module().equals(module) && scope.includes(stop.exercise()))
              .or(() -> new Syllabus(module).next(position, rest).map(id -> new Stop(module, id)));
    }
    return next.map(stop -> firstOpenStep(catalog, stop)).orElse(new Target(module, 0, position));
  }

  /// The path from the learner's position in a week or module, or in the course for an empty word.
  static CoursePath path(Catalog catalog, String word, Map<String, String> options) {
    Target scope = scope(catalog, word, options);
    Path module = scope.module();
    return new CoursePath(
        module, position(catalog, scope, options), open(catalog, module, options));
  }

  static Target firstOpenStep(Catalog catalog, Stop stop) {
    Path module = stop.module();
    String id =
        catalog.lesson(module).firstOpenStep(stop.exercise(), Progress.read(module)::isDone);
    return new Target(module, 0, id);
  }

  /// The module in which the learner's own code was tested last, or else the first one.
  static Path lastWorkedOn(List<Path> modules, Map<String, String> options) {
    return modules.stream()
        .max(
            Comparator.comparingLong(
                m -> StateFile.POSITION.path(m, options).toFile().lastModified()))
        .orElseThrow(() -> new UsageError("This folder contains no week of the course."));
  }

  private static Target scope(Catalog catalog, String word, Map<String, String> options) {
    return word.isEmpty()
        ? new Target(lastWorkedOn(catalog.modules(), options), 0, "")
        : Target.of(catalog, word);
  }

  private static String position(Catalog catalog, Target scope, Map<String, String> options) {
    List<String> ids = catalog.ids(scope.module()).stream().filter(scope::includes).toList();
    if (ids.isEmpty()) {
      throw new UsageError(catalog.name(scope.module()) + " has no exercises yet.");
    }
    return LearnerPosition.read(scope.module(), options)
        .filter(ids::contains)
        .orElse(ids.getFirst());
  }

  private static List<String> open(Catalog catalog, Path module, Map<String, String> options) {
    Progress progress = Progress.read(module, options);
    return catalog.ids(module).stream().filter(Predicate.not(progress::isDone)).toList();
  }
}
