package dev.rediscover.lessons.board;

import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.Syllabus;
import dev.rediscover.lessons.progress.ExerciseSources;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Decides the exit status of a test run. Every check must pass, except that a learner's week or
/// module may leave optional exercises unstarted.
@NullMarked
public final class RunVerdict {
  private RunVerdict() {}

  public static boolean succeeds(RunResult run) {
    return blockers(run).isEmpty();
  }

  /// The results that make the run fail.
  static List<ExerciseResult> blockers(RunResult run) {
    List<ExerciseResult> open = run.exercises().stream().filter(each -> !each.isGreen()).toList();
    if (!run.learners() || run.isFocused()) {
      return open;
    }
    var syllabus = new Syllabus(run.folder());
    return open.stream()
        .filter(each -> isRequired(run, syllabus, each.id()) || !isUnstarted(run, each))
        .toList();
  }

  private static boolean isRequired(RunResult run, Syllabus syllabus, String id) {
    return ExerciseId.week(id) == 0
        || !syllabus.isOptional(id)
        || run.selection().exercises().stream().map(ExerciseId::exercise).anyMatch(id::equals);
  }

  /// Some checks of an untouched exercise may pass on the code of other exercises.
  private static boolean isUnstarted(RunResult run, ExerciseResult exercise) {
    return switch (exercise.state()) {
      case NOT_STARTED, WAITS -> true;
      case BEGUN -> ExerciseSources.of(run.folder()).isUntouched(exercise.id());
      default -> false;
    };
  }
}
