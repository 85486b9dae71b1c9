package dev.rediscover.lessons.board;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.NotJudged;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.CourseTests;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.course.TestSelection;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.limits.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.RestoreSystemProperties;
import org.junit.jupiter.api.util.SetSystemProperty;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.opentest4j.TestAbortedException;

/// The board of the project track, on a track of four stages.
class ProjectBoardTest {
  private static final List<String> STAGES = List.of("p1.1", "p1.2", "p2.1", "p7.1");

  /// The test method that the results of this class refer to.
  static final class Checks {
    void check() {}
  }

  private Path module;

  @BeforeEach
  void writePages(@TempDir Path root) throws IOException {
    module = root.resolve(ProjectTrack.MODULE);
    Files.createDirectories(module.resolve("target"));
    Files.writeString(module.resolve("README.md"), "### Week 1: Commands\n### Week 2: Loop\n");
    for (String stage : STAGES) {
      FileBytes.write(
          module.resolve("week" + ProjectTrack.week(stage), stage + "-page.md"),
          "# ID Title\n\nTest: `mvn test -pl exercises/project -Dstage=ID`\n".replace("ID", stage));
    }
  }

  static CheckResult check() {
    return new CheckResult(MethodSource.from(Checks.class.getName(), "check"), "check");
  }

  private static ExerciseResult ended(String stage, Throwable thrown) {
    CheckResult check = check();
    check.ended(thrown, "");
    return new ExerciseResult(stage, List.of(check));
  }

  private static ExerciseResult passed(String stage) {
    return ended(stage, null);
  }

  private static ExerciseResult notRun(String stage) {
    CheckResult check = check();
    check.skipped(Patience.NOT_RUN + "p1.1 has to pass first");
    return new ExerciseResult(stage, List.of(check));
  }

  private RunResult run(ExerciseResult... results) {
    return new RunResult(module, true, false, List.of(results), 0, 0, 0, TestSelection.ALL);
  }

  private List<String> board(ExerciseResult... results) {
    RunResult run = run(results);
    String text = new Board(run, Lesson.read(module), Surroundings.of(run)).text();
    return text.lines().map(line -> line.replaceAll(" +", " ").strip()).toList();
  }

  @Test
  void unstartedProject_listsEveryStageAsNotStarted() {
    var stub = new UnsupportedOperationException("exercise p1.1: listen");
    assertThat(board(ended("p1.1", stub), notRun("p1.2")))
        .containsSubsequence(
            "exercises/project 0 of 4 stages",
            "Week 1: Commands 0 of 2 stages",
            "· p1.1 Title not started 0/1",
            "· p1.2 Title not started",
            "Week 2: Loop 0 of 1 stages",
            "· p2.1 Title not started",
            "next: p1.1 Title")
        .noneMatch(line -> line.contains("wrong") || line.contains("not run"));
  }

  @Test
  void greenStage_namesTheNextOne_andIsRemembered() {
    assertThat(board(passed("p1.1")))
        .endsWith(
            "next: p1.2 Title",
            "read exercises/project/week1/p1.2-page.md",
            "test " + CourseCommand.PROGRAM + " test p1.2");
    assertThat(board(passed("p1.2"))).contains("✓ p1.1 Title done", "next: p2.1 Title");
    assertThat(board(passed("p2.1"), passed("p7.1"))).contains("all green");
  }

  @Test
  void checkThatCouldNotJudge_isNeitherAPassNorAFailure() {
    var busy = new NotJudged("the machine was busy");
    var checks = List.of(passed("p1.1").checks().getFirst(), ended("", busy).checks().getFirst());
    var stage = new ExerciseResult("p1.1", checks);
    assertThat(board(stage))
        .containsSubsequence(
            "exercises/project 0 of 4 stages",
            "? p1.1 Title not judged 1/2",
            "why the machine was busy",
            "next: p1.1 Title");

    board(passed("p1.1"));
    assertThat(board(stage))
        .as("an earlier pass stands")
        .contains("exercises/project 1 of 4 stages");
  }

