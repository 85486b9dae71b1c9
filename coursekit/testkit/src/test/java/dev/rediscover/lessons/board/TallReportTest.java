package dev.rediscover.lessons.board;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.CheckFailed.Kind;
import dev.rediscover.lessons.CheckFailed.Row;
import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.TestSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a failure leaves on a screen of 80 by 24, and what it prints above that.
class TallReportTest {
  private static final String METHODS =
      "BasicRaft.resetElectionTimer, BasicRaft.observeTerm, BasicRaft.isUpToDate,"
          + " BasicRaft.onRequestVote";
  private static final String ADVICE = "Advice that takes several rows. ".repeat(6).strip();

  @TempDir Path root;

  private String output(String module, String id, Row... rows) throws IOException {
    RunResult run = failedRun(module, id, rows);
    return BoardTest.portable(new Board(run, Lesson.read(run.folder())).text());
  }

  private RunResult failedRun(String module, String id, Row... rows) throws IOException {
    Path folder = root.resolve(module);
    Path page = Files.createDirectories(folder.resolve("week7")).resolve("7.1-vote.md");
    String links = METHODS.replaceAll("[\\w.]+", "[$0](../BasicRaft.java)");
    Files.writeString(page, "# 7.1 Vote\n\nEdit: " + links + "\n");
    var check = ProjectBoardTest.check();
    check.ended(new Toys.Failure("", rows), "");
    var results = List.of(new ExerciseResult(id, List.of(check)));
    return new RunResult(folder, true, true, results, 1, 1, 0, TestSelection.parse("", "7.1"));
  }

  private static String inView(String output) {
    List<String> rows = output.replaceAll("(.{80})(?=.)", "$1\n").lines().toList();
    return String.join("\n", rows.subList(Math.max(0, rows.size() - 23), rows.size()));
  }

  private static Row row(Kind kind, int lines) {
    String label = kind.name().toLowerCase(Locale.ROOT);
    return new Row(
        kind, IntStream.range(0, lines).mapToObj(i -> label + " " + i).collect(joining("\n")));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 9, 60})
  void everyRowIsPrinted_andTheVerdictStaysInView(int lines) throws IOException {
    Row[] rows = {
      row(Kind.DID, lines),
      row(Kind.OUTPUT, lines),
      row(Kind.EXPECTED, lines),
      new Row(Kind.GOT, "a long value ".repeat(5 * lines)),
      row(Kind.DIFF, 2),
      row(Kind.STATE, lines),
      new Row(Kind.NOTE, ADVICE),
      new Row(Kind.RULE, "one vote per term")
    };
    String output = output("week07-raft", "7.1", rows);
    assertThat(List.of(rows).subList(0, 7))
        .allSatisfy(row -> assertThat(output).contains(Layout.row(row)));
    assertThat(inView(output))
        .containsSubsequence("✗ 7.1  one vote per term", "expected  expected 0", "got       a long")
        .containsSubsequence(Layout.row("note", ADVICE), "read  ", "replay  ", "next: 7.1");
    assertThat(inView(output).contains("scroll up")).isEqualTo(output.contains("Evidence for"));
  }

  @Test
  void evidence_precedesTheRule_andEndsWithTheServersOutput() throws IOException {
    Row[] rows = {
      row(Kind.DID, 9), row(Kind.GOT, 1), row(Kind.OUTPUT, 9), row(Kind.STATE, 9), row(Kind.RULE, 1)
    };
    assertThat(output("week07-raft", "7.1", rows))
        .containsSubsequence("  check  ", "did 0", "state 0", "output 8\n✗ 7.1  rule 0", "got 0");
  }

  @Test
  void reportThatWarningsPushOffTheScreen_isRepeatedBelowThem() throws IOException {
    RunResult run = failedRun("week07-raft", "7.1", row(Kind.GOT, 1), row(Kind.RULE, 1));
    List<String> edited = IntStream.range(0, 12).mapToObj(i -> i + "Test.java").toList();
    var around =
        new Surroundings(
            Layers.REFERENCE,
            List.of(),
            edited,
            new WholeModule(Map.of()),
            new Progress(Map.of()),
            List.of(),
            "");
    CheckResult printed = run.checks().findFirst().orElseThrow();

    assertThat(inView(new Board(run, Lesson.read(run.folder()), around).text(printed)))
        .containsSubsequence("11Test.java", "✗ 7.1  rule 0", "got 0", "next: 7.1");
  }

  @Test
  void kind_decidesWhereARowGoes_whateverItsLabel() throws IOException {
    Row[] rows = {
      new Row(Kind.NOTE, "try", "advice"),
      new Row("note", "evidence"),
      row(Kind.DID, 40),
      row(Kind.RULE, 1)
    };
    assertThat(output("week07-raft", "7.1", rows))
        .containsSubsequence("note      evidence", "✗ 7.1  rule 0", "try       advice");
  }

  @Test
  void reportThatFits_beginsWithItsRule_andNamesEveryMethodToEdit() throws IOException {
    assertThat(output("week07-raft", "7.1", row(Kind.DID, 9), row(Kind.GOT, 1), row(Kind.RULE, 1)))
        .startsWith("\n✗ 7.1  rule 0")
        .doesNotContain("scroll up")
        .containsSubsequence("did 0", "got 0", "  check  ", "replay", Layout.row("edit", METHODS));
  }

  @ParameterizedTest
  @CsvSource({
    "week07-raft, 7.1, true, true",
    "week07-raft, 7.1, false, false",
    "week07-raft, 7.21, true, false",
    "week07-raft, 7.31, true, false",
    "exercises, lru-cache, true, false",
    "exercises/project, p7.1, true, false",
    "exercises/system-design, news-feed, true, false"
  })
  void blame_isOfferedForACodingExerciseWithAReference(
      String module, String id, boolean hasReference, boolean isOffered) throws IOException {
    if (hasReference) {
      Files.createDirectories(root.resolve("solutions").resolve(module).resolve("src/main"));
    }
    Files.writeString(Files.createDirectories(root.resolve(module)).resolve("README.md"), "");
    assertThat(output(module, id, row(Kind.GOT, 1)).lines().filter(line -> line.contains("blame")))
        .isEqualTo(isOffered ? List.of("  blame     ./course blame " + id) : List.of());
  }
}
