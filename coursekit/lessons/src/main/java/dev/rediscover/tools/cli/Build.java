package dev.rediscover.tools.cli;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.tools.workspace.Workspace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Gets a module ready to run, and calls Maven only if its dependencies have changed.
@NullMarked
final class Build {
  private final Catalog catalog;
  private final Map<String, String> options;

  /// @param options the system properties of the request, by their Maven names
  Build(Catalog catalog, Map<String, String> options) {
    LayerOptions.check(catalog, options);
    this.catalog = catalog;
    this.options = options;
  }

  /// A module with its dependencies built. Maven does not compile the learner's own module.
  Workspace workspace(Path module) {
    return workspace(module, !catalog.modules().contains(module));
  }

  /// The same for running one class, which needs no tests if it is among the main sources.
  Workspace workspace(Path module, String className) {
    Path source = module.resolve("src/main/java/" + className.replace('.', '/') + ".java");
    return Files.exists(source) ? workspace(module, false) : workspace(module);
  }

  private Workspace workspace(Path module, boolean withTests) {
    BuildRecord record = record(module, withTests);
    var properties = new TreeMap<>(record.testProperties());
    properties.putAll(options);
    List<Path> jars = record.runtimeLibraries().stream().map(Path::getFileName).toList();
    properties.put(Workspace.RUNTIME_JARS, jars.toString());
    // The worker that runs the tests is in the tools, on which a week does not depend.
    var libraries = new LinkedHashSet<>(record.testLibraries());
    libraries.addAll(ToolsJar.classFolders(catalog.root()));
    return new Workspace(catalog.root(), module, List.copyOf(libraries), properties);
  }

  /// Builds the dependencies of a module unless they are current.
  ///
  /// @param withTests whether Maven also has to compile the module's tests
  BuildRecord record(Path module, boolean withTests) {
    String layers = LayerOptions.flags(options);
    return exclusively(() -> {
      var earlier = new BuildRecord(module, layers, withTests);
      if (earlier.isCurrent()) {
        return earlier;
      }
      System.out.println("Building what " + catalog.name(module) + " depends on ...");
      var command = new ArrayList<>(List.of("process-test-classes"));
      command.addAll(BuildRecord.mavenOptions(module, layers, withTests));
      require(maven(List.of(module), command));
      return new BuildRecord(module, layers, withTests);
    });
  }

  /// Runs a build step while no other command does, since labs run in several terminals at once.
  <T> T exclusively(Supplier<T> step) {
    Path folder = Unchecked.get(() -> Files.createDirectories(catalog.root().resolve("target")));
    try (var lock =
        FileChannel.open(
            folder.resolve("course.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (lock.tryLock() == null) {
        System.out.println("Waiting for another course command to finish its build ...");
        lock.lock();
      }
      return step.get();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Runs Maven on some modules with the chosen layers, and returns its exit status.
  int maven(List<Path> modules, List<String> arguments) {
    String program = Programs.IS_WINDOWS ? "mvn.cmd" : "mvn";
    var command =
        new ArrayList<>(
            List.of("-XX:TieredStopAtLevel=1", "coursekit/launcher/QuietMaven.java", program));
    command.add("-pl");
    command.add(String.join(",", modules.stream().map(catalog::name).toList()));
    options.forEach((name, value) -> {
      if (LayerOptions.isLayer(name) || name.equals("maven.repo.local")) {
        command.add("-D" + name + "=" + value);
      }
    });
    command.addAll(arguments);
    return Programs.run(
        Programs.java(List.of(), Map.of(), command).directory(catalog.root().toFile()));
  }

  static void require(int status) {
    if (status != 0) {
      throw new UsageError("The build failed. To check your setup: " + CourseCommand.of("doctor"));
    }
  }
}
