package dev.rediscover.tools.cli;

import dev.rediscover.lessons.io.Fingerprint;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// What Maven recorded when it last built a module's dependencies. The profile `class-path` writes
/// the file from the template `coursekit/launcher/class-path.txt`.
///
/// [ToolsJar] reads a record before the test kit is on the class path.
@NullMarked
final class BuildRecord {
  /// How Maven prints a module: its coordinates, and then its POM.
  private static final Pattern MODULE =
      Pattern.compile(":([\\w-]+):[^: ]+ @ (.+?).pom\\.xml[,\\]]");

  private final Path module;
  private final Path file;
  private final boolean withTests;
  private final Map<String, String> values = new TreeMap<>();

  /// The folders of this module and of those that Maven built before it, by artifact.
  private final Map<String, Path> modules = new HashMap<>();

  /// @param layers the result of [LayerOptions#flags], because each choice has its own class path
  /// @param withTests whether only a build that compiled the module's tests counts
  BuildRecord(Path module, String layers, boolean withTests) {
    this.module = module;
    this.withTests = withTests;
    String folder = name(module, layers) + "-" + !withTests;
    file = module.resolve("target/class-path/" + folder + "/class-path.txt");
    for (String line : lines()) {
      String[] parts = line.split("=", 2);
      // Maven leaves the placeholder of a property that the module lacks.
      if (parts.length == 2 && !parts[1].startsWith("${")) {
        values.put(parts[0], parts[1]);
      }
    }
    Matcher each = MODULE.matcher(values.getOrDefault("modules", ""));
    while (!modules.containsValue(recordedModule()) && each.find()) {
      modules.put(each.group(1), Path.of(each.group(2)));
    }
  }

  /// The options with which Maven writes such a record.
  static List<String> mavenOptions(Path module, String layers, boolean withTests) {
    List<String> options = List.of("-Pclass-path", "-Dlayers.name=" + name(module, layers));
    return withTests
        ? options
        : Stream.concat(options.stream(), Stream.of("-Dmaven.test.skip")).toList();
  }

  /// The launchers build week 1 without knowing the layers, which make no difference to it.
  private static String name(Path module, String layers) {
    return "layers" + (module.endsWith("week01-cache") ? "" : layers.replaceAll("\\W", ""));
  }

  private List<String> lines() {
    try {
      return Files.isRegularFile(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// When the build began. A source that was saved during the build counts as newer.
  private long began() {
    return Long.parseLong(values.getOrDefault("began", "0"));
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
        && sources().noneMatch(source -> hasChanged(source, began()));
  }

  /// The source files that were written after the build began.
  List<Path> changedFiles() {
    return sources()
        .flatMap(source ->
            Files.isRegularFile(source) ? Stream.of(source) : Fingerprint.files(source).stream())
        .filter(source -> source.toFile().lastModified() > began())
        .toList();
  }

  /// Records that the outputs match the sources of a cohort as they were at the given time.
  void renew(String cohort, long millis) {
    values.put("cohort", cohort);
    values.put("began", String.valueOf(millis));
    try {
      Files.write(file, values.keySet().stream().map(key -> key + "=" + values.get(key)).toList());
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

  /// The Maven properties that the module's tests depend on.
  Map<String, String> testProperties() {
    var properties = new TreeMap<>(values);
    properties
        .keySet()
        .retainAll(Set.of("rediscover.module", "cohort", "test.jvm", "argLine", "seeds"));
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

  private Stream<Path> modules() {
    return modules.values().stream();
  }

  /// The modules that only Maven compiles, which are all but the learner's.
  private Stream<Path> builtByMaven() {
    return modules.entrySet().stream()
        .filter(entry -> !entry.getKey().startsWith("mine-"))
        .map(Map.Entry::getValue)
        .filter(folder -> Files.isDirectory(folder.resolve("src/main")));
  }

  private Stream<Path> outputs() {
    Stream<Path> jars = testLibraries().stream().filter(path -> !path.endsWith("classes"));
    Stream<Path> tests = withTests ? Stream.of(module.resolve("target/test-classes")) : Stream.of();
    return Stream.of(jars, tests, builtByMaven().map(folder -> folder.resolve("target/classes")))
        .flatMap(each -> each);
  }

  private Stream<Path> sources() {
    return Stream.of(
            modules().map(folder -> folder.resolve("pom.xml")),
            builtByMaven().map(folder -> folder.resolve("src/main")),
            modules().map(folder -> folder.resolve(".mvn/maven.config")),
            withTests ? testSources() : Stream.<Path>of())
        .flatMap(each -> each);
  }

  /// Maven prints them as a list of absolute paths.
  private Stream<Path> testSources() {
    String list = values.getOrDefault("test.sources", "[]");
    return Pattern.compile(", (?=/|\\w:)")
        .splitAsStream(list.substring(1, list.length() - 1))
        .map(Path::of)
        .filter(tree -> !tree.startsWith(module.resolve("target")));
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
