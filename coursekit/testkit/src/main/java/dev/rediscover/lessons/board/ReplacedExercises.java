package dev.rediscover.lessons.board;

import dev.rediscover.lessons.Progress;
import dev.rediscover.lessons.Syllabus;
import dev.rediscover.lessons.retired.RetiredCode;
import dev.rediscover.lessons.retired.RetiredExercises;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// Chooses where a learner continues who was partway through a week when it was replaced.
@NullMarked
public final class ReplacedExercises {
  private ReplacedExercises() {}

  /// The exercise to suggest for `id`. That is an earlier one if only its retired version is
  /// solved, because the new exercises cannot build on retired classes that are not given code.
  public static String startFor(Path module, String id) {
    var retired = new RetiredExercises(module);
    if (!retired.isInUse()) {
      return id;
    }
    RetiredCode code = retired.code();
    boolean runsOldTests = code.written().contains(id) && code.onlyRetired().contains(id);
    if (!code.exercises().contains(id) || runsOldTests) {
      return id;
    }
    Progress progress = Progress.read(module);
    var syllabus = new Syllabus(module);
    return code.exercises().stream()
        .takeWhile(earlier -> !earlier.equals(id))
        .filter(earlier -> !syllabus.isOptional(earlier) && code.givenFiles(earlier).isEmpty())
        .filter(earlier -> progress.hasRetiredPass(earlier) && !progress.hasPassed(earlier))
        .findFirst()
        .orElse(id);
  }

  /// Whether an exercise is unfinished, or an unfinished one needs its new version.
  public static boolean isOpen(Path module, Progress progress, String id) {
    return !progress.isDone(id)
        || (progress.hasRetiredPass(id)
            && new RetiredExercises(module)
                .code().exercises().stream()
                    .anyMatch(
                        later -> !progress.isDone(later) && startFor(module, later).equals(id)));
  }
}
