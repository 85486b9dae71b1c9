package dev.rediscover.workshop.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.build.Git;
import dev.rediscover.workshop.course.Texts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChecksAreMarkedTest {
  private static final String FILE = "week01-toy/src/test/java/toy/SumTest.java";
  private static final String RELEASED =
      """
      @Exercise(value = "1.1", points = 2)
      class SumTest {
        @Test void one() { check(1); }
        @ParameterizedTest @ValueSource(ints = {2}) void many(int n) { check(n); }
        void check(int n) { assert n > 0 : "is positive"; }
      }
      """;

  @TempDir private Path root;

  @BeforeEach
  void release() {
    var git = new Git(root);
    assumeTrue(git.run("init").isGood(), "git is not installed");
    Texts.write(root.resolve(FILE), RELEASED);
    git.run("add", "--force", ".");
    git.run(git.identified("Author", "commit", "--message", "Release 1"));
    String commit = git.run("rev-parse", "HEAD").text().strip();
    Texts.write(root.resolve(CheckHistory.FILE), "release 1 " + commit + "\nrelease 2\n");
    Texts.write(root.resolve(ChecksAreMarked.REVIEWED), "");
    Texts.write(root.resolve("CHANGELOG.md"), "## Unreleased\n## 1\n");
  }

  private void edit(String from, String to) {
    Texts.write(root.resolve(FILE), Texts.read(root.resolve(FILE)).replace(from, to));
  }

  private void append(String file, List<String> lines) {
    Texts.write(
        root.resolve(file), Texts.read(root.resolve(file)) + String.join("\n", lines) + "\n");
  }

  /// The lines that the proof lists below its messages.
  private List<String> listed() {
    return ChecksAreMarked.judge(root).problems().stream()
        .flatMap(problem -> problem.text().lines().skip(1))
        .toList();
  }

  @Test
  void commentsLayoutNamesAndNewExercises_needNoMark() {
    edit("void one() {", "@Step(1)\n void single()\n { // why\n");
    edit("\"is positive\"", "\"is \" + \"positive\"");
    edit("  void check", "@Test @Exercise(\"1.2\") void other() {} void check");

    assertThat(ChecksAreMarked.judge(root).problems()).isEmpty();
  }

  @Test
  void checkThatMovesToAnExistingExercise_isNewThere() {
    Texts.write(
        root.resolve(FILE),
        RELEASED.replace(
            "@Test void one", "@Test void two() {} @Test @Exercise(\"1.2\") void one"));

    assertThat(listed()).containsExactly("added 1.1 SumTest#two", "removed 1.1 SumTest#one");
    append(CheckHistory.FILE, listed());
    assertThat(listed()).isEmpty();
  }

  @Test
  void changedCheck_needsAVerdict_whichALaterChangeVoids() {
    edit("{2}", "{2, 3}");
    assertThat(listed()).hasSize(2).startsWith("tightened 1.1 SumTest#many");
    append(ChecksAreMarked.REVIEWED, List.of(listed().getLast()));
    assertThat(listed()).isEmpty();

    edit("{2, 3}", "{2, 4}");
    assertThat(listed()).contains("tightened 1.1 SumTest#many");
  }

  @Test
  void changedHelper_needsAVerdict() {
    edit("n > 0", "n > 1");

    assertThat(listed()).singleElement().asString().startsWith("week01-toy/SumTest.java ");
    append(ChecksAreMarked.REVIEWED, listed());
    assertThat(listed()).isEmpty();
  }

  @Test
  void marksMustNameChecks_andLeaveOneRequired() {
    append(
        CheckHistory.FILE,
        List.of(
            "tightened 1.1 SumTest#one", "tightened 1.1 SumTest#many", "added 1.1 SumTest#typo"));

    assertThat(listed()).containsExactly("1.1 SumTest#typo", "1.1");
  }

  @Test
  void workAfterARelease_needsANewSection() {
    Texts.write(root.resolve("CHANGELOG.md"), "## Unreleased\n## 2\n## 1\n");

    assertThat(ChecksAreMarked.judge(root).problems())
        .singleElement()
        .asString()
        .contains("begin-cycle");
  }
}
