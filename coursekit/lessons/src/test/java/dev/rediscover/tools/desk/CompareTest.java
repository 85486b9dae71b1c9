package dev.rediscover.tools.desk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.tools.workspace.Place;
import dev.rediscover.tools.workspace.ToyRepository;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompareTest {
  @TempDir private Path folder;

  private static String compare(ToyRepository toy, String id) {
    return String.join("\n", new Compare(Place.of(toy.root, id)).run());
  }

  @Test
  void compare_ofADoneExercise_showsBoth_methodByMethod() {
    var toy = new ToyRepository(folder);
    FileBytes.write(toy.module.resolve("target/progress.txt"), "1.1 done 3 abc\n");
    assertThat(compare(toy, "1.1"))
        .contains(
            """
            yours, 3 lines:
              public void add(String word) {
                counts.put(word, 1 + before(word));
              }
            reference, 3 lines:
              public void add(String word) {
                counts.merge(clean(word), 1, Integer::sum);
              }
            """)
        .contains("reference helper, 3 lines:\n  private static String clean(String word) {")
        .doesNotContain("words()");
  }

  @Test
  void compare_beforeItIsDone_showsNothingUntilAskedTwice() {
    var toy = new ToyRepository(folder);
    assertThat(compare(toy, "1.2")).contains("does not pass yet").doesNotContain("sorted()");
    assertThat(compare(toy, "1.1")).as("another one").contains("does not pass yet");
    assertThat(compare(toy, "1.2")).contains("sorted()");
  }
}
