package dev.rediscover.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.board.StepPages;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.question.Prediction;
import dev.rediscover.tools.worker.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The subcommands that need no build.
class CourseTest {
  @TempDir Path root;

  @BeforeEach
  void copyPages() throws IOException {
    CoursePages.copyTo(root);
  }

  private String run(int status, String line) {
    return CoursePages.run(root, status, line);
  }

  @Test
  void typos_getSuggestions() {
    assertThat(run(2, "tset 1.1")).contains("did you mean test?");
    assertThat(run(2, "1.2")).contains("course test 1.2?");
    assertThat(run(2, "test 1.1 --sed 3")).contains("--seed");
    assertThat(run(2, "test 1.1 --seed x")).contains("'x' is not a long");
    assertThat(run(1, "grade week01 --submissions in")).contains("--submissions and --report");
  }

  @Test
  void author_checksItsArgumentsBeforeItBuilds() {
    assertThat(run(2, "author")).contains("starters", "prove", "format", "lint", "pit", "seeds");
    assertThat(run(0, "author prove --help")).contains("--only", "The default is 30.");
    assertThat(run(2, "author pit")).contains("MODULE", "course author pit --help");
    assertThat(run(2, "author prove --limit x")).contains("'x' is not an int");
  }

  @Test
  void authorPrediction_printsTheHashOfTheWholeAnswer() {
    assertThat(run(0, "author prediction 1.21 8 16 4"))
        .startsWith(Prediction.hash("1.21", "8 16 4"));
  }

  @Test
  void hint_showsOneMoreEachTime() {
    assertThat(run(0, "hint 1.1")).contains("Hint 1", "course hint 1.1").doesNotContain("Hint 2");
    assertThat(run(0, "hint 1.1")).contains("Hint 1", "Hint 2");
    assertThat(run(0, "hint 1.2")).doesNotContain("Hint 2");
  }

  /// Replaces the copy of the course with the toy week that has steps.
  private Path useStepPages() throws IOException {
    root = root.resolve("toy");
    return StepPages.writeTo(root);
  }

  @Test
  void hint_takesAStep_orTheNumberOfOneHint() throws IOException {
    useStepPages();
    assertThat(run(0, "hint 7.2.2")).contains("Hint 3").doesNotContain("Hint 1", "Hint 4");
    run(0, "hint 7.2.1");
    assertThat(run(0, "hint 7.2.1")).contains("Hint 1", "Hint 3", "That was the last hint");
    assertThat(run(0, "hint 7.2 4")).contains("Sort matchIndex").doesNotContain("Hint 3");
    assertThat(run(1, "hint 7.2 2")).contains("7.2 has no hint 2");
  }

  @Test
  void steps_areListed_andWrongOnesExplained() throws IOException {
    CoursePages.record(useStepPages(), 100, "7.2", "7.1", "7.2.1");
    assertThat(run(0, "board"))
        .contains("1 of  2 done", "[x] 7.2.1 Send", "[ ] 7.2.2 Commit", "next: 7.2.2 Commit");
    assertThat(run(1, "test 7.2.3")).contains("There is no step 7.2.3", "7.2.2  Commit");
    assertThat(run(1, "test 7.1.1")).contains("Exercise 7.1 has no steps");
    assertThat(run(1, "test 7.5.1")).contains("There is no exercise 7.5");
    assertThat(run(1, "reset 7.2.1")).contains("takes a whole exercise: 7.2");
  }

  @Test
  void board_listsTheCurrentWeek_andSumsUpTheOthers() throws IOException {
    CoursePages.record(root.resolve("week03-replication"), 100, "4.0", "3.0", "4.0");
    assertThat(run(0, "board"))
        .contains("[x] 4.0 ", "[ ] 4.1 ", "Week 1", "next: 4.1")
        .containsPattern("Week 3.* 1 of +\\d+ done, optional 0 of \\d+")
        .doesNotContain("] 3.0 ");
    assertThat(run(0, "board week3")).contains("[x] 3.0 ").doesNotContain("Week 1");
  }

