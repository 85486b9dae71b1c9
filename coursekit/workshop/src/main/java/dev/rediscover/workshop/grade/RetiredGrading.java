package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.retired.RetiredSubmission;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.Region;
import dev.rediscover.lessons.update.Placeholders;
import dev.rediscover.lessons.worker.Listed;
import dev.rediscover.lessons.worker.TestResult;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.score.ExerciseGrade;
import dev.rediscover.workshop.starter.StarterTree;
import dev.rediscover.workshop.submission.Origin;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Translates between a [RetiredSubmission] and the grader's own types.
@NullMarked
final class RetiredGrading {
  private final RetiredSubmission submission;

  /// @param files the submission's texts by their path under the source root
  RetiredGrading(CourseModule module, Map<String, String> files) {
    submission = module.retired().in(files);
  }

  /// The names of the retired tests, given by exercise, that do not apply.
  List<String> omitted(Map<String, List<Listed>> tests) {
    return tests.values().stream()
        .flatMap(List::stream)
        .filter(test -> !submission.appliesTo(test.exercise()))
        .map(Listed::test)
        .toList();
  }

  /// The grade by the retired tests, if they ran and it counts instead of the current one.
  Optional<ExerciseGrade> better(
      ExerciseGrade current,
      List<Listed> tests,
      Map<String, TestResult> results,
      AdvisoryGrading scoring) {
    List<TestResult> ran = ran(tests, results);
    if (ran.isEmpty()) {
      return Optional.empty();
    }
    boolean isStarted = current.state() != ExerciseGrade.State.NOT_STARTED;
    return Optional.of(scoring.grade(current.exercise(), current.pointsMax(), ran, false))
        .filter(old -> submission.counts(old.points(), current.points(), isStarted));
  }

  /// The results of those retired tests that applied to the submission.
  static List<TestResult> ran(List<Listed> tests, Map<String, TestResult> results) {
    return tests.stream().map(Listed::test).filter(results::containsKey).map(results::get).toList();
  }

  /// @param counted the exercises that have a [#better] grade
  List<String> notes(
      List<ExerciseGrade> grades, List<String> counted, Origin origin, boolean isWithheld) {
    List<String> graded = grades.stream().map(ExerciseGrade::exercise).toList();
    return submission.notes(graded, counted, origin instanceof Origin.Clone, isWithheld);
  }

  /// The submitted files to compile.
  Map<String, String> submitted() {
    return submission.submitted();
  }

  /// The module's starter with the retired files that this submission needs.
  StarterTree addTo(StarterTree current) {
    var files = new TreeMap<>(current.files());
    var sources = new TreeMap<>(current.sources());
    submission
        .needed()
        .forEach((path, file) -> {
          String text = Texts.read(file);
          // The intake asks only which exercises a file has, and not where they are.
          List<Region> regions =
              Placeholders.in(text).stream()
                  .map(id -> new Region(Region.Kind.EXERCISE, id, "", 0, 0))
                  .toList();
          files.put("java/" + path, text.getBytes(StandardCharsets.UTF_8));
          sources.put("java/" + path, new Marked(path, text.lines().toList(), regions, List.of()));
        });
    return new StarterTree(files, sources, current.problems());
  }
}
