package dev.rediscover.tools.mock;

import dev.rediscover.tools.workspace.DeskError;
import dev.rediscover.tools.workspace.Place;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A bug for the debugging round. [#FILE] describes the fields.
@NullMarked
public record DebugCase(
    String id,
    String level,
    String mistake,
    String report,
    String cause,
    String cost,
    String lesson) {
  static final String FILE = "solutions/project/proof/debugging-cases.txt";

  public static List<DebugCase> read(Path root) {
    if (!Files.exists(root.resolve(FILE))) {
      throw new DeskError("Debugging rounds need the project's reference, which a handout lacks.");
    }
    return Stream.of(Place.read(root.resolve(FILE)).split("\\R+case: "))
        .skip(1)
        .map(entry -> entry.replaceAll("\\R  ", " ").strip().split("\\R\\w+: "))
        .map(it -> new DebugCase(it[0], it[1], it[2], it[3], it[4], it[5], it[6]))
        .toList();
  }
}
