package dev.rediscover.lessons.board;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.lessons.CheckFailed.Kind;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.lessons.Told;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.TestSelection;
import dev.rediscover.lessons.progress.ExerciseSources;
import dev.rediscover.tools.workspace.ToyLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Example;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The board, the progress and the failure screens of an exercise with steps.
class StepsTest {
  private static final Map<String, Error> FAILURES = new HashMap<>();

  @TempDir Path root;
  private Path module;
  private RunResult run;

  @Exercise(value = "7.2", points = 3)
  @Step(1)
  @SeeHint(1)
  static class Raft {
    @Test
    void send() {
      failIfAsked("send");
    }

    @Test
    @SeeHint(2)
    void resend() {
      failIfAsked("resend");
    }

    @Example
    @Step(2)
    @SeeHint(4)
    void commit() {
      failIfAsked("commit");
    }

    @Test
    @Exercise("7.1")
    void merge() {
      failIfAsked("merge");
    }

    private static void failIfAsked(String test) {
      if (FAILURES.containsKey(test)) {
        throw FAILURES.get(test);
      }
    }
  }

  static class Given {
    @Test
    @Tag("7.2.1")
    void handshake() {
      Raft.failIfAsked("handshake");
    }
  }

  private static final class Violation extends AssertionError implements Told {
    private static final long serialVersionUID = 1;

    private final int hint;

    Violation(String owner) {
      this(owner, 0);
    }

    Violation(String owner, int hint) {
      super(owner);
      this.hint = hint;
    }

    @Override
    public int ownerHint() {
      return hint;
    }

    @Override
    public List<CheckFailed.Row> rows() {
      return List.of(new CheckFailed.Row(Kind.RULE, "Log Matching"));
    }

    @Override
    public String owner() {
      return getMessage();
    }
  }

  @BeforeEach
  void writePages() throws IOException {
    FAILURES.clear();
    module = StepPages.writeTo(root);
    // Stands in for the discovery of the module's compiled tests.
    ExtentCache.get(
        module.resolve("target/test-classes"),
        () ->
            Map.of(
                "7.1", new Extent(1, 1),
                "7.2", new Extent(3, 3),
                "7.2.1", new Extent(2, 3),
                "7.2.2", new Extent(1, 3)));
  }

  private String board(String exercises) {
    TestSelection selection = TestSelection.parse("", exercises);
    run = ToyLauncher.run(Raft.class, selection, module);
    Surroundings all = Surroundings.of(run);
    // The toy lacks the real week's tests, and the warnings about them would fill the screen.
    var around =
        new Surroundings(
            all.layers(),
            all.warnings(),
            List.of(),
            all.module(),
            all.progress(),
            all.earlier(),
            all.position());
    String text = new Board(run, Lesson.read(module), around).text();
    return text.replace(CourseCommand.PROGRAM, "./course").replaceAll("\\s+", " ");
  }

  @Test
  void oneStep_earnsNoPoints_andLeadsToTheNextStep() {
    assertThat(board("7.2.1"))
        .contains("selected steps only", "◐ 7.2 Replication 1 of 2 steps 3 pt")
        .contains("✓ 7.2.1 Send done 2/2 · 7.2.2 Commit not run")
        .contains("so far: 0 of 2 exercises, 0 of 4 points")
        .contains("next: 7.2.2 Commit read week07-raft/week7/7.2-replication.md#step-2-commit")
        .contains("edit Commit.advance week07-raft/Commit.java:1 test ./course test 7.2.2");
    assertThat(SavedBoard.parse(Json.of(run)).states()).containsEntry("7.2", "begun");
    assertThat(Json.of(run)).doesNotContain("\"points\": 3");
  }

  @Test
  void allSteps_finishTheExercise_untilOneFails() {
    board("7.2.1");
    assertThat(board("7.2.2"))
        .contains("✓ 7.2 Replication 2 of 2 steps", "so far: 1 of 2 exercises, 3 of 4 points");
    FAILURES.put("send", new AssertionError("wrong"));
    assertThat(board("7.2.1")).contains("✗ 7.2.1 Send wrong 1/2 ✓ 7.2.2 Commit done");
    assertThat(Progress.read(module).isDone("7.2")).isFalse();
  }

