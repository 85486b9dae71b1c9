package dev.rediscover.tools.mock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.tools.workspace.DeskError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The course of a debugging round, on the real cases. `DebugToolTest` covers the tool itself.
class DebugRoundsTest {
  private final List<List<String>> calls = new ArrayList<>();
  private boolean succeeds = true;
  private long now = 1000;

  @TempDir Path root;

  @BeforeEach
  void writeRepository() {
    FileBytes.write(root.resolve(DebugCase.FILE), FileBytes.read(Path.of("../..", DebugCase.FILE)));
    FileBytes.write(
        root.resolve("AGENTS.md"),
        "# Rules\n\nTutor.\n\n## Rules for a debugging round\n\nStay here.\n\n## Commands\n");
  }

  private String mock(String wanted, String... flags) {
    var mock = new Mock(root, () -> now, new Random(1), call -> calls.add(call) && succeeds);
    return String.join("\n", mock.run(wanted, List.of(flags)));
  }

  @Test
  void firstRequest_onlyWarns() {
    assertThat(mock("debug")).contains("reference solution", "Nothing has started");
    assertThat(calls).isEmpty();
    assertThat(mock("debug")).contains("45 minutes", "kept/debug/");
  }

  @Test
  void round_fromTheReportToTheScore() {
    mock("debug");
    assertThat(mock("debug,support-calls"))
        .contains("customers call support", "mock debug check", "mock debug serve")
        .doesNotContain("INCR");
    assertThat(root.resolve("kept/debug/support-calls-1/README.txt"))
        .content()
        .contains("customers call support");
    assertThat(root.resolve("kept/debug/support-calls-1/AGENTS.md"))
        .content()
        .endsWith("Stay here.\n\n");

    mock("debug,serve", "--proxy", "A:1,B:2");
    assertThat(calls.getLast())
        .containsExactly(
            "serve",
            "kept/debug/support-calls-1",
            "clears the deadline in INCR",
            "--proxy",
            "A:1,B:2");
    succeeds = false;
    assertThatThrownBy(() -> mock("next")).hasMessageStartingWith("Not solved yet");
    succeeds = true;
    now += 754;
    assertThat(mock("next")).startsWith("Solved. You took 12:34");
    assertThat(mock("answer")).contains("INCR", "leaks memory", "2.1-ttl", "minimal fix");
    assertThatThrownBy(() -> mock("6")).hasMessageContaining("has 5 points");
    assertThatThrownBy(() -> mock("1,1,0,1,1")).hasMessageContaining("Give one number");
    assertThat(mock("5")).contains("5 of 5.", "100%");
  }

  @Test
  void unplayedCasesComeFirst_evenWithoutScores_andScreensFitATerminal() {
    mock("debug");
    var titles = new ArrayList<String>();
    for (int i = 0; i < 15; i++) {
      String opening = mock(i < 5 ? "hard,debug" : "debug");
      titles.add(opening.lines().findFirst().orElseThrow());
      assertThat(Stream.of(opening, mock("answer")))
          .allSatisfy(screen ->
              assertThat(screen.lines()).hasSizeLessThan(18).allMatch(l -> l.length() <= 80));
    }
    assertThat(titles).doesNotHaveDuplicates().allMatch(title -> title.contains("attempt 1"));
    assertThat(titles.subList(0, 5)).allMatch(title -> title.contains(", hard, "));
  }

  @Test
  void newRound_neverReusesAFolder_norRepeatsAScoredCaseWhoseFolderIsGone() {
    mock("debug");
    mock("debug,support-calls");
    FileBytes.write(root.resolve("kept/debug/support-calls-1/README.txt"), "mine");
    assertThat(mock("debug,support-calls")).contains("kept/debug/support-calls-2");
    assertThat(root.resolve("kept/debug/support-calls-1/README.txt")).hasContent("mine");
    mock("3");
    TemporaryFiles.delete(root.resolve("kept/debug/support-calls-2"));
    assertThat(mock("debug,support-calls")).contains("attempt 3");
  }

  @Test
  void badRequests_getAMessage() {
    assertThatThrownBy(() -> mock("debug,check")).hasMessageContaining("No debugging round");
    assertThatThrownBy(() -> mock("debug,tough")).hasMessageContaining("No case matches");
    assertThatThrownBy(() -> mock("debug", "--port"))
        .hasMessageContaining("Unknown option: --port");
  }

  @Test
  void handout_saysThatItHasNoReference() {
    TemporaryFiles.delete(root.resolve("solutions"));
    for (String wanted : List.of("debug", "debug,check")) {
      assertThatThrownBy(() -> mock(wanted))
          .isInstanceOf(DeskError.class)
          .hasMessageContaining("need the project's reference");
    }
  }
}
