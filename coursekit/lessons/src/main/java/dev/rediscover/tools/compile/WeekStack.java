package dev.rediscover.tools.compile;

import dev.rediscover.tools.source.MemoryCompiler.JavaRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Compiles the learner's weeks on top of each other, incrementally, into each week's
/// `target/serve`. Sharing the tests' classes would recompile them whenever the layers differ.
@NullMarked
public class WeekStack {
  private final Path root;
  private final List<Path> classPath;
  private String context;

  public WeekStack(Path root, List<Path> libraries) {
    this.root = root;
    classPath = new ArrayList<>(libraries);
    context = JavaRelease.stamp() + libraries.stream().map(CompileState::stamp).toList();
  }

  /// Compiles the next week.
  ///
  /// @return the screen of the first error, or an empty list
  public List<String> compile(Path week) throws IOException {
    var sources = new SourceSet(root, week, false, week.resolve("target/serve"));
    List<Path> path = classPath.stream().filter(entry -> isUsedBy(week, entry)).toList();
    List<String> error = sources.compile(path, CompileState.checksum(context));
    classPath.addFirst(sources.classes());
    context = sources.state().shape();
    return error;
  }

  /// The compiler indexes every jar that it is given, and only the Raft weeks use libraries.
  private static boolean isUsedBy(Path week, Path entry) {
    return week.endsWith("week07-raft")
        || String.valueOf(entry.getFileName()).matches("classes|(solution|jspecify)-.*");
  }

  /// The classes of the week that was compiled last.
  public Path top() {
    return classPath.getFirst();
  }
}
