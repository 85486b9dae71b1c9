package dev.rediscover.tools.update;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/// Lets the updater that has just arrived finish the update, because only it knows which of the
/// learner's files its version has to move.
public final class NewUpdater {
  /// The argument that selects this step. Every later version must accept it.
  public static final String FINISH = "--finish";

  private static final String TOOLS = "coursekit/lessons/src/main/java/dev/rediscover/";
  private static final String PROGRAM = TOOLS + "lessons/desk/Update.java";

  private NewUpdater() {}

  /// Whether the updater has changed since a commit.
  static boolean hasChanged(WorkingCopy clone, String before) {
    return !clone
        .list("diff-tree", "-r", "-z", before, "HEAD", "--", PROGRAM, TOOLS + "tools/update")
        .isEmpty();
  }

  /// Runs it from source, and returns its output.
  static List<String> finish(Path root) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    try {
      Process updater =
          new ProcessBuilder(
                  java, "-XX:TieredStopAtLevel=1", "-Dstdout.encoding=UTF-8", PROGRAM, ".", FINISH)
              .directory(root.toFile())
              .redirectErrorStream(true)
              .start();
      String output = new String(updater.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (updater.onExit().join().exitValue() != 0) {
        throw new UpdateError("The new version could not finish the update:\n" + output.strip());
      }
      return output.lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