  @Test
  void givenStep_isNeverNext_andItsOldResultIsNotStale() throws IOException {
    Path page = module.resolve("week7/7.2-replication.md");
    Files.writeString(page, Files.readString(page).replace("1: Send", "1: Send (given)"));
    assertThat(Lesson.read(module).firstOpenStep("7.2", _ -> false)).isEqualTo("7.2.2");

    Files.writeString(
        module.resolve("target/progress.txt"), "7.2.1 done 0 own:a:\n7.2.2 done 0 own:b:\n");
    assertThat(Progress.read(module).stale()).containsExactly("7.2.2");
  }

  @Test
  void testsOfAGivenStep_runWhenItIsNamed() {
    FAILURES.put("handshake", new AssertionError("wrong"));
    run = ToyLauncher.run(Given.class, TestSelection.parse("", "7.2.1"), module);

    assertThat(run.failed()).isEqualTo(1);
    assertThat(new Board(run, Lesson.read(module)).text()).contains("selected steps only");
  }

  @Test
  void progressWithoutSteps_countsForEveryStep() throws IOException {
    String code = ExerciseSources.of(module).fingerprint("7.2", "");
    Files.writeString(module.resolve("target/progress.txt"), "7.2 done 3 " + code + "\n");
    assertThat(board("7.2.1")).contains("✓ 7.2.2 Commit done", "3 of 4 points");
  }

  @Test
  void longReport_displacesTheStepsThatPass() {
    FAILURES.put("commit", new AssertionError("a long message\n".repeat(14)));
    assertThat(board("7.2")).contains("✗ 7.2.2 Commit wrong").doesNotContain("7.2.1 Send");
  }

  @Test
  void failure_namesItsStepAndHint() {
    FAILURES.put("commit", new AssertionError("wrong"));
    assertThat(board(""))
        .contains("✗ 7.2.2 commit", "#step-2-commit")
        .contains("hint step 2, the majority ./course hint 7.2 4 replay ./course test 7.2.2 ")
        .contains("✗ 7.2 Replication wrong 2/3 3 pt ✓ 7.2.1 Send done 2/2", "next: 7.2.2 Commit");
  }

  @Test
  void failure_namesNoHintThatIsMissing_orIsOfAnotherExercise() {
    FAILURES.put("resend", new AssertionError("wrong"));
    FAILURES.put("merge", new AssertionError("wrong"));
    assertThat(board("")).contains("✗ 7.1 merge", "✗ 7.2.1 resend").doesNotContain("hint");
  }

  @Test
  void violatedInvariant_pointsToItsOwner_ifThatIsEarlier() {
    FAILURES.put("commit", new Violation("7.1"));
    assertThat(board("7.2"))
        .contains("owner 7.1 Log", "7.1-log.md hint ./course hint 7.1 replay")
        .contains("next: 7.2.2 Commit, but look at 7.1 first", "edit Log.merge(Log.java:1)")
        .doesNotContain("Commit.advance");
    for (String owner : List.of("", "7.2", "7.2.2", "6.9")) {
      FAILURES.put("send", new Violation(owner));
      assertThat(board("7.2.1")).as(owner).contains("edit Leader.send").doesNotContain("owner");
    }
  }

  @Test
  void violatedInvariant_namesTheHintOfItsOwner() {
    FAILURES.put("commit", new Violation("7.1", 1));
    assertThat(board("7.2")).contains("hint conflicts ./course hint 7.1 1 replay");
    FAILURES.put("commit", new Violation("7.2.1", 3));
    assertThat(board("7.2")).contains("owner 7.2.1", "hint debugging ./course hint 7.2 3");
    FAILURES.put("commit", new Violation("7.2", 3));
    assertThat(board("7.2")).contains("hint debugging ./course hint 7.2 3");
    FAILURES.put("commit", new Violation("7.1", 9));
    assertThat(board("7.2")).contains("hint ./course hint 7.1 replay");
    FAILURES.put("commit", new Violation("7.3", 3));
    assertThat(board("7.2")).contains("./course hint 7.2 4");
  }
}
