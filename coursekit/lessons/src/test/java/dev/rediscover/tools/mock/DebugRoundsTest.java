package dev.rediscover.tools.mock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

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
  private int status;
  private int reproduceStatus;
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
    var mock = new Mock(root, () -> now, new Random(1), this::runTool);
    return String.join("\n", mock.run(wanted, List.of(flags)));
  }

  private int runTool(List<String> call) {
    calls.add(call);
    return call.getFirst().equals("reproduce") ? reproduceStatus : status;
  }

  /// Returns the message of a command whose tool exits with this status.
  private String fail(String wanted, int toolStatus) {
    status = toolStatus;
    String message = catchThrowableOfType(DeskError.class, () -> mock(wanted)).getMessage();
    status = 0;
    assertThat(message).startsWith("Not solved yet");
    return message;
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
    fail("next", 1);
    now += 754;
    assertThat(mock("next")).startsWith("Solved. You took 12:34");
    now += 600;
    assertThat(mock("next")).startsWith("Solved. You took 12:34");
    assertThat(mock("answer"))
        .contains("You took 12:34", "leaks memory", "regression test", "lost their TTL")
        .doesNotContain("PTTL");
    assertThatThrownBy(() -> mock("6")).hasMessageContaining("has 5 points");
    assertThatThrownBy(() -> mock("1,1,0,1,1")).hasMessageContaining("Give one number");
    assertThat(mock("5")).contains("PTTL is -1", "2.1-ttl", "5 of 5.", "100%");
  }

  @Test
  void hardCase_startsWithoutItsCheck_whichNextOffersAndAnswerReports() {
    DebugCase bug = DebugCase.read(root).getLast();
    FileBytes.write(bug.evidence(root).resolve("application.log"), "GET");
    mock("debug");
    assertThat(mock("debug,wrong-profile"))
        .contains("--proxy", "evidence/application.log")
        .doesNotContain("mock debug check", "mock facts");
    assertThat(root.resolve("kept/debug/wrong-profile-1/evidence/application.log"))
        .hasContent("GET");

    assertThat(fail("next", DebugCase.STILL_FAILS)).contains("mock debug check");
    fail("debug,check", 1); // The copy does not compile, so the check shows nothing.
    assertThat(mock("answer")).contains("did not use the failing check", "is not solved");
    fail("debug,check", DebugCase.STILL_FAILS);
    assertThat(mock("answer")).contains("You used the failing check.");
    fail("facts", DebugCase.STILL_FAILS);
    fail("debug,check", DebugCase.STILL_FAILS);
    assertThat(mock("answer")).contains("You used the failing check and its rule.");

    mock("debug,wrong-profile");
    assertThat(root.resolve("kept/mock-debug.txt")).content().startsWith("wrong-profile\t2\t");
    mock("next");
    fail("debug,check", DebugCase.STILL_FAILS);
    assertThat(mock("answer")).contains("did not use the failing check");
  }

  @Test
  void mediumOrHardCase_isSolvedOnlyWithARegressionTest() {
    mock("debug");
    for (String level : List.of("medium", "hard")) {
      assertThat(mock("debug," + level)).contains("a test that fails without it");
      reproduceStatus = 1;
      now += 60;
      assertThatThrownBy(() -> mock("next")).hasMessageStartingWith("Fixed, but not reproduced");
      assertThat(mock("answer")).contains("is not solved");
      reproduceStatus = 0;
      now += 60;
      assertThat(mock("next")).startsWith("Solved. You took 2:00");
    }
    mock("debug,easy");
    reproduceStatus = 1;
    assertThat(mock("next")).startsWith("Solved.");
  }

  @Test
  void roundThatRelease2_0_0_solvedWithoutATest_staysSolved() {
    String open = "1000\t-\t5\tDebugging round: slow-home-page, attempt 1\n";
    FileBytes.write(root.resolve("kept/mock.txt"), open);
    FileBytes.write(root.resolve("kept/mock-debug.txt"), "slow-home-page\t1\tCHECK\t754\n");
    reproduceStatus = 1;

    assertThat(mock("next")).startsWith("Solved. You took 12:34");
    assertThat(mock("answer")).contains("You took 12:34", "You used the failing check.");
  }

  @Test
  void roundInProgress_ofRelease1_8_0_continues() {
    String scored = "1799210000\t4\t5\tDebugging round: stale-prices, attempt 11\n";
    String open = "1799214959\t-\t5\tDebugging round: stale-prices, attempt 12\n";
    FileBytes.write(root.resolve("kept/mock.txt"), scored + open);
    Path mine = root.resolve("kept/debug/stale-prices-12/README.txt");
    FileBytes.write(mine, "mine");
    now = 1799214959 + 198;

    assertThat(mock("next")).startsWith("Solved. You took 3:18");
    assertThat(calls.getLast()).contains("kept/debug/stale-prices-12");
    now += 1180;
    assertThat(mock("answer")).contains("You took 3:18", "no record of whether");
    assertThat(mock("5")).contains("5 of 5.", "2 answers, 90%");
    assertThat(root.resolve("kept/mock.txt")).content().startsWith(scored);
    assertThat(mine).hasContent("mine");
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
              assertThat(screen.lines()).hasSizeLessThan(19).allMatch(l -> l.length() <= 80));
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
          .hasMessageContaining("arrive with the class's last release");
    }
  }
}
