package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.grade.Records.Judged;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.Penalties;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.grader.submission.Submission.Sources;
import dev.rediscover.lessons.course.Syllabus;
import dev.rediscover.tools.worker.Listed;
import dev.rediscover.tools.worker.TestResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Turns the test results of one version of a submission into points.
///
/// @param excluded the tests that fail on the reference solution
@NullMarked
record Scoring(
    CourseModule module,
    Settings settings,
    Assignment assignment,
    GradedTests tests,
    Set<String> excluded) {

  /// The graded exercises of the core path that can earn points.
  Set<String> core() {
    var syllabus = new Syllabus(module.home(), assignment.rules().points());
    return tests.exercises().stream()
        .filter(id -> !counting(id).isEmpty() && points(id) > 0)
        .filter(id -> module.firstWeek() == 0 || !syllabus.isOptional(id))
        .collect(Collectors.toSet());
  }

  /// The names of an exercise's tests that are not excluded.
  List<String> counting(String id) {
    return tests.of(id).stream().map(Listed::test).filter(one -> !excluded.contains(one)).toList();
  }

  private double points(String id) {
    int own = tests.of(id).stream().mapToInt(Listed::points).max().orElse(0);
    return settings.points().getOrDefault(id, (double) assignment.rules().points().points(id, own));
  }

  /// The grade of these exercises.
  WeekGrade grade(Sources sources, Judged judged, Set<String> ids, Versions history) {
    Map<String, TestResult> results =
        judged.results().stream().collect(Collectors.toMap(TestResult::test, result -> result));
    boolean isThere = !sources.files().isEmpty() || !sources.problem().isEmpty();
    var exercises = new ArrayList<ExerciseGrade>();
    var notes = new ArrayList<>(sources.notes());
    String where = history.where(sources.files());
    for (String id : tests.exercises().stream().filter(ids::contains).toList()) {
      List<String> counting = counting(id);
      if (!judged.problem().isEmpty() && !counting.isEmpty()) {
        exercises.add(ExerciseGrade.notRun(id, points(id), counting, isThere, judged.problem()));
      } else {
        List<TestResult> own = counting.stream().map(results::get).toList();
        own = module.isProject() ? StageGrading.withUnreached(id, own) : own;
        var grade = ExerciseGrade.of(id, points(id), own, settings.partialPercent());
        exercises.add(CompileErrors.explain(grade, judged.broken(), where));
      }
    }
    notes.addAll(judged.notes());
    judged.broken().forEach(file -> notes.add(file.note(where)));
    return week(exercises, judged.problem(), notes);
  }

  /// The grade of a submission on which the grader failed.
  WeekGrade failed(Sources sources, String why) {
    String problem = "the grader failed: " + why;
    return week(
        tests.exercises().stream().map(id -> ExerciseGrade.ourFault(id, problem)).toList(),
        problem,
        sources.notes());
  }

  private WeekGrade week(List<ExerciseGrade> exercises, String problem, List<String> notes) {
    double weight = settings.weights().getOrDefault(module.key(), 1.0);
    return new WeekGrade(
        assignment.title(module), weight, exercises, problem, List.copyOf(notes), Penalties.NONE);
  }
}
