package dev.rediscover.grader.course;

import dev.rediscover.lessons.course.CourseTests;
import dev.rediscover.lessons.course.DesignTrack;
import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.course.SharedRaft;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// One module of the course: where its starter, its solution, its tests and its lesson lie.
///
/// @param root the root of the repository
/// @param name the folder of the starter: `week01-cache`, `exercises`, `final`
/// @param firstWeek the first week that it teaches; 0 for `exercises` and `final`
/// @param lastWeek the last one: `week03-replication` holds the weeks 3 and 4
/// @param below the modules it stands on, the first week first
public record CourseModule(
    Path root, String name, int firstWeek, int lastWeek, List<CourseModule> below) {

  /// The short name, as in `./course author prove week01` and `mutants/week01.txt`.
  public String key() {
    if (isProject()) {
      return "project";
    }
    if (isDesign()) {
      return "design";
    }
    int dash = name.indexOf('-');
    return dash < 0 ? name : name.substring(0, dash);
  }

  /// True for the server, which has no exercises.
  public boolean isServer() {
    return name.equals("final");
  }

  /// True for the interview drills: each exercise has a page of its own, and a name for its number.
  public boolean isDrills() {
    return name.equals("exercises");
  }

  /// True for the project track, which has stages instead of marked regions.
  public boolean isProject() {
    return name.equals(ProjectTrack.MODULE);
  }

  /// True for the system design labs, whose starter is written by hand.
  public boolean isDesign() {
    return name.equals(DesignTrack.MODULE);
  }

  /// The project track of a repository. It has no starter to generate, so [Course] does not list it.
  public static CourseModule project(Path root) {
    return new CourseModule(root, ProjectTrack.MODULE, 0, 0, List.of());
  }

  /// The name without the folders above it, which is unique among the modules.
  public String folderName() {
    return name.substring(name.lastIndexOf('/') + 1);
  }

  /// The learner's module.
  public Path home() {
    return root.resolve(name);
  }

  /// The module of the reference solution.
  public Path solutionHome() {
    return isServer() ? home() : root.resolve("solutions").resolve(folderName());
  }

  /// What the learner edits.
  public Path starterMain() {
    return home().resolve("src/main");
  }

  /// The texts of the Java files in [#starterMain], by their path under the source root.
  public Map<String, String> starterSources() {
    return Texts.read(new ModuleSources(List.of(starterMain().resolve("java"))).files());
  }

  /// The given files of a week, which contain no exercise.
  public Path starterGiven() {
    return home().resolve("src/given");
  }

  /// The existing files of the starter in both roots, including replaced ones.
  public List<Path> starterFiles() {
    var all = new ArrayList<>(files(starterMain()).values());
    all.addAll(files(starterGiven()).values());
    return all;
  }

  /// What the starter is made from.
  public Path solutionMain() {
    return solutionHome().resolve("src/main");
  }

  /// The tests of both.
  public Path tests() {
    return home().resolve("src/test/java");
  }

  /// The overview page; of the drills the list of their pages.
  public Path lesson() {
    return home().resolve("README.md");
  }

  /// The page of each of a week's exercises, in exercise order.
  public Map<String, Path> pages() {
    return ExercisePages.byId(home());
  }

  /// The folder with the pages of a week: `week07-raft/week8`.
  public Path weekFolder(int week) {
    return home().resolve("week" + week);
  }

  /// The page of a drill: `exercises/skip-list.md`.
  public Path drill(String id) {
    return home().resolve(id + ".md");
  }

  /// The lists of wrong solutions: `mutants/week01.txt`, `mutants/week01-store.txt`.
  public List<Path> mutants() {
    return files(mutantsFolder()).entrySet().stream()
        .filter(file -> file.getKey().matches(key() + "(-[\\w-]+)?\\.txt"))
        .map(Map.Entry::getValue)
        .toList();
  }

  /// Where the lists of wrong solutions are.
  public Path mutantsFolder() {
    return root.resolve("coursekit/workshop/src/main/resources/mutants");
  }

  /// The classes of the reference.
  public Path classes() {
    return solutionHome().resolve("target/classes");
  }

  /// The files of [#classes] by their path. The project's include those that it takes from week 7.
  public Map<String, Path> referenceClasses() {
    var all = new TreeMap<String, Path>();
    if (isProject()) {
      all.putAll(files(root.resolve(SharedRaft.REFERENCE_MODULE).resolve("target/classes")));
      all.keySet().removeIf(path -> !SharedRaft.isReference(path));
    }
    all.putAll(files(classes()));
    return all;
  }

  /// The classes of the other modules that the reference depends on.
  public List<Path> dependencyClasses() {
    var classes = new ArrayList<>(below.stream().map(CourseModule::classes).toList());
    if (isServer() || isDesign()) {
      classes.add(root.resolve("plugin-api/target/classes"));
    }
    if (isDesign()) {
      classes.add(root.resolve("embedded/target/classes"));
    }
    return classes;
  }

  /// The tests, compiled by the build against the reference.
  public Path testClasses() {
    return solutionHome().resolve("target/test-classes");
  }

  /// The list of the tests as they come with the course: see
  /// [dev.rediscover.lessons.course.CourseTests].
  public Path testList() {
    return root.resolve("coursekit/testkit/src/main/resources/dev/rediscover/lessons")
        .resolve(CourseTests.resource(folderName()));
  }

  /// Whether a list of the tests is kept: for what learners have, where the repository has a coursekit.
  public boolean hasTestList() {
    return !isServer()
        && Files.isDirectory(home().resolve("src/test"))
        && Files.isDirectory(root.resolve("coursekit/testkit"));
  }

  /// All files of a tree by their path in it, sorted; nothing if there is no such tree.
  public static Map<String, Path> files(Path tree) {
    var files = new TreeMap<String, Path>();
    if (Files.isDirectory(tree)) {
      for (Path file : Texts.walk(tree)) {
        files.put(tree.relativize(file).toString().replace('\\', '/'), file);
      }
    }
    return files;
  }

  /// The sources of the reference by their path under `src/main/java`.
  public Map<String, Path> solutionSources() {
    return new ModuleSources(List.of(solutionMain().resolve("java"))).files();
  }

  /// The sources of the tests by their path under `src/test/java`.
  public Map<String, Path> testSources() {
    return new ModuleSources(List.of(tests())).files();
  }

  /// A path as people say it: from the root on.
  public String show(Path path) {
    return root.relativize(path).toString().replace('\\', '/');
  }
}
