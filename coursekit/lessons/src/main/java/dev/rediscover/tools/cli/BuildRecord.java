package dev.rediscover.tools.cli;

import dev.rediscover.lessons.io.Fingerprint;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// What Maven recorded when it last built a module's dependencies. `.mvn/desk.bsh` writes the file,
/// and gives it the time at which that build began.
@NullMarked
final class BuildRecord {
  private final Path module;
  private final Path file;
  private final Map<String, String> values;

  /// @param layers the result of [LayerOptions#flags], because each choice has its own class path
  /// @param withTests whether only a build that compiled the module's tests counts
  BuildRecord(Path module, String layers, boolean withTests) {
    this.module = module;
    String name = (withTests ? "course-tests" : "course") + layers.replaceAll("\\W", "");
    file = module.resolve("target/" + name + ".properties");
    values = Files.isRegularFile(file) ? PropertyFiles.read(file) : Map.of();
  }

  Path file() {
    return file;
  }

  /// Whether the build's results still exist and none of its sources has changed. The record of a
  /// repository that was moved or copied is never current.
  boolean isCurrent() {
    return !values.isEmpty()
        && isOfThisFolder()
        && outputs().allMatch(BuildRecord::isBuilt)
        && sources().noneMatch(source -> hasChanged(source, file.toFile().lastModified()));
  }

  /// The source files that were written after the build began.
  List<Path> changedFiles() {
    long built = file.toFile().lastModified();
    return sources()
        .flatMap(source ->
            Files.isRegularFile(source) ? Stream.of(source) : Fingerprint.files(source).stream())
        .filter(source -> source.toFile().lastModified() > built)
        .toList();
  }

  /// Records that the outputs match the sources of a cohort as they were at the given time.
  void renew(String cohort, long millis) {
    var properties = new Properties();
    properties.putAll(values);
    properties.put("cohort", cohort);
    try {
      try (var out = Files.newOutputStream(file)) {
        properties.store(out, "");
      }
      Files.setLastModifiedTime(file, FileTime.fromMillis(millis));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The class path of the tests, without the module's own classes.
  List<Path> testLibraries() {
    return libraries("test.path");
  }

  /// The class path of the module's programs, without its own classes.
  List<Path> runtimeLibraries() {
    return libraries("runtime.path");
  }

  /// The system properties that the build gives to the module's tests.
  Map<String, String> testProperties() {
    var properties = new TreeMap<>(values);
    properties.keySet().removeIf(name -> !name.startsWith("rediscover."));
    return properties;
  }

  /// The cohort that the POM names, or an empty string.
  String cohort() {
    return values.getOrDefault("cohort", "");
  }

  private Path recordedModule() {
    return Path.of(values.getOrDefault("module", ""));
  }

  private boolean isOfThisFolder() {
    try {
      return Files.exists(recordedModule()) && Files.isSameFile(recordedModule(), module);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Maven may name another module by a jar, which a later build would not renew.
  private List<Path> libraries(String name) {
    List<Path> targets = modules().map(folder -> folder.resolve("target")).toList();
    return paths(name).stream()
        .filter(path -> !path.startsWith(recordedModule().resolve("target")))
        .map(path -> targets.contains(path.getParent()) ? path.resolveSibling("classes") : path)
        .toList();
  }

  /// This module and all that it depends on.
  private Stream<Path> modules() {
    Stream<Path> upstream =
        values.entrySet().stream()
            .filter(entry -> entry.getKey().startsWith("upstream."))
            .map(entry -> Path.of(entry.getValue()));
    return Stream.concat(Stream.of(recordedModule()), upstream);
  }

  /// The modules that only Maven compiles, which are all but the learner's.
  private Stream<Path> builtByMaven() {
    return modules()
        .filter(folder -> Files.isDirectory(folder.resolve("src/main")))
        .filter(folder -> !isLearners(folder));
  }

  private boolean isLearners(Path folder) {
    String artifact = "mine-" + folder.getFileName();
    return folder.toString().equals(values.get("upstream." + artifact))
        || (folder.equals(recordedModule()) && artifact.equals(values.get("rediscover.module")));
  }

  private Stream<Path> outputs() {
    Stream<Path> jars = testLibraries().stream().filter(path -> !path.endsWith("classes"));
    Stream<Path> tests =
        paths("test.sources").stream().limit(1).map(any -> module.resolve("target/test-classes"));
    return Stream.of(jars, tests, builtByMaven().map(folder -> folder.resolve("target/classes")))
        .flatMap(each -> each);
  }

  private Stream<Path> sources() {
    return Stream.of(
            modules().map(folder -> folder.resolve("pom.xml")),
            builtByMaven().map(folder -> folder.resolve("src/main")),
            paths("test.sources").stream()
                .filter(tree -> !tree.startsWith(module.resolve("target"))))
        .flatMap(each -> each);
  }

  private List<Path> paths(String name) {
    return Pattern.compile(File.pathSeparator)
        .splitAsStream(values.getOrDefault(name, ""))
        .filter(path -> !path.isEmpty())
        .map(Path::of)
        .toList();
  }

  /// An IDE or a failed compilation may leave a folder without its classes.
  private static boolean isBuilt(Path output) {
    return Files.isRegularFile(output) || anyIn(output, path -> path.toString().endsWith(".class"));
  }

  /// Folders count too, because deleting a source changes only its folder.
  static boolean hasChanged(Path tree, long since) {
    return anyIn(tree, path -> path.toFile().lastModified() > since);
  }

  private static boolean anyIn(Path tree, Predicate<Path> test) {
    if (!Files.exists(tree)) {
      return false;
    }
    try (Stream<Path> paths = Files.walk(tree)) {
      return paths.anyMatch(test);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
