package dev.rediscover.lessons.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.board.Progress;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.tools.workspace.ToyRepository;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which edits of a shared file make the result of exercise 1.1 stale.
class ExerciseFingerprintTest {
  @TempDir private Path root;

  private boolean isStaleAfter(String from, String to) {
    var toy = new ToyRepository(root);
    String tested = ExerciseSources.of(toy.module).fingerprint("1.1", "");
    assertThat(ToyRepository.SOLVED).contains(from);
    FileBytes.write(toy.counter, ToyRepository.SOLVED.replace(from, to));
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
  void stepWithoutMethods_isStaleAfterAnEditOfItsExercise() {
    var toy = new ToyRepository(root);
    FileBytes.write(
        toy.module.resolve("week1/1.1-counting.md"),
        """
        # 1.1 Counting

        ## Your task

        ### Step 1: Count

        Edit:

        - [Counter](../src/main/java/toy/Counter.java): counts

        ### Step 2: Simulate
        """);
    String tested = ExerciseSources.of(toy.module).fingerprint("1.1.2", "");
    assertThat(ExerciseSources.of(toy.module).isStale("1.1.2", tested)).isFalse();
    FileBytes.write(toy.counter, ToyRepository.SOLVED.replace("1 + before", "before"));
    assertThat(ExerciseSources.of(toy.module).isStale("1.1.2", tested)).isTrue();
  }

  @Test
  void commentsAndLayoutDoNotCount() {
    assertThat(isStaleAfter("1 + before", "1 /* { */ + // it's }\n before")).isFalse();
    assertThat(isStaleAfter("\n", "\r\n")).isFalse();
  }

  /// Whether 1.1 is stale after an edit of one of its helper classes or of its constructor.
  private boolean isStaleWithHelpersAfter(String from, String to) {
    var toy = new ToyRepository(root);
    writeWithHelpers(toy, from, from);
    String tested = ExerciseSources.of(toy.module).fingerprint("1.1", "");
    writeWithHelpers(toy, from, to);
    ExerciseSources code = ExerciseSources.of(toy.module);
    boolean isStale = code.isStale("1.1", tested);
    assertThat(code.isCurrent("1.1", tested)).as("a failure still applies").isEqualTo(!isStale);
    return isStale;
  }

  private static void writeWithHelpers(ToyRepository toy, String from, String to) {
    String members =
        """
        int step;
        int unused;
        Counter() { step = 10; unused = 20; }
        record Key(String word) { public int hashCode() { return 30; } }
        enum Mode { ADD, SET }
        public int size\
        """;
    Map<String, String> files =
        Map.of(
            "Counter.java",
            ToyRepository.SOLVED
                .replace("1 + before(word)", "Sums.of(step, new Key(word), Mode.ADD, twice(1))")
                .replace("package toy;", "package toy;\nimport static toy.Maths.*;")
                .replace("public int size", members),
            "Sums.java",
            "class Sums { static int of() { new Adder(); } static int forLater() { return 40; } }",
            "Adder.java",
            "class Adder extends Base { static { init(50); } }",
            "Base.java",
            "class Base { public String toString() { return \"60\"; } }",
            "Maths.java",
            "class Maths { static int twice(int n) { return n * 70; } }",
            "Scratch.java",
            "class Scratch { static int of() { return 80; } }");
    files.forEach(
        (name, text) -> FileBytes.write(toy.counter.resolveSibling(name), text.replace(from, to)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"new Adder()", "50", "extends Base", "60", "70", "30", "SET", "10"})
  void addedClassesAndTheSetupOfAddedFieldsCount(String part) {
    assertThat(isStaleWithHelpersAfter(part, part + "00")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"20", "40", "80"})
  void addedCodeThatTheExerciseDoesNotUseDoesNotCount(String part) {
    assertThat(isStaleWithHelpersAfter(part, part + "00")).isFalse();
  }

  @Test
  void aPassWithoutTheHelpersHashCounts_untilAHelperChanges() {
    var toy = new ToyRepository(root);
    writeWithHelpers(toy, "", "");
    String released =
        ExerciseSources.of(toy.module).fingerprint("1.1", "").replaceFirst(":\\w+$", "");
    StateFile.RESULTS.write(toy.module, Map.of(), List.of("1.1 done 1 " + released));

    Progress.read(toy.module).write(toy.module);
    assertThat(Progress.read(toy.module).isDone("1.1")).isTrue();
    writeWithHelpers(toy, "70", "7000");
    assertThat(Progress.read(toy.module).isStale("1.1")).isTrue();
  }

  @Test
  void aHandoutsOutlineShowsWhatIsUntouched() {
    var toy = new ToyRepository(root);
    FileBytes.write(root.resolve(HandoutLayout.PROPERTIES), "week=1");
    String outline =
        ToyRepository.SOLUTION.replaceAll(" *(counts.merge|return counts.keySet).*\n", "");
    FileBytes.write(
        root.resolve("solutions/week01-toy/outlines/java/toy/Counter.java.txt"), outline);
    FileBytes.write(toy.counter, ToyRepository.HALF_SOLVED);
    assertThat(ExerciseSources.of(toy.module).isWritten("1.1")).isTrue();
    assertThat(ExerciseSources.of(toy.module).isUntouched("1.2")).isTrue();
  }
}
