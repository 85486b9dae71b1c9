package dev.rediscover.workshop.proof;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.lessons.source.Region;
import dev.rediscover.tools.worker.Job;
import dev.rediscover.tools.worker.Listed;
import dev.rediscover.workshop.lesson.LessonCheck;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A job on an exercise that is solved up to one step. It also runs the tests of the following
/// step, which saves a compilation.
///
/// @param id the step, such as `4.2.1`
/// @param own the step's tests, which must pass
/// @param next the tests of the following step, which must not all pass; none if it has no methods
@NullMarked
record StepTrial(String id, Job job, List<String> own, List<String> next) {
  /// One trial for each step of an exercise that has tests.
  ///
  /// @param done the exercise and its prerequisites
  static List<StepTrial> of(
      CourseModule module, Workbench bench, String exercise, Set<String> done) {
    List<Set<Region>> regions = LessonCheck.regionsByStep(module, bench.tree(module), exercise);
    var trials = new ArrayList<StepTrial>();
    for (int step = 1; step <= regions.size(); step++) {
      List<String> own = testsOf(bench.tests(module), exercise, step);
      boolean nextHasCode = step < regions.size() && !regions.get(step).isEmpty();
      List<String> next =
          nextHasCode ? testsOf(bench.tests(module), exercise, step + 1) : List.of();
      // A job without test names would run the whole module.
      if (!own.isEmpty()) {
        var later = new HashSet<Region>();
        regions.subList(step, regions.size()).forEach(later::addAll);
        Map<String, String> sources = bench.tree(module).textsWith(done, later);
        Job job =
            bench
                .job(module)
                .withTests(Stream.concat(own.stream(), next.stream()).toList())
                .withSources(String.join(", ", done) + " up to step " + step, sources);
        trials.add(new StepTrial(exercise + "." + step, job, own, next));
      }
    }
    return trials;
  }

  private static List<String> testsOf(List<Listed> tests, String exercise, int step) {
    return tests.stream()
        .filter(test -> test.exercise().equals(exercise) && test.step() == step)
        .map(Listed::test)
        .toList();
  }
}
