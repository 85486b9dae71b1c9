package dev.rediscover.lessons.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.ClassChoice;
import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.Labs;
import dev.rediscover.lessons.Progress;
import dev.rediscover.lessons.RetiredSources;
import dev.rediscover.lessons.compile.ModuleCompiler;
import dev.rediscover.lessons.retired.RetiredPolicy;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.MemoryCompiler;
import dev.rediscover.lessons.source.Starter;
import dev.rediscover.lessons.workspace.ToyRepository;
import dev.rediscover.lessons.workspace.Workspace;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs a toy week whose exercise 1.1 has a retired version, `Tally`.
@Timeout(300)
class RetiredBoardTest {
  private static final String PLACEHOLDER =
      "throw new UnsupportedOperationException(\"exercise 1.1: count the word\");";
  private static final String STARTER =
      Starter.of(Marked.read("Counter.java", ToyRepository.SOLUTION));

  private ToyRepository toy;

  @BeforeEach
  void makeCourse(@TempDir Path folder) {
    toy = new ToyRepository(folder);
    var retired = new RetiredSources(toy.module);
    ToyRepository.write(toy.counter, STARTER);
    ToyRepository.write(folder.resolve("pom.xml"), "<test.jvm>-XX:TieredStopAtLevel=1</test.jvm>");
    writeTally(retired.starter(), PLACEHOLDER);
    writeTest(retired.tests(), "TallyTest", "assert Tally.one() == 1;");
    writeTest(
        toy.module.resolve("src/test/java"),
        "CounterTest",
        "var words = new Counter(); words.add(\"a\"); assert words.size() == 1;");
  }

  @Test
  void newLearner_seesOnlyTheCurrentVersion() {
    assertThat(run(false)).contains("0 of 3 points", "0/1").doesNotContain("retired");
    assertThat(toy.module.resolve("target/test-classes/toy/TallyTest.class")).doesNotExist();
  }

  @Test
  void oldSolution_earnsThePoints_untilItBreaks() {
    solveRetired("return 1;");
    assertThat(run(true)).contains("3 of 3 points", "(retired version)");
    assertThat(points()).isEqualTo(3);

    solveRetired("return 2;");
    assertThat(points()).isZero();
    assertThat(run(false)).contains("TallyTest#counts", "0 of 3 points");
  }

  @Test
  void oldSolution_earnsNothing_inAClassThatDidNotBeginOnIt() {
    solveRetired("return 1;");
    ToyRepository.write(toy.root.resolve(RetiredPolicy.FILE), toy.module.getFileName() + "\r\n");
    assertThat(run(true)).contains("3 of 3 points");

    ToyRepository.write(toy.root.resolve(RetiredPolicy.FILE), "");
    assertThat(points()).isZero();
    assertThat(run(false)).contains("0 of 3 points");
  }

  @Test
  void bothVersions_haveThePointsOfTheClass() {
    ToyRepository.write(toy.root.resolve(ClassPoints.FILE), "1.1 7 core\n");
    solveRetired("return 1;");
    assertThat(run(true)).contains("7 of 7 points", "7 pt");

    ToyRepository.write(toy.counter, ToyRepository.SOLVED);
    assertThat(run(true)).contains("7 of 7 points", "7 pt");
    assertThat(points()).isEqualTo(7);

    // As if the course had added 1.1 since the class began.
    ToyRepository.write(toy.root.resolve(ClassPoints.FILE), "1.0 1 core\n");
    assertThat(run(true)).contains("0 of 0 points");
    assertThat(Progress.read(toy.module).points(ClassChoice.beside(toy.module).points())).isZero();
  }

  @Test
  void newAttempt_showsItsFailures_andThePointsCountOnce() {
    solveRetired("return 1;");
    ToyRepository.write(toy.counter, STARTER.replace(PLACEHOLDER, "counts.clear();"));
    assertThat(run(false)).contains("CounterTest#counts", "3 of 3 points", "keeps the points");
    assertThat(toy.module.resolve("target/board.json")).content().contains("\"points\": 3");
    assertThat(Progress.read(toy.module).hasPassed("1.1")).isFalse();

    ToyRepository.write(toy.counter, ToyRepository.SOLVED);
    assertThat(run(true)).doesNotContain("retired");
    assertThat(points()).isEqualTo(3);
  }

  @Test
  void releasedProgress_countsOnlyWithTheOldCode_andLosesItsSteps() {
    ToyRepository.write(
        toy.module.resolve("target/progress.txt"), "1.1.4 done 0 5f\n1.1 done 3 5f\n");
    solveRetired(PLACEHOLDER);
    assertThat(points()).isZero();

    solveRetired("// " + PLACEHOLDER + "\nreturn 1;");
    assertThat(points()).isEqualTo(3);
    assertThat(Progress.read(toy.module).results()).isEmpty();
  }

  @Test
  void lab_runsOnTheOldSolution_untilTheNewExerciseIsEdited() {
    String lab = "class CountLab {\n  void main() {}\n}";
    ToyRepository.write(toy.module.resolve("src/test/java/toy/CountLab.java"), lab);
    ToyRepository.write(new RetiredSources(toy.module).tests().resolve("old/CountLab.java"), lab);
    assertThat(labs()).containsExactly("toy.CountLab");

    solveRetired("return 1;");
    assertThat(labs()).containsExactly("old.CountLab");

    ToyRepository.write(toy.counter, ToyRepository.SOLVED);
    assertThat(labs()).containsExactly("toy.CountLab");
  }

  private List<String> labs() {
    return Labs.find(toy.root).values().stream().map(Labs.Lab::className).toList();
  }

  private int points() {
    return Progress.read(toy.module).points();
  }

  private void solveRetired(String body) {
    writeTally(toy.module.resolve("src/main/java"), body);
  }

  private static void writeTally(Path root, String body) {
    ToyRepository.write(
        root.resolve("toy/Tally.java"),
        "package toy; class Tally { static int one() {" + body + "} }");
  }

  private static void writeTest(Path root, String name, String body) {
    String template =
        """
        package toy;
        @dev.rediscover.lessons.Exercise(value = "1.1", points = 3)
        class NAME { @org.junit.jupiter.api.Test void counts() { BODY } }
        """;
    ToyRepository.write(
        root.resolve("toy/" + name + ".java"),
        template.replace("NAME", name).replace("BODY", body));
  }

  private String run(boolean expectsGreen) {
    List<Path> libraries = MemoryCompiler.ownClasspath().stream().map(File::toPath).toList();
    var workspace =
        new Workspace(
            toy.root, toy.module, libraries, Map.of("rediscover.module", "mine-week01-toy"));
    assertThat(new ModuleCompiler(workspace).compile()).isEmpty();
    var lines = new ArrayList<String>();
    try (var run = new BoardRun(workspace, false)) {
      assertThat(run.run(Map.of("exercise", "1.1"), lines::add))
          .as("%s", lines)
          .isEqualTo(expectsGreen);
    }
    return String.join("\n", lines);
  }
}
