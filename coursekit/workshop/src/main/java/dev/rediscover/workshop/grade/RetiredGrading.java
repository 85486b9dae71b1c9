package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.retired.RetiredCode;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.Region;
import dev.rediscover.lessons.update.Placeholders;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.score.ExerciseGrade;
import dev.rediscover.workshop.starter.StarterTree;
import dev.rediscover.workshop.submission.Origin;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Prepares a submission that may contain the retired versions of a module's exercises.
@NullMarked
final class RetiredGrading {
  private final CourseModule module;
  private final List<String> replaced;
  private final List<String> started;
  private final Map<String, String> submitted;

  /// The retired files that the submission is compiled with.
  private final Map<String, Path> needed;

  /// @param files the submission's texts by their path under the source root
  RetiredGrading(CourseModule module, Map<String, String> files) {
    this.module = module;
    var code = new RetiredCode(module.home(), path -> files.getOrDefault(path, ""));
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

  /// Explains the points that work on retired exercises has not earned.
  Optional<String> withheldNote(List<ExerciseGrade> grades) {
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
  Optional<String> missingWorkNote(List<ExerciseGrade> grades, Origin origin) {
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
            + " your code to retired/. Run ./course board to move it back, and submit again.");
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
