package dev.rediscover.workshop.grade;

import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.roster.Extensions;
import dev.rediscover.workshop.roster.Lateness;
import dev.rediscover.workshop.roster.Roster;
import dev.rediscover.workshop.score.ExerciseGrade;
import dev.rediscover.workshop.score.ExerciseGrade.State;
import dev.rediscover.workshop.score.Penalties;
import dev.rediscover.workshop.score.Settings;
import dev.rediscover.workshop.score.WeekGrade;
import dev.rediscover.workshop.starter.StarterTree;
import dev.rediscover.workshop.submission.Submission;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/// Chooses a submission's versions as the grader does, with a predicate in place of the tests.
public final class DatedWork {
  private DatedWork() {}

  /// Gives ten points for each of these exercises that passes.
  ///
  /// @param passes takes a version's files and an exercise
  public static WeekGrade grade(
      Submission submission,
      CourseModule module,
      Settings settings,
      Set<String> ids,
      BiPredicate<Map<String, String>, String> passes) {
    var lateness = new Lateness(settings, Roster.of(List.of(submission)), Extensions.NONE);
    Map<String, Double> points = ids.stream().collect(Collectors.toMap(id -> id, _ -> 10.0));
    return new VersionGrading(module, StarterTree.of(module), lateness, points)
        .grade(
            submission,
            submission.sources(module),
            (sources, wanted) -> {
              List<ExerciseGrade> exercises =
                  wanted.stream()
                      .sorted()
                      .map(id -> grade(id, passes.test(sources.files(), id)))
                      .toList();
              return new WeekGrade("week", 1, exercises, "", sources.notes(), Penalties.NONE);
            })
        .grade();
  }

  private static ExerciseGrade grade(String id, boolean passes) {
    State state = passes ? State.DONE : State.WRONG;
    return new ExerciseGrade(id, state, passes ? 10 : 0, 10, List.of(), Optional.empty());
  }
}
