package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.tools.worker.Listed;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// The tests of one module that an assignment grades.
///
/// @param all in the order in which they run
/// @param isWholeModule whether the assignment leaves out none
@NullMarked
record GradedTests(List<Listed> all, boolean isWholeModule) {
  static GradedTests of(CourseModule module, Workbench bench, Assignment assignment) {
    List<Listed> all =
        bench.tests(module).stream().filter(test -> !test.exercise().isEmpty()).toList();
    Predicate<String> isGraded = assignment.isGraded();
    List<Listed> tests =
        module.isProject()
            ? StageGrading.select(all, isGraded)
            : all.stream().filter(test -> isGraded.test(test.exercise())).toList();
    if (tests.isEmpty() && assignment.week() > 0) {
      throw new IllegalArgumentException(
          "nothing of " + module.name() + " is selected in week " + assignment.week());
    }
    return new GradedTests(tests, assignment.week() == 0 && tests.size() == all.size());
  }

  /// In the order of the course.
  List<String> exercises() {
    return all.stream().map(Listed::exercise).distinct().sorted(ExerciseId.IN_ORDER).toList();
  }

  List<Listed> of(String exercise) {
    return all.stream().filter(test -> test.exercise().equals(exercise)).toList();
  }
}
