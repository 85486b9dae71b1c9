package dev.rediscover.grader.course;

import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.Region;
import dev.rediscover.lessons.source.Starter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// What the generator makes of all of a module's solution: the files of its starter.
///
/// @param files the bytes of each file by its path under the solution's `src/main`
/// @param sources the marked Java files by the same path
/// @param problems what is wrong with the marks; a file with a problem is not in `files`
public record StarterTree(
    Map<String, byte[]> files, Map<String, Marked> sources, List<Problem> problems) {

  /// Makes the starter of a module.
  public static StarterTree of(CourseModule module) {
    var files = new TreeMap<String, byte[]>();
    var sources = new LinkedHashMap<String, Marked>();
    var problems = new ArrayList<Problem>();
    CourseModule.files(module.solutionMain())
        .forEach((path, file) -> {
          if (!path.endsWith(".java")) {
            files.put(path, FileBytes.read(file));
            return;
          }
          Marked marked = Marked.read(module.show(file), Texts.read(file));
          sources.put(path, marked);
          marked.problems().forEach(flaw -> problems.add(Problem.at(flaw.where(), flaw.text())));
          checkWeeks(module, marked, problems);
          if (marked.problems().isEmpty()) {
            files.put(path, Starter.of(marked).getBytes(StandardCharsets.UTF_8));
          }
        });
    return new StarterTree(files, sources, List.copyOf(problems));
  }

  private static void checkWeeks(CourseModule module, Marked marked, List<Problem> problems) {
    for (Region region : marked.regions()) {
      int week = ExerciseId.week(region.exercise());
      if (week < module.firstWeek() || week > module.lastWeek()) {
        String text = "exercise " + region.exercise() + " is not one of " + module.name();
        problems.add(Problem.at(marked.name(), region.begin(), text));
      }
    }
  }

  /// Where a file belongs in the learner's module. A week's Java file is given code unless it
  /// contains an exercise.
  public Path locationOf(CourseModule module, String path) {
    Marked source = sources.get(path);
    boolean isGiven =
        module.firstWeek() > 0
            && source != null
            && source.problems().isEmpty()
            && source.exercises().isEmpty();
    return (isGiven ? module.starterGiven() : module.starterMain()).resolve(path);
  }

  /// The bytes of each file by its location in the learner's module.
  public Map<Path, byte[]> filesIn(CourseModule module) {
    var located = new TreeMap<Path, byte[]>();
    files.forEach((path, bytes) -> located.put(locationOf(module, path), bytes));
    return located;
  }

  /// The exercises of the module, with the paths (under `src/main`) of the files that each is in.
  public Map<String, List<String>> exercises() {
    var where = new TreeMap<String, List<String>>(ExerciseId.IN_ORDER);
    sources.forEach((path, marked) -> {
      for (String id : marked.exercises()) {
        where.computeIfAbsent(id, unused -> new ArrayList<>()).add(path);
      }
    });
    return where;
  }

  /// The lines between the marks of each region of an exercise.
  public List<List<String>> solutionOf(String exercise) {
    return sources.values().stream()
        .flatMap(source ->
            source.regions().stream()
                .filter(region -> region.exercise().equals(exercise))
                .map(region -> source.lines().subList(region.begin(), region.end() - 1)))
        .toList();
  }

  /// The whole starter as texts to compile, by path under `src/main/java`.
  public Map<String, String> starterTexts() {
    var texts = new TreeMap<String, String>();
    sources
        .keySet()
        .forEach(path -> {
          if (files.containsKey(path)) {
            texts.put(underJava(path), new String(files.get(path), StandardCharsets.UTF_8));
          }
        });
    return texts;
  }

  /// The files that change when one exercise is not done, by path under `src/main/java`.
  public Map<String, String> textsWithout(String exercise) {
    return textsWithout(region -> region.exercise().equals(exercise));
  }

  /// The files that change when these exercises alone are done, by path under `src/main/java`.
  public Map<String, String> textsWith(Set<String> done) {
    return textsWith(done, Set.of());
  }

  /// The same, but some regions of these exercises are still to do.
  public Map<String, String> textsWith(Set<String> done, Set<Region> except) {
    return textsWithout(region -> !done.contains(region.exercise()) || except.contains(region));
  }

  private Map<String, String> textsWithout(Predicate<Region> isToDo) {
    var texts = new TreeMap<String, String>();
    sources.forEach((path, marked) -> {
      if (marked.regions().stream().anyMatch(isToDo)) {
        texts.put(underJava(path), Starter.withoutRegions(marked, isToDo));
      }
    });
    return texts;
  }

  private static String underJava(String path) {
    return path.startsWith("java/") ? path.substring("java/".length()) : path;
  }
}