  @Test
  @SetSystemProperty(key = ProjectTrack.WATCHED, value = "true")
  void reasonForNotJudging_staysInView_belowATallReport_andInWatchMode() {
    ExerciseResult busy = ended("p1.1", new NotJudged("the machine was busy"));
    ExerciseResult wrong = ended("p1.2", new AssertionError("a long message\n".repeat(14)));
    for (List<ExerciseResult> results : List.of(List.of(busy), List.of(busy, wrong))) {
      var selection = TestSelection.parse("", "p1.1,p1.2");
      var run = new RunResult(module, true, true, results, 0, 0, 0, selection);
      String text = new Board(run, Lesson.read(module)).text();
      assertThat(text).contains("the machine was busy").doesNotContain("Week 1");
      String verdict = text.substring(Math.max(0, text.indexOf('✗')));
      assertThat(ScreenSize.DEFAULT.height(verdict.strip())).isLessThan(24);
    }
  }

  @Test
  void failure_collapsesTheOtherWeeks_andKeepsTheirProgress() {
    board(passed("p1.1"), passed("p1.2"), passed("p2.1"));
    assertThat(board(ended("p1.1", new AssertionError("no PONG")), notRun("p2.1")))
        .contains("✗ p1.1 Title wrong 0/1", "Week 2: Loop 1 of 1 stages", "next: p1.1 Title")
        .anyMatch(line -> line.startsWith("replay " + CourseCommand.PROGRAM + " test p1.1 "))
        .noneMatch(line -> line.contains("p2.1"));
  }

  @Test
  void manySkippedChecksWithOneReason_shareALine() {
    CheckResult check = check();
    check.skipped("no Raft");
    assertThat(board(new ExerciseResult("p7.1", Collections.nCopies(12, check))))
        .filteredOn(line -> line.contains("no Raft"))
        .containsExactly("- skipped 12 checks: no Raft");
  }

  @Test
  void anotherExecutable_isRepeatedInTheCommand() {
    RunResult run = run(passed("p2.1"));
    var board = new ProjectBoard(run, Lesson.read(module), Surroundings.of(run), " -Dserver=x");
    assertThat(board.next()).last().asString().endsWith(" test p7.1 --server x");
  }

  @Test
  @RestoreSystemProperties
  void progress_isKeptPerServer() {
    board(passed("p1.1"));
    System.setProperty("server", "node server.js");
    assertThat(board(passed("p1.2"), passed("p2.1"))).contains("exercises/project 2 of 4 stages");
    System.clearProperty("server");
    assertThat(board(passed("p1.1"))).contains("exercises/project 1 of 4 stages");

    FileBytes.write(module.resolve("servers/selected.txt"), "go");
    assertThat(board(passed("p7.1"))).contains("exercises/project (go) 1 of 4 stages");
  }

  @Test
  void optionalStages_andSkippedOnes_areNotRequired() throws IOException {
    Path folder = Files.createDirectory(module.resolve("optional"));
    Files.writeString(folder.resolve("p9.1-page.md"), "# p9.1 Title\n\nTest: `./course test p9.1`");
    ExerciseResult skipped = ended("p7.1", new TestAbortedException("no Raft"));
    assertThat(board(passed("p1.1"), passed("p1.2"), passed("p2.1"), skipped))
        .contains("exercises/project 3 of 4 stages", "Optional stages 0 of 1 stages", "all green");
  }

  @Test
  void weekAndExerciseOptions_selectStages() {
    assertThat(STAGES.stream().filter(TestSelection.parse("1", "p7.1")::includes))
        .containsExactly("p1.1", "p1.2", "p7.1");
  }

  @Test
  void editedStageTest_isReported() {
    assertThat(CourseTests.changed(module))
        .contains("src/test/java/dev/rediscover/project/stages/PingStageTest.java");
  }
}
