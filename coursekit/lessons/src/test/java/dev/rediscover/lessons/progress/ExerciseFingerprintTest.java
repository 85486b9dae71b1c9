package dev.rediscover.lessons.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.HandoutLayout;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.Starter;
import dev.rediscover.lessons.workspace.ToyRepository;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which edits of a shared file make the result of exercise 1.1 stale.
class ExerciseFingerprintTest {
  @TempDir private Path root;

  private boolean isStaleAfter(String from, String to) {
    var toy = new ToyRepository(root);
    String tested = ExerciseSources.of(toy.module).fingerprint("1.1", "");
    assertThat(ToyRepository.SOLVED).contains(from);
    ToyRepository.write(toy.counter, ToyRepository.SOLVED.replace(from, to));
    return ExerciseSources.of(toy.module).isStale("1.1", tested);
  }

  @Test
  void itsMethodAndItsHelpersCount() {
    assertThat(isStaleAfter("1 + before", "before")).isTrue();
    assertThat(isStaleAfter("word, 0", "word, -1")).isTrue();
    assertThat(isStaleAfter("new HashMap<>()", "Map.of()")).isTrue();
  }

  @Test
  void theNextExerciseDoesNotCount_evenWithASyntaxError() {
    assertThat(isStaleAfter("return new ArrayList", "f(\"}\", '{') return new ArrayList"))
        .isFalse();
    assertThat(isStaleAfter("public int size", "int more; void sort() {} public int size"))
        .isFalse();
  }

  @Test
  void commentsAndLayoutDoNotCount() {
    assertThat(isStaleAfter("1 + before", "1 /* { */ + // it's }\n before")).isFalse();
    assertThat(isStaleAfter("\n", "\r\n")).isFalse();
  }

  @Test
  void aHandoutsOutlineShowsWhatIsUntouched() {
    var toy = new ToyRepository(root);
    ToyRepository.write(root.resolve(HandoutLayout.PROPERTIES), "week=1");
    String outline =
        ToyRepository.SOLUTION.replaceAll(" *(counts.merge|return counts.keySet).*\n", "");
    ToyRepository.write(
        root.resolve("solutions/week01-toy/outlines/java/toy/Counter.java.txt"), outline);
    ToyRepository.write(
        toy.counter,
        Starter.without(Marked.read("Counter.java", ToyRepository.SOLUTION), "1.2"::equals));
    assertThat(ExerciseSources.of(toy.module).isWritten("1.1")).isTrue();
    assertThat(ExerciseSources.of(toy.module).isUntouched("1.2")).isTrue();
  }
}
