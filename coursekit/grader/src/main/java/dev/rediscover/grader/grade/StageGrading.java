package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.grade.Records.Judged;
import dev.rediscover.grader.judge.BuiltServer;
import dev.rediscover.grader.judge.Court;
import dev.rediscover.grader.judge.Limits;
import dev.rediscover.grader.submission.BrokenFile;
import dev.rediscover.grader.submission.ServerSources;
import dev.rediscover.grader.submission.Workpiece;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.project.OptionalStages;
import dev.rediscover.tools.worker.Listed;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// The rules that differ when the grader runs the stages of the project track.
@NullMarked
final class StageGrading {
  /// A check may start several JVMs, and the track spans all eight weeks.
  private static final int TIME_FACTOR = 4;

  private StageGrading() {}

  /// The stages from `first` to `last`. An empty bound is open.
  ///
  /// An optional stage counts only if it is a bound, or if the grading file gives it points.
  ///
  /// @param listed the exercises under `points:` in the grading file
  static Predicate<String> range(
      List<String> stages, String first, String last, Set<String> listed) {
    for (String bound : List.of(first, last)) {
      if (!bound.isEmpty() && !stages.contains(bound)) {
        throw new IllegalArgumentException(
            "there is no stage " + bound + "; there are " + String.join(", ", stages));
      }
    }
    if (!last.isEmpty() && first.compareTo(last) > 0) {
      throw new IllegalArgumentException("--from must not come after --stage");
    }
    Predicate<String> isInRange =
        stage -> stage.compareTo(first) >= 0 && (last.isEmpty() || stage.compareTo(last) <= 0);
    if (OptionalStages.contains(first)) {
      return isInRange;
    }
    if (OptionalStages.contains(last)) {
      return isInRange.and(
          stage -> stage.equals(last) || ProjectTrack.week(stage) <= OptionalStages.BASE_WEEK);
    }
    return isInRange.and(stage -> !OptionalStages.contains(stage) || listed.contains(stage));
  }

  /// Builds and tests a server in another language.
  ///
  /// @param java the submission's Java classes, of which only `Raft` may count
  static Judged judge(
      Court court,
      Workpiece java,
      ServerSources server,
      Set<String> stages,
      List<String> omitted,
      String print) {
    Predicate<String> isJava = stage -> server.isRaftInJava() && ProjectTrack.isSimulated(stage);
    var broken = new ArrayList<BrokenFile>();
    for (BrokenFile file : java.broken()) {
      List<String> needing = file.exercises().stream().filter(isJava).toList();
      if (!needing.isEmpty()) {
        broken.add(new BrokenFile(file.path(), file.error(), needing));
      }
    }
    try (BuiltServer built = court.build(server.files())) {
      if (!built.error().isEmpty()) {
        List<String> needing = stages.stream().filter(isJava.negate()).toList();
        broken.add(new BrokenFile("The server", built.error(), needing));
      }
      Map<String, TestResult> results = court.judge(java.classes(), built, omitted);
      var notes = new ArrayList<>(java.notes());
      if (results.values().stream().anyMatch(StageGrading::hasFailed)) {
        court.oldToolchain(server.files(), built).ifPresent(notes::add);
      }
      return new Judged(print, List.copyOf(results.values()), "", notes, broken);
    }
  }

  private static boolean hasFailed(TestResult result) {
    return result.verdict() != Verdict.PASSED && result.verdict() != Verdict.SKIPPED;
  }

  /// The checks to run. Week 7 comes first, so that a hanging server cannot use up its time.
  static List<Listed> select(List<Listed> tests, Predicate<String> isGraded) {
    return tests.stream()
        .filter(test -> isGraded.test(test.exercise()))
        .sorted(
            Comparator.comparing((Listed test) -> !ProjectTrack.isSimulated(test.exercise()))
                .thenComparing(Listed::exercise))
        .toList();
  }

  /// A stage's own waits end well before the grader's limit, because their messages are better.
  static Court court(
      CourseModule module,
      List<Listed> tests,
      Path testClasses,
      Limits limits,
      Map<String, String> draws) {
    var properties = new TreeMap<>(draws);
    properties.put("timeout", String.valueOf(Math.max(1, Math.round(limits.testSeconds() / 3))));
    properties.put("rediscover.optional", "true");
    var longer =
        new Limits(
            TIME_FACTOR * limits.testSeconds(),
            TIME_FACTOR * limits.totalSeconds(),
            limits.memoryMb(),
            limits.threads(),
            limits.outputMb(),
            limits.diskMb(),
            1);
    return new Court(module, tests, Map.of(), testClasses, longer, properties);
  }

  /// A stage stops at its first failure. The checks after it must not decide the stage's state.
  static List<TestResult> withUnreached(String stage, List<TestResult> results) {
    return results.stream()
        .map(result ->
            result.verdict() == Verdict.SKIPPED && result.message().startsWith("not run: ")
                ? new TestResult(result.test(), Verdict.NOT_DONE, stage, result.message(), 0)
                : result)
        .toList();
  }
}
