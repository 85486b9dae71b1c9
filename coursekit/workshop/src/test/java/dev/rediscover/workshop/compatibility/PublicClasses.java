package dev.rediscover.workshop.compatibility;

import dev.rediscover.lessons.RetiredSources;
import dev.rediscover.workshop.course.Texts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Selects the class files of a built checkout that other code may be written against.
final class PublicClasses {
  /// The modules with supported classes. [OfferedTools] selects those of the tools to record.
  private static final List<String> LIBRARIES =
      List.of(
          "solutions/week01-cache",
          "solutions/week02-ttl-lru",
          "solutions/week03-replication",
          "solutions/week05-sharding",
          "solutions/week07-raft",
          "solutions/exercises",
          "coursekit/testkit",
          "coursekit/lessons",
          "coursekit/raft",
          "coursekit/simulator",
          "plugin-api");

  /// The learner's modules that have public test helpers, and the modules that compile the same
  /// tests against the reference.
  private static final Map<String, String> TESTS =
      Map.of(
          "week03-replication", "solutions/week03-replication",
          "week05-sharding", "solutions/week05-sharding",
          "week07-raft", "solutions/week07-raft",
          "exercises/project", "solutions/project");

  /// These classes are public only because the simulator's packages call each other.
  private static final Predicate<String> INTERNAL =
      name -> name.matches(".*\\.simulator\\.(disk|trace|schedule|run|search|viewer)\\..*");

  private PublicClasses() {}

  /// The project's two classes are read from the reference, because a learner's code may not build.
  static List<Path> ofLibraries(Path root) {
    List<Path> files = new ArrayList<>();
    LIBRARIES.forEach(module -> files.addAll(main(root, module, INTERNAL.negate())));
    Set<String> supported = SupportedClasses.inManual(root);
    files.addAll(main(root, "final", supported::contains));
    files.addAll(main(root, "embedded", name -> !name.matches(".*\\.(direct|logging)\\..*")));
    Path given = root.resolve("exercises/project/src/main/java");
    files.addAll(main(root, "solutions/project", name -> Files.exists(source(given, name))));
    return files;
  }

  static boolean hasCompiledTests(Path root) {
    return TESTS.values().stream().allMatch(each -> Files.isDirectory(testClasses(root, each)));
  }

  /// The public classes among the course's tests, other than demonstrations and measurements.
  static List<Path> ofTestHelpers(Path root) {
    List<Path> files = new ArrayList<>();
    TESTS.forEach((learners, reference) -> {
      Path module = root.resolve(learners);
      for (Path sources :
          List.of(module.resolve("src/test/java"), new RetiredSources(module).tests())) {
        files.addAll(select(testClasses(root, reference), name -> isHelper(sources, name)));
      }
    });
    return files;
  }

  private static boolean isHelper(Path sources, String name) {
    Path source = source(sources, name);
    return !name.matches(".*(Test|Lab|Show|Bench|Benchmark)")
        && Files.exists(source)
        && Texts.read(source).contains("\npublic ");
  }

  private static Path testClasses(Path root, String module) {
    return root.resolve(module).resolve("target/test-classes");
  }

  private static Path source(Path sources, String name) {
    return sources.resolve(name.replace('.', '/') + ".java");
  }

  private static List<Path> main(Path root, String module, Predicate<String> topLevelName) {
    return select(root.resolve(module).resolve("target/classes"), topLevelName);
  }

  private static List<Path> select(Path classes, Predicate<String> topLevelName) {
    return Texts.walk(classes).stream()
        .filter(file -> file.toString().endsWith(".class"))
        .filter(file -> topLevelName.test(SourceTree.topLevelName(classes.relativize(file))))
        .toList();
  }
}
