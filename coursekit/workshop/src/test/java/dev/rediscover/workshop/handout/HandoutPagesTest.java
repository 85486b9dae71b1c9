package dev.rediscover.workshop.handout;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.page.Fold;
import dev.rediscover.workshop.lesson.HintCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a handout keeps of the course's exercise pages.
class HandoutPagesTest {
  private static final Map<String, String> pages = new TreeMap<>();
  private static Map<String, String> edited;

  private static List<String> starts(String page, String regex) {
    return page.lines()
        .filter(line -> line.matches(regex + ".*"))
        .map(line -> line.substring(0, Math.min(12, line.length())))
        .toList();
  }

  @BeforeAll
  static void edit() {
    for (CourseModule module : Course.at(Path.of("../..")).taught()) {
      module.pages().values().forEach(page -> pages.put(module.show(page), Texts.read(page)));
    }
    edited = HandoutPages.edit(pages, new TreeSet<>(pages.keySet()), 8);
  }

  /// A page as it is in a handout that ends with `week`.
  private static String handedOut(String path, int week, String... otherFiles) {
    var paths = new TreeSet<>(List.of(otherFiles));
    paths.add(path);
    Map<String, String> page = Map.of(path, Texts.read(Path.of("../..", path)));
    return HandoutPages.edit(page, paths, week).get(path);
  }

  @Test
  void checkpointOnTheServer_isKeptOnlyIfTheHandoutHasTheServer() {
    String path = "week03-replication/week4/wrap-up.md";
    assertThat(handedOut(path, 8))
        .contains("./course lab replication run", "Skip this step", "Previous: ")
        .doesNotContain("./course serve");

    assertThat(handedOut(path, 8, HandoutLayout.SERVER_POM)).contains("$ ./course serve");
  }

  @ParameterizedTest
  @ValueSource(strings = {"course blame", "`blame` command", "you run the server", "./serve"})
  void firstPage_offersOnlyWhatTheHandoutHas(String offer) {
    String path = "START-HERE.md";
    assertThat(handedOut(path, 1))
        .contains("  replay    ./course test 1.0", "The board summarizes")
        .doesNotContain(offer, "under `solutions`");

    assertThat(handedOut(path, 1, HandoutLayout.SERVER_POM)).contains(offer);
  }

  @Test
  void sessionOfAnExercise_isSkippedOnlyIfItNeedsTheServer() {
    assertThat(edited.keySet())
        .filteredOn(path -> edited.get(path).contains("## See it run\n\nSkip this step"))
        .map(path -> Path.of(path).getFileName().toString().substring(0, 3))
        .containsExactly("4.2", "4.3", "4.5", "4.7", "6.6", "6.7", "8.6", "8.7", "8.8");
    assertThat(edited.values()).noneMatch(page -> page.contains("See it run: `./course serve"));
  }

  @Test
  void commandReference_keepsItsRowsWithoutTheLinksToSources() {
    assertThat(handedOut("docs/commands.md", 1))
        .containsPattern("(?m)^\\| `SET .* \\| StringCommands \\|$")
        .doesNotContain(".java");
  }

  @Test
  void designMode_hasOnlyTheQuestionsOfReleasedWeeks() {
    String path = "vibing-history/design-mode.md";
    assertThat(handedOut(path, 3))
        .contains("## The steps", "**3a**")
        .doesNotContain("**4a**", "## Week 8", "course reset");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "week07-raft/week7/README.md",
        "week07-raft/week7/wrap-up.md",
        "docs/learner-tools.md"
      })
  void ownRaft_isPromisedOnlyIfTheHandoutHasTheServer(String path) {
    String promise = "--own-raft|three real processes";
    assertThat(handedOut(path, 8)).doesNotContainPattern(promise);

    assertThat(handedOut(path, 8, HandoutLayout.SERVER_POM)).containsPattern(promise);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "1.3; Long.reverse(Long.reverse(cursor | -length) + 1); false",
        "1.3; (cursor & (large.length - 1) & -small.length) != 0; false",
        "1.7; while (open && lines.fill(in)); false",
        "2.2; dead * 100 > sampled * percent; false",
        "3.1; written += file.write(bytes, written, length - written); false",
        "1.3; `Long.reverse`; true",
        "1.3; set high bits 11111101; true",
        "1.7; start <= searched <= end; true",
        "5.0; Math.abs(hash) % nodes; true",
        "7.6; super.onElectionTimeout(); true"
      })
  void hints_loseInlineSolutions_butKeepTheirAdvice(String id, String code, boolean isKept) {
    String path =
        pages.keySet().stream().filter(p -> p.contains("/" + id + "-")).findAny().orElseThrow();
    assertThat(hints(pages.get(path))).contains(code);
    assertThat(hints(edited.get(path)).contains(code)).isEqualTo(isKept);
  }

  private static String hints(String page) {
    return Fold.HINT.matcher(page).results().map(MatchResult::group).collect(joining());
  }

  @Test
  void steps_andHintsWithoutCode_survive() {
    assertThat(pages.values()).anyMatch(page -> page.contains("\nSee it run:"));
    pages.forEach((path, page) -> {
      String parts = "(### Step |Step test:|See it run:)";
      assertThat(starts(edited.get(path), parts)).as(path).isEqualTo(starts(page, parts));
      assertThat(Fold.HINT.matcher(edited.get(path)).results().count())
          .as(path)
          .isEqualTo(
              Fold.HINT
                  .matcher(page)
                  .results()
                  .filter(hint -> !HintCheck.showsCode(hint.group()))
                  .count());
    });
  }
}
