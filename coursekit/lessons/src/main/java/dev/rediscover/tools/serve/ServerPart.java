package dev.rediscover.tools.serve;

import dev.rediscover.lessons.io.FileBytes;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Exercises of one layer that the server runs under the same condition: a line of `layers.txt`.
///
/// @param unused the classes and methods of these exercises that the server never calls
@NullMarked
public record ServerPart(
    String layer, List<String> exercises, String condition, List<String> unused) {
  public static List<ServerPart> all() {
    return FileBytes.resourceLines(ServerPart.class, "layers.txt")
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split(" *\\| *", -1))
        .map(cells -> new ServerPart(cells[0], words(cells[1]), cells[2], words(cells[3])))
        .toList();
  }

  /// Whether this part calls a method of an exercise.
  public boolean runs(MemberId method, String exercise) {
    return exercises.contains(exercise) && unused.stream().noneMatch(method::isNamedBy);
  }

  /// Whether the condition is `with --flag`, and that flag is among those of a command line.
  boolean isSelectedBy(List<String> flags) {
    return flags.stream().anyMatch(flag -> condition.equals("with " + flag.split("=", 2)[0]));
  }

  private static List<String> words(String cell) {
    return cell.isEmpty() ? List.of() : List.of(cell.split(" ", -1));
  }
}
