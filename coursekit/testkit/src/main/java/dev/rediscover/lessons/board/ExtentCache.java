package dev.rediscover.lessons.board;

import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.io.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Remembers a module's exercises until its tests are compiled again, because discovering all tests
/// costs about as much as running those of one exercise.
@NullMarked
final class ExtentCache {
  private ExtentCache() {}

  /// The exercises of a folder of test classes, from the cache or else from `discover`.
  static Map<String, Extent> get(Path classes, Supplier<Map<String, Extent>> discover) {
    Path file = classes.resolveSibling("exercises.txt");
    String stamp = Long.toHexString(Fingerprint.stamp(classes));
    try {
      List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
      // The stamp is both first and last, so a partly written file does not match.
      if (lines.size() > 1 && lines.getFirst().equals(stamp) && lines.getLast().equals(stamp)) {
        var known = new TreeMap<String, Extent>(ExerciseId.IN_ORDER);
        for (String line : lines.subList(1, lines.size() - 1)) {
          String[] fields = line.split(" ", 3);
          known.put(
              fields[2], new Extent(Integer.parseInt(fields[0]), Integer.parseInt(fields[1])));
        }
        return known;
      }
    } catch (IOException | NumberFormatException | IndexOutOfBoundsException e) {
      // A damaged cache is replaced below.
    }
    Map<String, Extent> found = discover.get();
    var lines = new ArrayList<>(List.of(stamp));
    found.forEach((id, extent) -> lines.add(extent.checks() + " " + extent.points() + " " + id));
    lines.add(stamp);
    try {
      Files.write(file, lines);
    } catch (IOException e) {
      // The next run discovers the tests again.
    }
    return found;
  }
}