  private void addStarter() throws IOException {
    Path starter = Files.createDirectories(root.resolve("coursekit/lessons/src/main/starters/toy"));
    Files.writeString(starter.resolve("course.conf"), "run = \"" + JavaCommand.PROGRAM + "\"");
    Files.writeString(starter.resolve("main.toy"), "starter");
    Files.writeString(starter.resolve("util.toy"), "starter");
  }

  @Test
  void language_createsAStarterOnce_andReplacesNoFile() throws IOException {
    addStarter();
    Path server = Files.createDirectories(root.resolve("exercises/project/servers/toy"));
    Files.writeString(server.resolve("main.toy"), "mine");
    assertThat(run(0, "language Toy")).contains("toy/util.toy").doesNotContain("main.toy");
    assertThat(server.resolve("main.toy")).hasContent("mine");
    assertThat(run(0, "language")).contains("* toy", "  java");

    Files.delete(server.resolve("util.toy"));
    Files.writeString(server.resolve("course.conf"), "run = no-such-compiler");
    assertThat(run(1, "language toy")).contains("no-such-compiler is not on the PATH");
    assertThat(server.resolve("util.toy")).doesNotExist();
    assertThat(run(1, "language ../toy")).contains("Choose one of java, toy.");
    assertThat(run(1, "reset p3")).contains("course language java");
  }

  @Test
  void serverCommandThatNeedsAShell_isRefusedBeforeAnyStage() {
    assertThat(run(1, "test project --server make&&server")).contains("make&&server", "script");
  }

  @Test
  void board_showsTheProgressOfTheSelectedServer() throws IOException {
    addStarter();
    CoursePages.record(root.resolve("exercises/project"), 100, "p1.1", "p1.1");
    run(0, "language toy");
    assertThat(run(0, "board project")).contains("Project (toy)", "[ ] p1.1", "next: p1.1");
    run(0, "language java");
    assertThat(run(0, "board project")).contains("[x] p1.1", "next: p1.2");
    assertThat(run(0, "board project --server x")).contains("[ ] p1.1", "p1.1 --server x");
  }

  @Test
  void handout_refusesWhatNeedsTheReference() throws IOException {
    FileBytes.write(root.resolve(HandoutLayout.PROPERTIES), "week=2");
    for (String line :
        List.of(
            "handout out",
            "author",
            "author lint",
            "author tidy",
            "author prove week01",
            "author prediction 1.21 8")) {
      assertThat(run(1, line)).contains("This is a class's repository");
    }
    for (String line : List.of("compare 1.1", "test 1.1 --reference")) {
      assertThat(run(1, line)).contains("It arrives with the class's last release");
    }
    assertThat(run(1, "reset 3.1")).contains("Week 3 is not in this repository yet");
  }

  @Test
  void lab_passesOptionsAfterItsNameOn() {
    var parsed = Course.parser(Context.of(root), "lab").parseArgs("lab", "project", "--help", "@x");
    assertThat(parsed.subcommand().matchedOptions()).isEmpty();
    assertThat(parsed.subcommand().matchedPositionalValue(1, List.<String>of()))
        .containsExactly("--help", "@x");
  }

  @Test
  void mavenConfig_suppliesDefaults() throws IOException {
    FileBytes.write(
        root.resolve(".mvn/maven.config"),
        "-am\r\n# -Dseed=1\r\n-Dlayers=mine -DkeepGoing\r\n\"-Dserver=go run .\"");
    assertThat(Context.of(root).defaults())
        .isEqualTo(Map.of("layers", "mine", "keepGoing", "true", "server", "go run ."));
  }

  @Test
  void copiesOfAModuleOrAPage_areIgnored() throws IOException {
    String board = run(0, "board");
    Files.createDirectory(root.resolve("week01-cache copy"));
    Files.createDirectory(root.resolve("week01-cache-old"));
    Path page = root.resolve("week01-cache/week1/1.0-first-store.md");
    Files.copy(page, page.resolveSibling("1.0-first-store 2.md"));

    assertThat(run(0, "board")).isEqualTo(board);
    assertThat(run(0, "hint 1.1")).contains("Hint 1");
  }
}
