package dev.rediscover.lessons.cli;

import dev.rediscover.lessons.LearnerPosition;
import dev.rediscover.lessons.Progress;
import dev.rediscover.lessons.Syllabus;
import dev.rediscover.lessons.progress.StateFile;
import dev.rediscover.lessons.project.OptionalStages;
import dev.rediscover.lessons.retired.RetiredExercises;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Finds the exercise that the learner should work on, from the results of earlier test runs.
@NullMarked
final class NextExercise {
  private NextExercise() {}

  /// The next exercise or step of the whole course. After the core path of a module comes that of
  /// the next one, unless the learner is working on an optional exercise.
  ///
  /// @param options may select a server of the project, which has its own progress
  static Target of(Catalog catalog, Map<String, String> options) {
    return firstOpenStep(catalog, inCourse(catalog, options));
  }

  private static Target inCourse(Catalog catalog, Map<String, String> options) {
    Path module = lastWorkedOn(catalog.modules(), options);
    Target here = in(catalog, new Target(module, 0, ""), options);
    boolean isBegun =
        LearnerPosition.read(module, options).filter(here.exercise()::equals).isPresent();
    List<Path> weeks = catalog.weekModules();
    if (!weeks.contains(module) || isOpenCore(here) || (isBegun && isOpen(here))) {
      return here;
    }
    return weeks.subList(weeks.indexOf(module) + 1, weeks.size()).stream()
        .map(later -> in(catalog, new Target(later, 0, ""), options))
        .filter(NextExercise::isOpenCore)
        .findFirst()
        .orElse(here);
  }

  /// The next exercise or step within what a word names, or of the whole course for an empty word.
  static Target of(Catalog catalog, String word, Map<String, String> options) {
    if (word.isEmpty()) {
      return of(catalog, options);
    }
    Target scope = Target.of(catalog, word);
    return scope.exercise().isEmpty() ? firstOpenStep(catalog, in(catalog, scope, options)) : scope;
  }

  private static Target firstOpenStep(Catalog catalog, Target target) {
    Path module = target.module();
    String id =
        catalog.lesson(module).firstOpenStep(target.exercise(), Progress.read(module)::isDone);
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

  private static Target in(Catalog catalog, Target scope, Map<String, String> options) {
    Path module = scope.module();
    boolean isWholeModule = scope.week() == 0;
    Optional<String> last = LearnerPosition.read(module, options);
    Progress progress = Progress.read(module, options);
    // An optional stage is next only if the learner has named it or is in the middle of it.
    Predicate<String> isBegun = id -> last.equals(Optional.of(id)) && !progress.isDone(id);
    List<String> ids =
        catalog.ids(module).stream()
            .filter(scope::includes)
            .filter(id -> !isWholeModule || !OptionalStages.contains(id) || isBegun.test(id))
            .toList();
    if (ids.isEmpty()) {
      throw new UsageError(catalog.name(module) + " has no exercises yet.");
    }
    String position = last.filter(ids::contains).orElse(ids.getFirst());
    List<String> open = ids.stream().filter(Predicate.not(progress::isDone)).toList();
    var retired = new RetiredExercises(module);
    Optional<String> next =
        new Syllabus(module).next(position, open).map(id -> retired.startFor(id, progress));
    return new Target(module, 0, next.orElse(ids.getLast()));
  }

  private static boolean isOpen(Target target) {
    return new RetiredExercises(target.module())
        .isOpen(target.exercise(), Progress.read(target.module()));
  }

  private static boolean isOpenCore(Target target) {
    return isOpen(target) && !new Syllabus(target.module()).isOptional(target.exercise());
  }
}
