package dev.rediscover.lessons.retired;

import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.ClassChoice;
import dev.rediscover.lessons.ExercisePages;
import dev.rediscover.lessons.FileBytes;
import dev.rediscover.lessons.RetiredSources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The modules whose retired exercises earn points. The board reads it from the student's copy of
/// the course, and the grader from the instructor's.
///
/// @param entries the modules' folder names, or `all` in a copy that belongs to no class
@NullMarked
public record RetiredPolicy(Set<String> entries) {
  public static final String FILE = "coursekit/retired-exercises.txt";

  private static final String ALL = "all";

  /// The last release in which these exercises were the current ones.
  private static final String LAST_RELEASE = "1.2.0";

  private static final String HEADER =
      """
      # The modules whose retired exercises earn points. See "Retired exercises" in docs/handout.md.
      """;

  /// Reads the policy of a course. Releases up to 1.3.0 have no such file, and allow all modules.
  ///
  /// @throws IllegalArgumentException if an entry is not a module of that course
  public static RetiredPolicy read(Path root) {
    Path file = root.resolve(FILE);
    try {
      RetiredPolicy policy = parse(Files.exists(file) ? Files.readString(file) : ALL);
      for (String module : policy.listed()) {
        if (!module.matches("week[\\w-]+") || !Files.isDirectory(root.resolve(module))) {
          throw new IllegalArgumentException(
              FILE + ": expected a module such as week07-raft, but found " + module);
        }
      }
      return policy;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file + " as UTF-8", e);
    }
  }

  /// The policy that applies in a course, where a class's `release` line takes the place of `all`.
  static RetiredPolicy of(Path root) {
    RetiredPolicy written = read(root);
    Optional<String> release = ClassChoice.of(root).release();
    if (release.isEmpty()) {
      return written;
    }
    return new RetiredPolicy(
        CheckHistory.OLDEST_FIRST.compare(release.get(), LAST_RELEASE) <= 0
            ? ExercisePages.modules(root).stream()
                .filter(module -> Files.isDirectory(new RetiredSources(module).home()))
                .map(module -> String.valueOf(module.getFileName()))
                .collect(Collectors.toSet())
            : written.listed());
  }

  static boolean withholds(Path module) {
    return Files.isDirectory(new RetiredSources(module).home())
        && !of(module.resolveSibling("")).allows(String.valueOf(module.getFileName()));
  }

  static RetiredPolicy parse(String text) {
    return new RetiredPolicy(
        text.replace("\uFEFF", "")
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .collect(Collectors.toSet()));
  }

  boolean allows(String module) {
    return entries.contains(ALL) || entries.contains(module);
  }

  /// The modules that are listed by name.
  Set<String> listed() {
    return entries.stream().filter(entry -> !entry.equals(ALL)).collect(Collectors.toSet());
  }

  void write(Path root) {
    FileBytes.write(root.resolve(FILE), text());
  }

  /// The content of the [#FILE].
  String text() {
    var text = new StringBuilder(HEADER);
    new TreeSet<>(entries).forEach(entry -> text.append(entry).append('\n'));
    return text.toString();
  }
}
