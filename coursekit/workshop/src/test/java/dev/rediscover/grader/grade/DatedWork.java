package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.roster.Extensions;
import dev.rediscover.grader.roster.Lateness;
import dev.rediscover.grader.roster.Roster;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.Penalties;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.grader.submission.Submission;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/// Chooses a submission's versions as the grader does, with a predicate in place of the tests.
final class DatedWork {
  private DatedWork() {}

  /// Gives ten points for each of these exercises that passes.
  ///
  /// @param passes takes a version's files and an exercise
  static VersionGrading.Outcome outcome(
      Submission submission,
      CourseModule module,
      Settings settings,
      Set<String> ids,
      BiPredicate<Map<String, String>, String> passes) {
    var lateness = new Lateness(settings, Roster.of(List.of(submission)), Extensions.NONE);
    Submission.Sources submitted = submission.sources(module);
    var history = new Versions(module, StarterTree.of(module), submitted, ids);
    return new VersionGrading(history, time -> lateness.of(submission, module, time))
        .grade(
            submitted,
            ids,
            (sources, wanted, _) -> {
              List<ExerciseGrade> exercises =
                  wanted.stream()
                      .sorted()
                      .map(id -> grade(id, passes.test(sources.files(), id)))
                      .toList();
              return new WeekGrade("week", 1, exercises, "", sources.notes(), Penalties.NONE);
            },
            settings.limits().totalSeconds());
  }

  private static ExerciseGrade grade(String id, boolean passes) {
    var result = new TestResult("Test#test", passes ? Verdict.PASSED : Verdict.WRONG, "", "", 1);
    return ExerciseGrade.of(id, 10, List.of(result), 0);
  }
}
