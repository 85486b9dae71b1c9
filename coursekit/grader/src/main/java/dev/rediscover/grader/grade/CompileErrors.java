package dev.rediscover.grader.grade;

import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.submission.BrokenFile;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Attributes failed exercises to the files that did not compile.
@NullMarked
final class CompileErrors {
  private CompileErrors() {}

  /// Marks a failed exercise as "does not compile" if it is written in one of the broken files, or
  /// if one of its tests reached a placeholder there.
  ///
  /// @param where see [Versions#where]
  static ExerciseGrade explain(ExerciseGrade grade, List<BrokenFile> broken, String where) {
    List<BrokenFile> needed = broken.stream().filter(file -> needs(grade, file)).toList();
    if (needed.isEmpty() || grade.state() == State.DONE || grade.state() == State.OUR_FAULT) {
      return grade;
    }
    // The first error may be in a helper class, which belongs to no exercise.
    Stream<BrokenFile> helpers = broken.stream().filter(file -> file.exercises().isEmpty());
    List<String> errors =
        Stream.concat(needed.stream(), helpers).map(BrokenFile::error).distinct().toList();
    return grade.withCompileError("it does not compile" + where + ": " + String.join("\n", errors));
  }

  private static boolean needs(ExerciseGrade grade, BrokenFile file) {
    return file.exercises().contains(grade.exercise())
        || grade.results().stream()
            .anyMatch(test ->
                test.verdict() == Verdict.NOT_DONE && file.exercises().contains(test.exercise()));
  }
}
