package dev.rediscover.tools.workspace;

import dev.rediscover.lessons.io.FileBytes;
import java.nio.file.Path;

/// Writes the page of an exercise or a stage, with one method to edit and one hint.
public final class ToyPages {
  private static final String PAGE =
      """
      # ID Title

      Time: about 30 minutes (PATH)

      Edit:

      - [Node.step](../Node.java): the contract

      Test: `COMMAND` (1 test)

      <details><summary>Hint 1</summary>
      Think.
      </details>
      """;

  private ToyPages() {}

  /// @param path `core` or `optional`
  public static void write(Path module, String id, String path) {
    String command =
        id.startsWith("p")
            ? "mvn test -pl exercises/project -Dstage=" + id
            : "mvn test -pl " + module.getFileName() + " -Dexercise=" + id;
    FileBytes.write(
        module.resolve("week" + id.replaceAll("p|\\..*", ""), id + "-page.md"),
        PAGE.replace("ID", id).replace("PATH", path).replace("COMMAND", command));
  }
}
