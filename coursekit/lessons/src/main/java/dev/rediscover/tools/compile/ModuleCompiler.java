package dev.rediscover.tools.compile;

import dev.rediscover.lessons.course.DesignTrack;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.course.SharedRaft;
import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.lessons.project.ProjectServer;
import dev.rediscover.lessons.project.ServerBuild;
import dev.rediscover.lessons.project.ServerConfig;
import dev.rediscover.lessons.project.ServerError;
import dev.rediscover.tools.source.MemoryCompiler.JavaRelease;
import dev.rediscover.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Compiles the learner's layers under a module, then the module and its tests, into the folders
/// that Maven uses. Maven has built all other modules.
public final class ModuleCompiler {
  private static final Pattern WEEK = Pattern.compile("week\\d\\d-.+");

  /// The libraries that Maven hides from main sources.
  private static final Pattern TEST_LIBRARY =
      Pattern.compile(
          "(junit|opentest4j|assertj|jqwik|lincheck|jmh|byte-buddy|kotlin"
              + "|gson|commons-(io|text|lang3))-.*\\.jar");

  private final Workspace workspace;

  /// The learner's main sources by module, in the order of compilation.
  private final Map<Path, SourceSet> mains = new LinkedHashMap<>();

  private final SourceSet tests;

  public ModuleCompiler(Workspace workspace) {
    this.workspace = workspace;
    Path root = workspace.root();
    workspace.libraries().stream()
        .filter(library -> library.endsWith("target/classes"))
        .map(library -> library.getParent().getParent())
        .filter(this::isLearners)
        .sorted(Comparator.comparing(Path::getFileName))
        .forEach(layer -> mains.put(layer, new SourceSet(root, layer, false)));
    if (isLearners(workspace.module())) {
      mains.put(workspace.module(), new SourceSet(root, workspace.module(), false));
    }
    tests = new SourceSet(root, workspace.module(), true);
  }

  private boolean isLearners(Path module) {
    Path root = workspace.root();
    return module.equals(root.resolve("exercises"))
        || module.equals(root.resolve(ProjectTrack.MODULE))
        || module.equals(root.resolve(DesignTrack.MODULE))
        || root.equals(module.getParent()) && isWeek(module);
  }

  private static boolean isWeek(Path module) {
    return WEEK.matcher(String.valueOf(module.getFileName())).matches();
  }

  /// Compiles what has changed.
  ///
  /// @return nothing, or a screen that tells of the first error
  public List<String> compile() {
    var stamps = new HashMap<Path, String>();
    try {
      for (Map.Entry<Path, SourceSet> main : mains.entrySet()) {
        List<Path> path =
            workspace.libraries().stream().filter(each -> isBelow(each, main.getKey())).toList();
        // Without the jars, a week has the same context as a layer and as the tested module.
        List<Path> weeks = path.stream().filter(each -> each.endsWith("target/classes")).toList();
        List<String> error = main.getValue().compile(path, context(weeks, stamps));
        if (!error.isEmpty()) {
          return error;
        }
        stamps.put(main.getValue().classes(), main.getValue().state().shape());
      }
      if (!isLearners(workspace.module())) {
        return List.of();
      }
      var path = new ArrayList<>(List.of(workspace.classes()));
      path.addAll(workspace.libraries());
      List<String> error = tests.compile(path, context(path, stamps));
      return error.isEmpty() ? buildServer() : error;
    } catch (IOException e) {
      return List.of("Cannot compile " + workspace.name() + ": " + e);
    }
  }

  private List<String> buildServer() {
    ProjectServer server = workspace.server();
    try {
      if (server.isConfigured()) {
        ServerBuild.run(ServerConfig.read(server.directory()));
      }
      return List.of();
    } catch (ServerError e) {
      String folder = SourcePaths.pathIn(workspace.root(), server.directory());
      return (folder + " does not build.\n" + e.getMessage()).lines().toList();
    }
  }

  /// Whether the main sources of a module may use a library.
  private boolean isBelow(Path library, Path module) {
    if (library.startsWith(workspace.root().resolve("coursekit"))) {
      return library.startsWith(workspace.root().resolve(SharedRaft.MODULE))
          && SharedRaft.isUsedBy(module);
    }
    if (library.endsWith("target/classes")) {
      if (DesignTrack.isModule(module)) {
        // Only the tests depend on the server.
        return false;
      }
      Path other = library.getParent().getParent();
      return !isWeek(other) || other.getFileName().compareTo(module.getFileName()) < 0;
    }
    String name = String.valueOf(library.getFileName());
    // The module may depend on such a library itself.
    return !TEST_LIBRARY.matcher(name).matches()
        || workspace.property(Workspace.RUNTIME_JARS).contains(name);
  }

  private static String context(List<Path> classPath, Map<Path, String> stamps) {
    var context = new StringBuilder(JavaRelease.stamp());
    for (Path entry : classPath) {
      context.append(entry).append(stamps.computeIfAbsent(entry, CompileState::stamp));
    }
    return CompileState.checksum(context.toString());
  }
}
