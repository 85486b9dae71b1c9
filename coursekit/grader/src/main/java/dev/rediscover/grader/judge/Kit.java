package dev.rediscover.grader.judge;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.lessons.question.HuntPack;
import dev.rediscover.project.raft.ConsensusModule;
import dev.rediscover.tools.worker.JavaCommand;
import dev.rediscover.tools.worker.TestRun;
import java.io.File;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// All that a submission of a module runs on, in a folder of its own: the tests, their libraries, the
/// reference of the earlier weeks, and the referee.
///
/// Nobody writes into it once it is packed, and every user of the machine may read it. The grader's own
/// classes are not in it, but for the referee's.
public final class Kit implements AutoCloseable {
  static final String MODULE = "dev.rediscover.referee";

  /// The libraries that the learner's module of the project track declares.
  private static final String PROJECT_JARS = "(ratis|slf4j-api|jspecify)-.*";

  /// The bug hunts in the test kit contain the compiled reference of each week.
  private static final String HUNTS = "dev/rediscover/lessons/question/hunts/";

  private final Path folder;
  private final Path referee;
  private final List<Path> classpath = new ArrayList<>();
  private final List<Path> earlier = new ArrayList<>();
  private final List<Path> libraries = new ArrayList<>();
  private final boolean isProject;

  private final URLClassLoader taken;
  private final URLClassLoader below;

  /// Packs one.
  ///
  /// @param testClasses the compiled tests
  /// @param folder where to, a folder that exists
  public Kit(CourseModule module, Path testClasses, Path folder) {
    this.folder = folder;
    referee = folder.resolve("referee.jar");

    isProject = module.isProject();
    Path grader = JavaCommand.locationOf(Kit.class);
    Jars.packModule(
        MODULE,
        referee,
        Map.of(
            "dev/rediscover/grader/referee",
            grader,
            "dev/rediscover/tools/worker",
            JavaCommand.locationOf(TestRun.class)));
    Path tests = folder.resolve("tests.jar");
    Path resources = module.home().resolve("src/test/resources");
    Jars.packFiles(file -> !isProject || isOfStages(file, module), tests, testClasses, resources);
    classpath.add(tests);
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      Path path = Path.of(entry).toAbsolutePath().normalize();
      boolean isRaft = isGivenRaft(path);
      if (isRaft || (!path.equals(grader) && isNeeded(path, module.root()))) {
        Path jar = copy(path, classpath.size());
        classpath.add(jar);
        boolean isDeclared = !isProject || path.getFileName().toString().matches(PROJECT_JARS);
        if (isRaft || (isJar(path) && isDeclared)) {
          libraries.add(jar);
        }
      }
    }
    for (CourseModule week : module.below()) {
      Path jar = folder.resolve(week.key() + ".jar");
      Jars.packFiles(_ -> true, jar, week.classes());
      earlier.add(jar);
    }
    taken = loader(classpath);
    below = loader(earlier);
  }

  /// A server can read this kit, and the reference's own tests include a complete Raft.
  private static boolean isOfStages(String file, CourseModule project) {
    return !file.endsWith(".class")
        || Files.exists(project.tests().resolve(file.replaceFirst("(\\$.*)?\\.class$", ".java")));
  }

  /// Libraries, and of the course's modules what tests stand on: not the solution that they judge.
  private static boolean isNeeded(Path path, Path root) {
    if (Files.isDirectory(path)) {
      return Files.isDirectory(path.resolve("dev/rediscover/lessons"))
          || Files.isDirectory(path.resolve("dev/rediscover/tools"))
          || Files.isDirectory(path.resolve("dev/rediscover/simulator"));
    }
    return Files.exists(path)
        && !String.valueOf(path.getFileName()).matches("(solution|commons-compress)-.*")
        && (!path.startsWith(root) || path.startsWith(root.resolve("coursekit")));
  }

  /// Whether an entry of the class path is the module with the given Raft types and the host.
  public static boolean isGivenRaft(Path entry) {
    return contains(entry, ConsensusModule.class);
  }

  private static boolean contains(Path entry, Class<?> type) {
    return Files.exists(entry)
        && Unchecked.get(() -> Files.isSameFile(entry, JavaCommand.locationOf(type)));
  }

  private Path copy(Path path, int number) {
    Path jar = folder.resolve(number + "-" + path.getFileName() + (isJar(path) ? "" : ".jar"));
    if (isJar(path) && !contains(path, HuntPack.class)) {
      return Unchecked.get(() -> Files.copy(path, jar));
    }
    Jars.packFiles(file -> !isProject || !file.startsWith(HUNTS), jar, path);
    return jar;
  }

  private static boolean isJar(Path path) {
    return path.toString().endsWith(".jar");
  }

  private static URLClassLoader loader(List<Path> jars) {
    return new URLClassLoader(JavaCommand.urls(jars), ClassLoader.getPlatformClassLoader());
  }

  /// True if the tests, a library or the JDK has a class of this name, `org/junit/jupiter/api/Test`.
  public boolean isTaken(String type) {
    return taken.getResource(type + ".class") != null;
  }

  /// True if the reference of an earlier week has a class of this name.
  public boolean isEarlier(String type) {
    return below.findResource(type + ".class") != null;
  }

  /// What a submission is compiled against: the earlier weeks, and libraries, of which some weeks need one.
  public List<Path> compileClasspath() {
    var all = new ArrayList<Path>(earlier);
    all.addAll(libraries);
    return all;
  }

  /// The class path of a project's server processes, which has none of the tests. Empty for the
  /// other modules.
  Optional<String> serverClasspath(Path server) {
    var all = new ArrayList<Path>(List.of(server));
    all.addAll(libraries);

    return isProject ? Optional.of(JavaCommand.join(all)) : Optional.empty();
  }

  /// The library that lets others rewrite classes while they run, if the tests have it.
  Optional<Path> agent() {
    return classpath.stream()
        .filter(jar -> jar.getFileName().toString().contains("byte-buddy-agent"))
        .findFirst();
  }

  Path folder() {
    return folder;
  }

  boolean isProject() {
    return isProject;
  }

  /// The module path of a process.
  String modulePath() {
    return referee.toString();
  }

  /// The class path of a process. The submission comes last: it can't take anybody's place.
  String classpath(Path... submission) {
    var all = new ArrayList<Path>(classpath);
    all.addAll(earlier);
    all.addAll(List.of(submission));
    return JavaCommand.join(all);
  }

  @Override
  public void close() throws IOException {
    taken.close();
    below.close();
  }
}
