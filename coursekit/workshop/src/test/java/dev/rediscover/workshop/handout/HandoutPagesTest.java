package dev.rediscover.workshop.handout;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Release;
import dev.rediscover.grader.course.Texts;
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
  private static final Course COURSE = Course.at(Path.of("../.."));
  private static final PageMarks MARKS = new PageMarks("a.md", Map.of("yes", true, "no", false));
  private static final Map<String, String> pages = new TreeMap<>();
  private static Map<String, String> edited;

  private static List<String> starts(String page, String regex) {
    return page.lines()
        .filter(line -> line.matches(regex + ".*"))
        .map(line -> line.substring(0, Math.min(11, line.length())))
        .toList();
  }

  @BeforeAll
  static void editExercisePages() {
    for (CourseModule module : COURSE.taught()) {
      module.pages().values().forEach(page -> pages.put(module.show(page), Texts.read(page)));
    }
    edited = edit(pages, 7, References.NEEDED);
  }

  /// The pages as they are in a handout that has no other files.
  static Map<String, String> edit(Map<String, String> texts, int week, References references) {
    var settings = new HandoutSettings(Release.UNRECORDED, week, "", "", references);
    return new HandoutPages(COURSE, settings, new TreeSet<>(texts.keySet())).edit(texts);
  }

  private static String handedOut(String path, int week, References references) {
    return edit(Map.of(path, Texts.read(COURSE.root().resolve(path))), week, references).get(path);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void checkpoint_runsALabUntilTheServerArrives(int week) {
    CourseModule module =
        COURSE.taught().stream().filter(each -> each.lastWeek() >= week).findFirst().orElseThrow();
    String path = module.show(module.weekFolder(week).resolve("wrap-up.md"));

    assertThat(handedOut(path, week, References.NEEDED).split("\n## Checkpoint\n")[1])
        .containsPattern(week < 8 ? "\\./course lab (?!connect)" : "serve --raft 3 --finale")
        .contains("Previous: ");
    assertThat(handedOut(path, 8, References.NEEDED)).contains("$ ./course serve");
    assertThat(handedOut(path, week, References.ALL)).contains("$ ./course serve");
  }

  @ParameterizedTest
  @ValueSource(strings = {"the `blame` command", "you run the server", "./serve", "course serve"})
  void firstPage_offersOnlyWhatTheHandoutHas(String offer) {
    assertThat(handedOut("START-HERE.md", 1, References.NEEDED))
        .contains("## 1. ", "The board summarizes")
        .doesNotContain(offer, "under `solutions`", "<!--", "\n\n\n");

    assertThat(handedOut("START-HERE.md", 1, References.ALL)).contains(offer);
  }

  @Test
  void commandReference_keepsItsRowsWithoutTheLinksToSources() {
    assertThat(handedOut("docs/commands.md", 8, References.NEEDED))
        .containsPattern("(?m)^\\| `SET .* \\| StringCommands \\|$")
        .doesNotContain(".java");
  }

  @Test
  void designMode_hasOnlyTheQuestionsOfReleasedWeeks() {
    assertThat(handedOut("vibing-history/design-mode.md", 3, References.NEEDED))
        .contains("## The steps", "**3a**")
        .doesNotContain("**4a**", "## Week 8", "course reset");
  }

  @Test
  void lastRelease_hasTheDesignNotesAndTheCodeInHints() {
    String path = "week01-cache/week1/1.3-scan-cursor.md";
    assertThat(edited.get(path)).contains("(code omitted)", "Design note\n\nThis note describes");

    assertThat(handedOut(path, 8, References.SOURCE))
        .contains("Design note\n\n<details>")
        .doesNotContain("(code omitted)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "a<!-- if yes --> b<!-- end -->.; a b.",
        "a<!-- if no --> b<!-- end -->.; a.",
        "a <!-- if no -->b<!-- else $1 -->.; a $1.",
        "a<!-- if yes --> b<!-- if no --> c<!-- end --><!-- else d -->.; a b.",
        "a<!-- if no --> b<!-- if yes --> c<!-- end --><!-- end -->.; a.",
        "a//<!-- if no -->//b//<!-- end -->//c; a//c",
        "a//<!-- if yes -->//b//<!-- else d -->//c; a//b//c",
        "a//<!-- if no -->//b//<!-- else d -->//c; a//d//c",
        "| a <!-- line if no --> |/| b <!-- line if yes --> |/; | b |/",
        "a <!-- end chart -->; a <!-- end chart -->"
      })
  void marks_areResolved(String page, String expected) {
    assertThat(MARKS.resolve(page.replace('/', '\n'))).isEqualTo(expected.replace('/', '\n'));
  }

  @ParameterizedTest
  @ValueSource(strings = {"<!-- if yes -->", "<!-- end -->", "<!-- if sever -->a<!-- end -->"})
  void malformedMark_stopsTheRelease(String page) {
    assertThatThrownBy(() -> MARKS.resolve(page)).hasMessageStartingWith("a.md: ");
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
