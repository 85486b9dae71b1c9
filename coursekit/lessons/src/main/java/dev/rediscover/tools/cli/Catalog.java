package dev.rediscover.tools.cli;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.build.Nearest;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.DesignTrack;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.project.OptionalStages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The weeks, exercises, drills and stages of a repository. A lookup of something that does not
/// exist throws a [UsageError] that says what does.
@NullMarked
final class Catalog {
  static final int LAST_WEEK = 8;

  private static final Pattern WEEK = Pattern.compile("(?:week|p)?(\\d{1,4})");

  private final Path root;
  private final Map<Path, Lesson> lessons = new HashMap<>();

  Catalog(Path root) {
    this.root = root;
  }

  Path root() {
    return root;
  }

  Path project() {
    return root.resolve(ProjectTrack.MODULE);
  }

  Path drills() {
    return root.resolve("exercises");
  }

  Path designs() {
    return root.resolve(DesignTrack.MODULE);
  }

  /// The modules of the guided track, in order.
  List<Path> weekModules() {
    return ExercisePages.modules(root).stream()
        .filter(module -> !module.startsWith(drills()))
        .toList();
  }

  /// All modules in which the learner writes code.
  List<Path> modules() {
    return Stream.concat(weekModules().stream(), Stream.of(drills(), designs(), project()))
        .filter(Files::isDirectory)
        .toList();
  }

  /// A module's path as `-pl` takes it.
  String name(Path module) {
    return root.relativize(module).toString().replace('\\', '/');
  }

  /// The reference solution of a learner's module.
  Path reference(Path module) {
    return root.resolve("solutions").resolve(module.getFileName());
  }

  boolean isHandout() {
    return HandoutLayout.isHandout(root);
  }

  /// The pages of a module are read once, and only if needed.
  Lesson lesson(Path module) {
    return lessons.computeIfAbsent(module, Lesson::read);
  }

  /// The exercises of a module that have tests, in order.
  List<String> ids(Path module) {
    return lesson(module).sections().entrySet().stream()
        .filter(entry -> !entry.getValue().test().isEmpty())
        .map(Map.Entry::getKey)
        .sorted(ExerciseId.IN_ORDER)
        .toList();
  }

  /// The week in `4`, `4.9`, `p4.1` or `week04`; 0 if the word does not start with one.
  static int weekIn(String word) {
    Matcher week = WEEK.matcher(word);
    return week.lookingAt() ? Integer.parseInt(week.group(1)) : 0;
  }

  /// The module of a week of the guided track. Week 4 is in the module of week 3.
  Path moduleOfWeek(int week) {
    requireWeek(week);
    return weekModules().reversed().stream()
        .filter(module -> weekIn(name(module)) <= week)
        .findFirst()
        .orElseThrow(() -> new UsageError("This repository has no module for week " + week + "."));
  }

  void requireWeek(int week) {
    if (week < 1 || week > LAST_WEEK) {
      throw new UsageError(
          "There is no week " + week + ": the course has weeks 1 to " + LAST_WEEK + ".");
    }
    if (week > lastWeek()) {
      throw new UsageError(
          "Week "
              + week
              + " is not in this repository yet, which ends with week "
              + lastWeek()
              + ".",
          "Once your instructor has released it, run: " + CourseCommand.of("update"));
    }
  }

  /// The last week that this repository contains.
  int lastWeek() {
    if (!isHandout()) {
      return LAST_WEEK;
    }
    Map<String, String> handout = PropertyFiles.read(root.resolve(HandoutLayout.PROPERTIES));
    return Integer.parseInt(handout.getOrDefault("week", String.valueOf(LAST_WEEK)).strip());
  }

  /// The module of an exercise, step, drill, design lab or stage.
  Path moduleOf(String id) {
    if (id.matches("\\d+\\.\\d+\\..*")) {
      return moduleOfStep(id, id.substring(0, id.indexOf('.', id.indexOf('.') + 1)));
    }
    if (ExerciseId.isLevel(id)) {
      return moduleOfStep(id, ExerciseId.exercise(id));
    }
    if (id.matches("[pP]\\d.*")) {
      requireStage(id);
      return project();
    }
    int week = weekIn(id);
    var homes = new LinkedHashMap<String, Path>();
    for (Path module : week == 0 ? List.of(drills(), designs()) : List.of(moduleOfWeek(week))) {
      if (Files.isDirectory(module)) {
        ids(module).stream()
            .filter(e -> ExerciseId.week(e) == week)
            .forEach(e -> homes.put(e, module));
      }
    }
    Path home = homes.get(id);
    if (home != null) {
      return home;
    }
    if (WEEK.matcher(id).matches() && week > 0) {
      throw new UsageError(
          "There is no exercise " + id + ". To test the whole week:", testRow("week" + week));
    }
    Optional<String> meant = week == 0 ? Nearest.to(id, homes.keySet()) : Optional.empty();
    if (meant.isPresent()) {
      throw new UsageError("There is no exercise " + id + ": did you mean " + meant.get() + "?");
    }
    var lines = new ArrayList<String>();
    String group = week == 0 ? "Use an ID such as 4.2, or a drill:" : "Week " + week + " has:";
    lines.add("There is no exercise " + id + ". " + group);
    homes.forEach(
        (each, module) -> lines.add("  " + each + "  " + lesson(module).of(each).title()));
    throw new UsageError(String.join("\n", lines));
  }

  private Path moduleOfStep(String id, String exercise) {
    Path module = moduleOf(exercise);
    List<String> steps = lesson(module).stepsOf(exercise);
    if (lesson(module).has(id)) {
      return module;
    }
    if (steps.isEmpty()) {
      throw new UsageError("Exercise " + exercise + " has no steps.", testRow(exercise));
    }
    var lines = new ArrayList<String>();
    lines.add("There is no step " + id + ". Exercise " + exercise + " has:");
    steps.forEach(each -> lines.add("  " + each + "  " + lesson(module).of(each).title()));
    throw new UsageError(String.join("\n", lines));
  }

  /// Like [#requireWeek], but also accepts the number of the optional stages once they exist.
  void requireProjectWeek(int week) {
    if (week != OptionalStages.NUMBER) {
      requireWeek(week);
    } else if (ProjectTrack.stages(project()).stream().noneMatch(OptionalStages::contains)) {
      throw new UsageError("The optional stages are not in this repository yet.");
    }
  }

  void requireStage(String id) {
    List<String> stages = ProjectTrack.stages(project());
    if (!stages.contains(id)) {
      if (weekIn(id) > 0) {
        requireProjectWeek(weekIn(id));
      }
      throw new UsageError(
          "There is no stage " + id + ". The stages are " + String.join(", ", stages) + ".");
    }
  }

  static String testRow(String word) {
    return Layout.row("test", CourseCommand.of("test", word));
  }
}
