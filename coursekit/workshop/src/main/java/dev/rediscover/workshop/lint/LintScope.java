package dev.rediscover.workshop.lint;

import dev.rediscover.grader.course.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Which Java files are linted: all but those in `coursekit/workshop/lint-exempt.txt`.
///
/// Thread: any.
@NullMarked
final class LintScope {
  private LintScope() {}

  /// The exempt files, as paths from the repository's root with `/` as the separator.
  static List<String> exempt() throws IOException {
    return Files.readAllLines(Repository.root().resolve("coursekit/workshop/lint-exempt.txt"))
        .stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .toList();
  }

  static List<Path> lintedFiles() throws IOException {
    Set<String> exempt = Set.copyOf(exempt());
    return Repository.javaFiles().stream()
        .filter(file -> !exempt.contains(name(file)))
        // The learner's own code, whose class names repeat those of the reference.
        .filter(file -> !name(file).matches("exercises/(project|system-design)/src/main/.*"))
        .toList();
  }

  /// The selected files, with those that the compiler needs beside them. Maven does not compile
  /// some files, such as the acceptance tests, so if one of those is selected, all of them are.
  ///
  /// @param classFolders the folders into which Maven has compiled
  static List<Path> compilable(List<Path> selected, List<Path> all, List<String> classFolders) {
    Predicate<Path> isCompiled =
        file -> {
          String type = name(file).replaceFirst(".*/java/(.*)\\.java", "$1.class");
          return file.endsWith("package-info.java")
              || classFolders.stream().anyMatch(folder -> Files.exists(Path.of(folder, type)));
        };
    Set<Path> wanted = Set.copyOf(selected);
    boolean needsOthers = !selected.stream().allMatch(isCompiled);
    return all.stream()
        .filter(file -> wanted.contains(file) || (needsOthers && !isCompiled.test(file)))
        .toList();
  }

  static String name(Path file) {
    return Repository.root().relativize(file).toString().replace('\\', '/');
  }
}
