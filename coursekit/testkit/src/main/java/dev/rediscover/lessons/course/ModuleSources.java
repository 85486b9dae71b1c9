package dev.rediscover.lessons.course;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The source roots of a module, which are compiled together.
///
/// @param roots they need not exist
@NullMarked
public record ModuleSources(List<Path> roots) {
  /// The main sources of a module: the learner's files, then the given ones.
  public static ModuleSources of(Path module) {
    return new ModuleSources(
        List.of(module.resolve(SourcePaths.MAIN), module.resolve(SourcePaths.GIVEN)));
  }

  /// The tests of a module.
  public static ModuleSources testsOf(Path module) {
    return new ModuleSources(List.of(module.resolve("src/test/java")));
  }

  /// The Java files to compile, sorted by their path, such as `dev/rediscover/store/Dict.java`.
  public Map<String, Path> files() {
    return SourcePaths.javaFiles(roots);
  }

  /// The file with such a path, or its place in the first root if there is none.
  public Path file(String path) {
    return roots.stream()
        .map(root -> root.resolve(path))
        .filter(Files::isRegularFile)
        .findFirst()
        .orElseGet(() -> roots.getFirst().resolve(path));
  }
}
