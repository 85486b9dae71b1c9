package dev.rediscover.tools.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.board.ScreenSize;
import dev.rediscover.lessons.board.StepPages;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.TestSelection;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.tools.runner.EarlierStages;
import dev.rediscover.tools.workspace.ToyPages;
import dev.rediscover.tools.workspace.ToyRepository;
import dev.rediscover.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchedWeekTest {
  /// The screen, and the runs that were asked for.
  private static final class Screen implements WatchedWeek.Hands {
    final List<String> lines = new ArrayList<>();
    final List<String> runs = new ArrayList<>();

    @Override
    public void clear() {
      lines.clear();
    }

    @Override
    public void say(String line) {
      lines.add(line);
    }

    @Override
    public ScreenSize size() {
      return ScreenSize.DEFAULT;
    }

    @Override
    public void test(String exercise) {
      runs.add(exercise);
    }

    @Override
    public void retest(List<String> stages) {
      runs.add("again " + stages);
    }

    @Override
    public void blame(String exercises) {
      runs.add("blame " + exercises);
    }
  }

  private final Set<String> done = new HashSet<>();
  private final Screen screen = new Screen();
  private Path root;
  private Path module;

  @BeforeEach
  void makeCourse(@TempDir Path folder) {
    root = folder;
    module = new ToyRepository(folder).module;
  }

  private WatchedWeek watched(String id) {
    var week =
        new WatchedWeek(
            new Workspace(root, module, List.of(), Map.of("layers", "mine")),
            done::contains,
            screen,
            id);
    week.test();
    return week;
  }

  private void writeStages(String... stages) {
    module = root.resolve("exercises/project");
    for (String stage : stages) {
      ToyPages.write(module, stage, "core");
    }
  }

  @Test
  void earlierStages_rerunAfterTheCurrentOne_butNotAfterACompileError() {
    writeStages("p1.1", "p1.2", "p7.1", "p8.1", "p9.1");
    WatchedWeek week = watched("p8.1");
    week.notCompiled(List.of("error"));
    assertThat(screen.runs).containsExactly("p8.1");
    week.ended(false);
    assertThat(screen.runs).containsExactly("p8.1", "again [p1.1, p1.2]");

    done.addAll(List.of("p1.1", "p1.2", "p7.1", "p8.1"));
    week.ended(true);
    assertThat(screen.runs).last().isEqualTo("again [p1.1, p1.2]");
    assertThat(screen.lines).contains("No core exercise is left after this one.");
    assertThat(EarlierStages.of("p9.2", List.of("p2.1", "p3.1", "p9.1"))).containsExactly("p2.1");
  }

  @Test
  void steps_areWatchedInTurn_togetherWithTheFinishedOnes() throws IOException {
    module = StepPages.writeTo(root);
    Path page = module.resolve("week7/7.2-replication.md");
    String lab = "See it run: `./course lab send 3` sends.\n\n### Step 2";
    Files.writeString(page, Files.readString(page).replace("### Step 2", lab));
    WatchedWeek week = watched("7.2");
    assertThat(screen.lines).containsExactly("7.2.1 Send");
    assertThat(week.screen()).isEqualTo(new ScreenSize(80, 23));

    done.add("7.2.1");
    week.ended(true);
    assertThat(String.join("\n", screen.lines).lines())
        .containsExactly(
            "✓ 7.2.1 Send is done.",
            "  lab       " + CourseCommand.PROGRAM + " lab send 3",
            "            under \"See it run\" in step 1 of 7.2",
            "Next is 7.2.2 Commit");
    assertThat(week.screen())
        .as("the rows that leave these in view")
        .isEqualTo(new ScreenSize(80, 18));

    done.addAll(List.of("7.2.2", "7.2"));
    week.ended(true);
    assertThat(screen.lines.getFirst()).startsWith("✓ 7.2 Replication is done.");
    assertThat(screen.runs).containsExactly("7.2.1", "7.2.1,7.2.2", "7.1");
  }

  @Test
  void level_isShownOnceThePreviousOnePasses_andRunsWithIt() {
    module = root.resolve("exercises");
    FileBytes.write(
        module.resolve("toy-store.md"),
        """
        # A store

        ### Level 1

        <details><summary>Requirements</summary>

        Store `values`.

        </details>

        ### Level 2

        <details><summary>Requirements</summary>

        Expire them.

        </details>

        Test: `./course test toy-store` (2 tests)
        """);
    WatchedWeek week = watched("toy-store");
    week.ended(false);
    assertThat(screen.lines).contains("Store values.").doesNotContain("Expire them.");

    done.add("toy-store.1");
    week.ended(true);
    assertThat(screen.lines)
        .containsSubsequence("Expire them.", "✓ toy-store.1 Level 1 is done.")
        .noneMatch(line -> line.contains("See it run"));
    assertThat(screen.runs).containsExactly("toy-store.1", "toy-store.1,toy-store.2");
  }

  private void writeDrill(String id, String requirements, String hint) {
    module = root.resolve("exercises");
    FileBytes.write(
        module.resolve(id + ".md"),
        String.format(
            Locale.ROOT,
            """
            # A drill

            ### Level 1

            <details><summary>Requirements</summary>

            %s

            </details>

            <details><summary>Hint 1</summary>

            %s

            </details>

            Test: `./course test %s` (1 tests)

            ## Follow-ups

            Why?
            """,
            requirements,
            hint,
            id));
  }

  @Test
  void requirementsAndHints_wrapBetweenWords_butCodeDoesNot() {
    String code = "store.get(key); // returns" + " null".repeat(15);
    writeDrill(
        "toy-store",
        "-" + " eleven".repeat(13) + "\n\n```java\n" + code + "\n```",
        "hints ".repeat(15));
    watched("toy-store").key('h');
    assertThat(screen.lines)
        .containsSequence("-" + " eleven".repeat(11), "  eleven eleven")
        .contains("  " + code)
        .containsSequence("hints ".repeat(13).strip(), "hints hints");
  }

  @Test
  void finishedDrill_namesItsFollowUps_andWaitsForTheNextKey() {
    writeDrill("toy-cache", "Cache values.", "Use a map.");
    writeDrill("toy-store", "Store values.", "Use a map.");
    WatchedWeek week = watched("toy-cache");
    done.addAll(List.of("toy-cache.1", "toy-cache"));
    week.ended(true);
    assertThat(screen.lines).contains("  read      exercises/toy-cache.md#follow-ups");
    assertThat(screen.runs).containsExactly("toy-cache.1");

    week.key('n');
    assertThat(screen.runs).containsExactly("toy-cache.1", "toy-store.1");
  }

  @Test
  void level_selectsTheEarlierLevels_butAStepOnlyItself() {
    var selection = TestSelection.parse("", "toy-store.2,4.2.2");
    assertThat(List.of("toy-store.1", "toy-store.2", "toy-store.3", "toy.1", "4.2.1", "4.2.2"))
        .filteredOn(selection::includes)
        .containsExactly("toy-store.1", "toy-store.2", "4.2.2");
  }

  @Test
  void hintKey_beginsWithTheHintThatTheFailureNames() throws IOException {
    module = StepPages.writeTo(root);
    WatchedWeek week = watched("7.2.2");
    week.printed("            " + CourseCommand.of("hint", "7.2", "4"));
    "hhh".chars().forEach(week::key);
    assertThat(screen.lines.stream().filter(line -> line.startsWith("Hint")))
        .containsExactly("Hint 4: step 2, the majority", "Hint 3: debugging");
  }

  @Test
  void regression_isNamedWithItsReplayCommand() {
    writeStages("p1.1", "p1.2");
    FileBytes.write(module.resolve("target/progress.txt"), "p1.1 done 1 a\np1.2 open 0 a\n");
    var workspace = new Workspace(root, module, List.of(), Map.of());
    List<String> output = List.of("  got       nothing", "  replay    again --seed 7");
    assertThat(EarlierStages.summary(workspace, List.of("p1.1", "p1.2"), false, output))
        .containsExactly("✗ An earlier stage fails: p1.2 Title", output.getLast());
  }

  @Test
  void stage_runsAlone_showsItsHints_andAdvances() {
    writeStages("p1.1", "p1.2");
    WatchedWeek week = watched("p1.1");
    week.key('h');
    assertThat(screen.lines).contains("p1.1 Title", "Think.");
    done.add("p1.1");
    week.ended(true);
    assertThat(screen.runs).containsExactly("p1.1", "p1.2");
    assertThat(screen.lines).noneMatch(line -> line.contains("compare"));
  }

  @Test
  void red_staysWhereItIs_untilASaveMakesItGreen() {
    WatchedWeek week = watched("1.1");
    week.ended(false);
    assertThat(screen.lines).first().isEqualTo("1.1 Count a word");
    week.test();
    done.add("1.1");
    week.ended(true);
    assertThat(screen.runs).containsExactly("1.1", "1.1", "1.2");
    assertThat(screen.lines)
        .contains("Next is 1.2 List the words")
        .first()
        .asString()
        .startsWith("✓ 1.1 Count a word is done");
  }

  @Test
  void green_ofTheLastOpenExercise_isTheEndOfTheWeek() {
    done.add("1.1");
    WatchedWeek week = watched("1.2");
    done.add("1.2");
    week.ended(true);
    assertThat(screen.lines).contains("No core exercise is left after this one.");
    assertThat(screen.runs).hasSize(1);
  }

  @Test
  void green_ofTheLastOpenExercise_namesTheNextWeek() {
    FileBytes.write(root.resolve("week02-toy/week2/2.0-page.md"), "# 2.0 Title\n");
    done.add("1.1");
    WatchedWeek week = watched("1.2");
    done.add("1.2");
    week.ended(true);
    assertThat(screen.lines)
        .contains(
            "To continue, press q and run: "
                + CourseCommand.PROGRAM
                + " watch week2 --layers mine");
  }

  @Test
  void longBuildError_keepsItsBeginningInView() {
    watched("1.1").notCompiled(List.of("first error", ("x".repeat(100) + "\n").repeat(40)));
    List<String> lines = screen.lines.subList(1, screen.lines.size());
    assertThat(lines).startsWith("first error").anyMatch(line -> line.contains("for the rest"));
    assertThat(ScreenSize.DEFAULT.height(lines)).isLessThan(24);
  }

  @Test
  void green_ofOneThatWasDoneBefore_staysThere() {
    done.add("1.1");
    watched("1.1").ended(true);
    assertThat(screen.runs).containsExactly("1.1");
  }

  @Test
  void hints_comeOneByOne_andNotThoseOfTheNextExercise() {
    WatchedWeek week = watched("1.1");
    week.key('h');
    assertThat(screen.lines)
        .endsWith("Hint 1: where to begin", "", "What is in the map before the first word?");
    week.key('h');
    assertThat(screen.lines).last().isEqualTo("Map.merge does it in one call.");
    week.key('h');
    assertThat(screen.lines)
        .last()
        .asString()
        .startsWith("That was the last hint.")
        .endsWith("week01-toy/week1/1.1-count-a-word.md");
  }

  /// Writes two weeks in which 7.1, 7.4 and 8.1 are the core path.
  private void writeWeeks() {
    module = root.resolve("week07-raft");
    for (String id : List.of("7.1", "7.2", "7.3", "7.4", "7.5", "8.1")) {
      ToyPages.write(module, id, id.matches(".\\.[14]") ? "core" : "optional");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"On your server", "See it run"})
  void sessionAndWrapUp_stayOnTheScreen_untilTheNextKey(String heading) throws IOException {
    writeWeeks();
    Files.writeString(
        module.resolve("week7/7.1-page.md"), "\n## " + heading + "\n", StandardOpenOption.APPEND);
    WatchedWeek week = watched("7.1");
    for (List<String> move : List.of(List.of("7.1", "7.4"), List.of("7.4", "8.1"))) {
      week.printed("the board");
      done.add(move.getFirst());
      week.ended(true);
      assertThat(screen.lines)
          .contains("the board", "Press n to continue with " + move.getLast() + ".");
      assertThat(screen.runs).endsWith(move.getFirst());
      week.key('n');
    }
    assertThat(screen.runs).containsExactly("7.1", "7.4", "8.1");
  }

  @Test
  void next_followsTheCorePath_andOffersTheOptionalExercisesOnTheWay() {
    writeWeeks();
    watched("7.1").key('n');
    assertThat(screen.runs).containsExactly("7.1", "7.4");

    WatchedWeek week = watched("7.1");
    done.add("7.1");
    week.ended(true);
    assertThat(String.join("\n", screen.lines))
        .containsSubsequence("optional", "7.2, 7.3\n", "watch 7.2", "Next is 7.4 Title");

    week.key('n');
    assertThat(screen.runs).last().isEqualTo("8.1");
  }

  @Test
  void keys_goOnShowTheBoardAndEnd() {
    WatchedWeek week = watched("1.1");
    week.key('n');
    assertThat(screen.runs).last().isEqualTo("1.2");
    done.add("1.1");
    week.key('b');
    assertThat(screen.lines)
        .contains("✓ 1.1 Count a word", "· 1.2 List the words   <- you are here");
    week.key('x');
    assertThat(week.isOver()).isFalse();
    week.key('q');
    assertThat(week.isOver()).isTrue();
  }

  @Test
  void firstOpen_isTheFirstThatIsNotDone() {
    assertThat(WatchedWeek.firstOpen(module, done::contains)).isEqualTo("1.1");
    done.add("1.1");
    assertThat(WatchedWeek.firstOpen(module, done::contains)).isEqualTo("1.2");
  }
}
