package dev.rediscover.tools.serve;

import dev.rediscover.lessons.board.Progress;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.progress.ExerciseSources;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The state of an exercise that has no placeholder left.
@NullMarked
enum ExerciseState {
  PASSED,
  /// The code has changed since its last test. It runs, so that an edit shows at the next start.
  UNTESTED,
  /// The current code has failed a test, so the reference runs.
  FAILED,
  /// The current code has failed a test, but runs because a handout lacks the reference.
  IRREPLACEABLE,
  /// The code passes its tests but fails those of its [Mixture], so the reference runs.
  INCOMPATIBLE;

  /// The written exercises of a module, except predictions and bug hunts.
  static Map<String, ExerciseState> of(Path module) {
    ExerciseSources code = ExerciseSources.of(module);
    Progress progress = Progress.read(module, Map.of());
    var states = new TreeMap<String, ExerciseState>(ExerciseId.IN_ORDER);
    for (String id : Lesson.read(module).sections().keySet()) {
      if (!ExerciseId.isQuestion(id) && code.isWritten(id)) {
        Progress.Result last = progress.results().get(id);
        boolean isTested = last != null && code.isCurrent(id, last.code());
        states.put(id, progress.isDone(id) ? PASSED : isTested ? FAILED : UNTESTED);
      }
    }
    return states;
  }
}
