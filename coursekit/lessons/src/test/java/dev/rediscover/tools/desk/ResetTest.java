package dev.rediscover.tools.desk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.tools.workspace.DeskError;
import dev.rediscover.tools.workspace.Place;
import dev.rediscover.tools.workspace.ToyRepository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResetTest {
  @TempDir private Path folder;

  private ToyRepository toy;

  @BeforeEach
  void writeCourse() {
    toy = new ToyRepository(folder);
  }

  private List<String> reset(String id) {
    return new Reset(Place.of(toy.root, id), ToyRepository.kept(toy.root)).run();
  }

  @Test
  void reset_ofOneExercise_leavesTheOtherAndTheHelper() throws IOException {
    List<String> said = reset("1.1");
    assertThat(Files.readString(toy.counter))
        .isEqualTo(
            ToyRepository.SOLVED.replace(
                "counts.put(word, 1 + before(word));",
                "throw new UnsupportedOperationException(\"exercise 1.1: count the word\");"));
    assertThat(said)
        .contains("Exercise 1.1 Count a word was reset to the starter.")
        .anyMatch(line -> line.contains("is saved in kept/2026-12-23-191502"));
    assertThat(folder.resolve("kept/2026-12-23-191502/week01-toy/src/main/java/toy/Counter.java"))
        .hasContent(ToyRepository.SOLVED);
  }

  @Test
  void reset_again_hasNothingToDoAndKeepsNothing() {
    reset("1.1");
    assertThat(reset("1.1"))
        .containsExactly("Exercise 1.1 already matches the starter: nothing to do.");
    assertThat(folder.resolve("kept/2026-12-23-191502-2")).doesNotExist();
  }

  @Test
  void reset_ofAFileWithWindowsLineEnds_keepsThem() throws IOException {
    FileBytes.write(toy.counter, ToyRepository.SOLVED.replace("\n", "\r\n"));
    reset("1.2");
    String text = Files.readString(toy.counter);
    assertThat(text).contains("exercise 1.2: the words in order").contains("before(word));\r\n");
    assertThat(text.replace("\r\n", "")).doesNotContain("\n");
  }

  @Test
  void reset_ofAFileThatIsNotInUtf8_keepsItsLetters() throws IOException {
    String text = ToyRepository.SOLVED.replace("/// Counts words.", "/// Z\u00e4hlt.");
    Files.writeString(toy.counter, text, StandardCharsets.ISO_8859_1);
    reset("1.2");
    assertThat(Files.readString(toy.counter))
        .contains("/// Z\u00e4hlt.")
        .contains("exercise 1.2: the words in order");
  }

  @Test
  void reset_ofAFileThatIsNoJavaAnyMore_givesAllOfItBack() throws IOException {
    FileBytes.write(toy.counter, ToyRepository.SOLVED.replace("before(word));", "before(word);"));
    assertThat(reset("1.1")).anyMatch(line -> line.contains("braces were unbalanced"));
    assertThat(Files.readString(toy.counter)).contains("exercise 1.1: ").contains("exercise 1.2: ");
  }

  @Test
  void reset_ofADeletedMethod_bringsItBack() throws IOException {
    String without = ToyRepository.SOLVED.replaceFirst("(?s)  /// Exercise 1.2.*?\n  }\n\n", "");
    FileBytes.write(toy.counter, without);
    reset("1.2");
    assertThat(Files.readString(toy.counter))
        .contains("  /// Exercise 1.2: the words, each once.\n  public List<String> words() {\n")
        .contains("exercise 1.2: the words in order");
  }

  @Test
  void reset_ofAnUnknownExercise_namesThoseOfTheWeek() {
    assertThatThrownBy(() -> reset("1.7"))
        .isInstanceOf(DeskError.class)
        .hasMessageContaining("There is no exercise 1.7")
        .hasMessageContaining("1.2  List the words");
  }

  @Test
  void reset_ofHalfAName_namesWhatWasMeant() {
    FileBytes.write(
        folder.resolve("exercises/lru-cache.md"), "# An LRU cache\n\nTest: `mvn test`\n");
    FileBytes.write(folder.resolve("exercises/systems.md"), "# To read\n");

    assertThatThrownBy(() -> reset("lru"))
        .hasMessageContaining("lru-cache  An LRU cache")
        .hasMessageNotContaining("1.1");
    assertThatThrownBy(() -> reset("systems")).hasMessageNotContaining("To read");
    assertThatThrownBy(() -> reset("week01"))
        .hasMessageContaining("1.2  List the words")
        .hasMessageNotContaining("lru");
  }
}
