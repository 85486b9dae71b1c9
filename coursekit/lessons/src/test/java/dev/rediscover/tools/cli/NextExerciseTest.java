package dev.rediscover.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.board.CoursePath;
import dev.rediscover.lessons.io.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NextExerciseTest {
  private static final String[] CORE = {"1.0", "1.1", "1.2", "1.3", "1.4", "1.5", "1.7"};

  private Catalog catalog;
  private Path week1;

  @BeforeEach
  void copyPages(@TempDir Path root) throws IOException {
    catalog = CoursePages.copyTo(root);
    week1 = root.resolve("week01-cache");
  }

  private String next(String word) {
    return NextExercise.of(catalog, word, Map.of()).exercise();
  }

  @Test
  void newLearner_beginsWithTheFirstExerciseOfWhatIsNamed() {
    assertThat(next("")).isEqualTo("1.0");
    assertThat(next("week4")).isEqualTo("4.0");
    assertThat(next("project")).isEqualTo("p1.1");
    assertThat(next("7.3")).isEqualTo("7.3");
  }

  @Test
  void theModuleThatWasTestedLast_isContinued() throws IOException {
    CoursePages.record(week1, 100, "1.0", "1.0");
    assertThat(next("")).isEqualTo("1.1");
    CoursePages.record(catalog.project(), 200, "p1.1", "p1.1");
    assertThat(next("")).isEqualTo("p1.2");
  }

  @Test
  void retiredPass_isShown_butDoesNotSkipTheCurrentExercise() throws IOException {
    Path week7 = catalog.root().resolve("week07-raft");
    CoursePages.record(week7, 100, "7.0");
    Files.writeString(week7.resolve(".progress/progress.txt"), "7.0 done 1 retired:5f0c\n");

    assertThat(next("")).isEqualTo("7.0");
    assertThat(CoursePages.run(catalog.root(), 0, "board week7"))
        .contains("[ ] 7.0 ", "you passed the former 7.0", "next: 7.0 ");
    assertThat(next("week8")).isEqualTo("8.0");
  }

  @Test
  void passesOfTheFormerWeek8_skipNoExercise() throws IOException {
    Path state = Files.createDirectories(catalog.root().resolve("week07-raft/.progress"));
    Files.writeString(state.resolve("position.txt"), "8.4\n");
    Files.writeString(
        state.resolve("progress.txt"),
        "8.0 done 1 5f0c\n8.1 done 3 own:a:\n8.4 done 3 own:b:\n8.8 done 12 own:c:\n");

    assertThat(next("")).matches("8\\.1(\\.1)?");
    assertThat(board())
        .contains("[x] 8.0 ", "[ ] 8.1 ", "[ ] 8.4 ", "[ ] 8.8 ", "former 8.1, 8.4, 8.8", " 18, ")
        .doesNotContain("stale:");
  }

  @Test
  void afterTheCorePath_comesTheNextModule_unlessAnOptionalExerciseIsBegun() throws IOException {
    CoursePages.record(week1, 100, "1.7", CORE);
    assertThat(next("")).isEqualTo("2.0");
    CoursePages.record(week1, 100, "1.6", CORE);
    assertThat(next("")).isEqualTo("1.6");
  }

  private String board() {
    return CoursePages.run(catalog.root(), 0, "board");
  }

  @Test
  void endOfAWeek_leadsThroughTheSessionTheWrapUpAndTheIntroduction() throws IOException {
    CoursePages.record(week1, 100, "1.7", CORE);
    assertThat(board())
        .containsSubsequence(
            "try it    week01-cache/week1/1.7-line-server.md#on-your-server",
            "wrap-up   week01-cache/week1/wrap-up.md",
            "then      week02-ttl-lru/week2/README.md",
            "next: 2.0 ",
            "optional  1.6, 1.8, 1.21");
  }

  @Test
  void finishedExercise_leadsToItsSession_underEitherHeading() throws IOException {
    CoursePages.record(week1, 100, "1.5", "1.5");
    assertThat(board()).contains("1.5-locking.md#on-your-server").doesNotContain("#see-it-run");
    CoursePages.record(catalog.root().resolve("week05-sharding"), 200, "6.7", "6.7");
    assertThat(board())
        .contains("try it    week05-sharding/week6/6.7-failover-protocol.md#see-it-run");
  }

  @Test
  void finishedOptionalExercise_leadsBackToTheCorePath() throws IOException {
    Path module = catalog.root().resolve("week03-replication");
    CoursePages.record(module, 100, "3.4", "3.0", "3.1", "3.2", "3.3", "3.4", "3.5");
    assertThat(next("")).isEqualTo("4.0");
    assertThat(board()).containsSubsequence("week3/wrap-up.md", "week4/README.md", "next: 4.0 ");
  }

  @Test
  void endOfWeek8_leadsToTheFinalProjects_ifTheCopyHasThem() throws IOException {
    Path module = catalog.root().resolve("week07-raft");
    CoursePages.record(module, 100, "8.6", "8.0", "8.1", "8.2", "8.3", "8.4", "8.5", "8.6");
    assertThat(next("")).isEqualTo("8.6");
    assertThat(board())
        .containsSubsequence("week8/wrap-up.md", "next: a final project", "optional  8.7");

    Files.delete(catalog.root().resolve(CoursePath.FINAL_PROJECTS));
    assertThat(board()).contains("week8/wrap-up.md").doesNotContain("next:");
  }
}
