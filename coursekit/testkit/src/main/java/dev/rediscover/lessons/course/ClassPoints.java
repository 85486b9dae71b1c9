package dev.rediscover.lessons.course;

import dev.rediscover.lessons.io.TextDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The exercises of a graded class, with the points and the core path that it began with. An
/// exercise that is not listed is optional and has no points.
///
/// @param entries by exercise ID; if empty, the tests' points and the pages' paths apply
@NullMarked
public record ClassPoints(Map<String, Entry> entries) {
  public static final String FILE = "coursekit/class-points.txt";
  public static final ClassPoints NONE = new ClassPoints(Map.of());

  private static final Entry UNLISTED = new Entry(0, true);

  public record Entry(int points, boolean isOptional) {}

  /// The list of the repository that has a module as its subfolder.
  public static ClassPoints beside(Path module) {
    return read(module.resolveSibling(FILE));
  }

  /// Reads a list. A missing file gives [#NONE].
  public static ClassPoints read(Path file) {
    return Files.exists(file) ? parse(TextDecoder.read(file)) : NONE;
  }

  /// Parses the content of a [#FILE].
  ///
  /// @throws IllegalArgumentException if a line is malformed
  public static ClassPoints parse(String text) {
    var entries = new LinkedHashMap<String, Entry>();
    for (String line : text.replaceAll("\\h+", " ").lines().map(String::strip).toList()) {
      if (line.matches("\\S+ \\d{1,4} (core|optional)")) {
        String[] words = line.split(" ", -1);
        entries.put(words[0], new Entry(Integer.parseInt(words[1]), words[2].equals("optional")));
      } else if (line.matches("current|(checks|release) .*")) {
        throw new IllegalArgumentException(
            FILE
                + ": the line `"
                + line
                + "` is from release 1.x. Finish a running class on 1.8.0 (commit 46a29646f),"
                + " or delete the line.");
      } else if (!line.matches("#.*|")) {
        throw new IllegalArgumentException(
            FILE + ": expected a line such as `1.1 2 core`, but found " + line);
      }
    }
    return new ClassPoints(entries);
  }

  /// Whether the exercise is one of the class's.
  public boolean includes(String id) {
    return entries.isEmpty() || entries.containsKey(id);
  }

  /// The points of an exercise whose tests state `inTests`.
  public int points(String id, int inTests) {
    return entries.isEmpty() ? inTests : entries.getOrDefault(id, UNLISTED).points();
  }

  /// Whether an exercise is optional, given what its page says.
  public boolean isOptional(String id, boolean onPage) {
    return entries.isEmpty() ? onPage : entries.getOrDefault(id, UNLISTED).isOptional();
  }
}
