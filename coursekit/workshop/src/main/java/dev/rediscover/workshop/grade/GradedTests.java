package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.ExerciseId;
import dev.rediscover.lessons.worker.Listed;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.proof.Workbench;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The tests of one module that an assignment grades.
///
/// @param current in the order in which they run
/// @param retired the tests of the exercises' retired versions, by exercise
/// @param isWholeModule whether the assignment leaves out none
@NullMarked
record GradedTests(List<Listed> current, Map<String, List<Listed>> retired, boolean isWholeModule) {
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
    Set<String> exercises = tests.stream().map(Listed::exercise).collect(Collectors.toSet());
    Map<String, List<Listed>> retired =
        bench.retiredTests(module).stream()
            .filter(_ -> !assignment.withholds(module))
            .filter(test -> exercises.contains(test.exercise()))
            .collect(Collectors.groupingBy(Listed::exercise));
    return new GradedTests(tests, retired, assignment.week() == 0 && tests.size() == all.size());
  }

  /// In the order of the course.
  List<String> exercises() {
    return current.stream().map(Listed::exercise).distinct().sorted(ExerciseId.IN_ORDER).toList();
  }

  List<Listed> of(String exercise) {
    return current.stream().filter(test -> test.exercise().equals(exercise)).toList();
  }

  List<Listed> withRetired() {
    return Stream.concat(current.stream(), retired.values().stream().flatMap(List::stream))
        .toList();
  }
}
