package dev.rediscover.tools.workspace;

import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.board.Progress;
import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.lessons.project.ProjectServer;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// A module and everything that is needed to compile and test it without Maven.
///
/// @param root the repository
/// @param module the module's folder
/// @param libraries the test class path without the module's own classes. An earlier week of the
///     learner's appears as its `target/classes` folder, which may be out of date
/// @param properties the system properties of the test JVM, including the selection of tests
@NullMarked
public record Workspace(
    Path root, Path module, List<Path> libraries, Map<String, String> properties) {
  /// The property that lists the file names of the libraries that the module's main code has.
  public static final String RUNTIME_JARS = "rediscover.runtime.jars";

  /// Normalizes the paths, because the runner compares them.
  public Workspace {
    root = root.toAbsolutePath().normalize();
    module = module.toAbsolutePath().normalize();
    libraries = libraries.stream().map(path -> path.toAbsolutePath().normalize()).toList();
  }

  /// The workspace of a JVM that was started with the module's test class path.
  ///
  /// @param arguments the repository and the module's folder, and then any others
  public static Workspace ofThisJvm(String[] arguments, String flags) {
    Path module = Path.of(arguments[1]).toAbsolutePath().normalize();
    List<Path> libraries =
        Pattern.compile(File.pathSeparator)
            .splitAsStream(System.getProperty("java.class.path"))
            .map(Path::of)
            .filter(path -> !path.startsWith(module))
            .toList();
    var properties = new HashMap<String, String>();
    properties.put("rediscover.module", System.getProperty("rediscover.module", ""));
    properties.put("test.jvm", flags);
    return new Workspace(Path.of(arguments[0]), module, libraries, properties);
  }

  /// The module's path in the repository, such as `solutions/week01-cache`.
  public String name() {
    return SourcePaths.pathIn(root, module);
  }

  public Path classes() {
    return module.resolve("target/classes");
  }

  public Path testClasses() {
    return module.resolve("target/test-classes");
  }

  public List<Path> classPath() {
    var path = new ArrayList<>(List.of(testClasses(), classes()));
    path.addAll(libraries);
    return List.copyOf(path);
  }

  /// The flags that Surefire gives the module's test JVM.
  public List<String> testFlags() {
    String flags = "-ea " + property("test.jvm") + " " + property("argLine");
    return List.of(flags.strip().split("\\s+"));
  }

  /// A modifiable copy of the properties, with those that Surefire adds.
  public Map<String, String> testProperties() {
    var all = new HashMap<>(properties);
    all.putIfAbsent("slf4j.internal.verbosity", "ERROR");
    if (properties.containsKey("cohort")) {
      all.putIfAbsent(Cohort.PROPERTY, property("cohort"));
    }
    return all;
  }

  /// The server that the project's stages test.
  public ProjectServer server() {
    return ProjectServer.of(module, properties);
  }

  public Progress progress() {
    return Progress.read(module, properties);
  }

  /// The same workspace with a property set.
  public Workspace with(String name, String value) {
    var all = new HashMap<>(properties);
    all.put(name, value);
    return new Workspace(root, module, libraries, all);
  }

  /// A property, or the empty string.
  public String property(String name) {
    return properties.getOrDefault(name, "");
  }
}
