package dev.rediscover.lessons.update;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/// What a learner may have done to week 1's given files while they were in `src/main/java`.
final class GivenFileEdits {
  private static final String MAIN = "week01-cache/src/main/java/dev/rediscover/";
  private static final String GIVEN = "week01-cache/src/given/java/dev/rediscover/";
  private static final String HELPER = "public static int helper() { return 1; }";
  private static final String PRINT = "IO.println(firstFree);";

  /// In a package whose files have all moved.
  private static final String OWN =
      """
      package dev.rediscover.bytes;

      import dev.rediscover.store.*;

      class Own {
        int sum = Slice.helper() + Records.helper() + IntColumn.helper() + ByteArena.helper();
      }
      """;

  private GivenFileEdits() {}

  static void make(Path clone) throws IOException {
    Path main = clone.resolve(MAIN);
    Files.writeString(main.resolve("bytes/Own.java"), OWN);
    Files.delete(main.resolve("store/LongColumn.java"));
    addHelper(main.resolve("bytes/Slice.java"), text -> text.replace("\n", "\r\n"));
    // The course has changed these three since every release.
    addHelper(main.resolve("store/ByteArena.java"), text -> text.replace("  ", "\t"));
    addHelper(
        main.resolve("store/Records.java"),
        text -> text.replace("set(handle, 0, 0);", "set(handle, 0, 0); " + PRINT));
    addHelper(main.resolve("store/IntColumn.java"), text -> text);
  }

  private static void addHelper(Path file, UnaryOperator<String> edit) throws IOException {
    String text = Files.readString(file).replaceFirst("}\\s*$", "\n  " + HELPER + "\n}\n");
    Files.writeString(file, edit.apply(text));
  }

  /// The helpers are checked by compiling the clone, because `Own` calls them.
  static void assertCarriedOver(Path clone) throws IOException {
    assertThat(clone.resolve(MAIN + "bytes/Own.java")).hasContent(OWN);
    assertThat(clone.resolve(GIVEN + "store/Records.java"))
        .content()
        .contains(HELPER)
        .doesNotContain(PRINT);
    try (var kept = Files.walk(clone.resolve("kept"))) {
      assertThat(kept.filter(file -> file.endsWith("Records.java")))
          .anySatisfy(file -> assertThat(file).content().contains(PRINT));
    }
  }
}
