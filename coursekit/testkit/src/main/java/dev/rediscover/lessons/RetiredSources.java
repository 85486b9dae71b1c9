package dev.rediscover.lessons;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// A week's folder in `coursekit/retired`, which holds the released versions of its replaced
/// exercises. Most modules have no such folder. New code uses `RetiredExercises`.
///
/// @param module the learner's module
@NullMarked
public record RetiredSources(Path module) {
  public Path home() {
    return module.resolveSibling("coursekit/retired/" + module.getFileName());
  }

  public Path given() {
    return home().resolve("src/given/java");
  }

  public Path starter() {
    return home().resolve("src/starter/java");
  }

  public Path tests() {
    return home().resolve("src/test/java");
  }

  /// The exercise files with their placeholders, by their path under the source root.
  public Map<String, Path> starters() {
    return SourcePaths.javaFiles(List.of(starter()));
  }

  /// The exercise files and the given classes.
  public Map<String, Path> sources() {
    return SourcePaths.javaFiles(List.of(given(), starter()));
  }

  /// The classes that a learner's module gets from here, because the week no longer has them.
  public Map<String, Path> removedClasses() {
    Map<String, Path> files = sources();
    files.keySet().removeIf(path -> Files.exists(module.resolve(SourcePaths.GIVEN + "/" + path)));
    return files;
  }

  /// Whether the learner has one of the exercise files.
  public boolean isInUse() {
    return starters().keySet().stream()
        .anyMatch(path -> Files.exists(module.resolve(SourcePaths.MAIN).resolve(path)));
  }

  /// Whether a test, named as `package.Class` or `package.Class#method`, is in this folder.
  public boolean hasTest(String name) {
    String path = name.replaceFirst("[$#].*", "").replace('.', '/') + ".java";
    return Files.exists(tests().resolve(path));
  }
}
