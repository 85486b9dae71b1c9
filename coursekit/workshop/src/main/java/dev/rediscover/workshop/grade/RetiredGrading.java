package dev.rediscover.workshop.grade;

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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Prepares and grades a submission that may contain the retired versions of a module's exercises.
@NullMarked
final class RetiredGrading {
  private final CourseModule module;
  private final List<String> replaced;
  private final List<String> started;
  private final Map<String, String> submitted;
  private final List<String> gradedAsRetired = new ArrayList<>();

  /// The retired files that the submission is compiled with.
  private final Map<String, Path> needed;

  /// @param files the submission's texts by their path under the source root
  RetiredGrading(CourseModule module, Map<String, String> files) {
    this.module = module;
    var code = module.retired().code(files);
    replaced = code.exercises();
    started = code.started();
    submitted = new TreeMap<>(files);
    needed = module.retired().removedClasses();
    for (Map.Entry<String, Path> starter : module.retired().starters().entrySet()) {
      String path = starter.getKey();
      if (!Collections.disjoint(started, Placeholders.in(Texts.read(starter.getValue())))) {
        needed.put(path, starter.getValue());
      } else if (!needed.containsKey(path)
          && !Placeholders.in(files.getOrDefault(path, "")).isEmpty()) {
        // An old starter would count as an edit of the given file that has taken its place.
        submitted.remove(path);
      }
    }
  }

  /// Whether the retired tests of an exercise apply to this submission.
  boolean appliesTo(String exercise) {
    return started.contains(exercise);
  }

  /// The names of the retired tests, given by exercise, that do not apply.
  List<String> omitted(Map<String, List<Listed>> tests) {
    return tests.values().stream()
        .flatMap(List::stream)
        .filter(test -> !appliesTo(test.exercise()))
        .map(Listed::test)
        .toList();
  }

  /// The grade by the retired tests, if they ran and either earn more or judge the only attempt.
  ExerciseGrade better(
      ExerciseGrade current, List<Listed> tests, Map<String, TestResult> results, double partial) {
    List<TestResult> ran =
        tests.stream().map(Listed::test).filter(results::containsKey).map(results::get).toList();
    if (ran.isEmpty()) {
      return current;
    }
    var retired = ExerciseGrade.of(current.exercise(), current.pointsMax(), ran, partial);
    boolean isOnlyAttempt =
        current.points() == 0 && current.state() == ExerciseGrade.State.NOT_STARTED;
    if (isOnlyAttempt || retired.points() > current.points()) {
      gradedAsRetired.add(current.exercise());
      return retired;
    }
    return current;
  }

  /// The report's notes, once every grade has passed through [#better].
  List<String> notes(List<ExerciseGrade> grades, Origin origin) {
    var notes = new ArrayList<String>();
    withheldNote(grades).ifPresent(notes::add);
    missingWorkNote(grades, origin).ifPresent(notes::add);
    if (!gradedAsRetired.isEmpty()) {
      notes.add(
          String.join(", ", gradedAsRetired)
              + ": graded in the retired version, from release 1.2.0 or earlier.");
    }
    return notes;
  }

  /// Explains the points that work on retired exercises has not earned.
  private Optional<String> withheldNote(List<ExerciseGrade> grades) {
    List<String> ids =
        grades.stream().map(ExerciseGrade::exercise).filter(started::contains).toList();
    if (ids.isEmpty() || !module.retired().isWithheld()) {
      return Optional.empty();
    }
    return Optional.of(
        String.join(", ", ids)
            + ": the retired version earns no points, because this class did not begin on it."
            + " Only the current version was graded.");
  }

  /// An older updater moves solved exercises to `retired`, which a zip of the module lacks. Such a
  /// submission looks as if the student had not started them.
  private Optional<String> missingWorkNote(List<ExerciseGrade> grades, Origin origin) {
    List<String> ids =
        grades.stream().map(ExerciseGrade::exercise).filter(replaced::contains).toList();
    if (ids.isEmpty()
        || !started.isEmpty()
        || origin instanceof Origin.Clone
        || module.retired().isWithheld()) {
      return Optional.empty();
    }
    var current = new TreeMap<>(submitted);
    current.keySet().removeAll(module.retired().starters().keySet());
    if (!current.values().stream()
        .map(Placeholders::in)
        .flatMap(List::stream)
        .toList()
        .containsAll(ids)) {
      return Optional.empty();
    }
    return Optional.of(
        String.join(", ", ids)
            + ": not solved here. If you solved them before ./course update, it has moved"
            + " your code to coursekit/retired/. Run ./course board to move it back, and submit"
            + " again.");
  }

  /// The submitted files to compile.
  Map<String, String> submitted() {
    return submitted;
  }

  /// The module's starter with the retired files that this submission needs.
  StarterTree addTo(StarterTree current) {
    var files = new TreeMap<>(current.files());
    var sources = new TreeMap<>(current.sources());
    needed.forEach((path, file) -> {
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
