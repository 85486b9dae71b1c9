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
    String setup,
    String cause,
    String cost,
    String question,
    String answer,
    String lesson) {
  static final String FILE = "solutions/project/proof/debugging-cases.txt";

  /// The exit status of the project's `DebugTool` if the case's own check fails.
  public static final int STILL_FAILS = 3;

  public static List<DebugCase> read(Path root) {
    if (!Files.exists(root.resolve(FILE))) {
      throw new DeskError("Debugging rounds arrive with the class's last release.");
    }
    return Stream.of(Place.read(root.resolve(FILE)).split("\\R+case: "))
        .skip(1)
        .map(entry -> entry.replaceAll("\\R  ", " ").strip().split("\\R\\w+: ?"))
        .map(f -> new DebugCase(f[0], f[1], f[2], f[3], f[4], f[5], f[6], f[7], f[8], f[9]))
        .toList();
  }

  /// Whether the round starts with the failing check, which is otherwise a hint. Only an easy
  /// case needs no regression test.
  public boolean isEasy() {
    return level.equals("easy");
  }

  /// The folder with the logs or data that come with the report. Not every case has one.
  public Path evidence(Path root) {
    return root.resolve(FILE).resolveSibling("debugging-evidence").resolve(id);
  }
}
