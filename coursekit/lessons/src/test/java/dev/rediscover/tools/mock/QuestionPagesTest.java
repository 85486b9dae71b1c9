package dev.rediscover.tools.mock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.course.DesignTrack;
import dev.rediscover.tools.cli.Labs;
import dev.rediscover.tools.mock.Question.Level;
import dev.rediscover.tools.workspace.Place;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The pages of this course, and not of a toy.
class QuestionPagesTest {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  private static final List<Question> ALL = QuestionPages.read(ROOT);

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void week_hasThreeLinesToExplainAndOtherQuestions(int week) {
    List<Question> ofWeek = ALL.stream().filter(each -> each.isAbout("week" + week)).toList();

    assertThat(ofWeek).filteredOn(each -> each.level() == Level.EASY).hasSize(3);
    assertThat(ofWeek).filteredOn(each -> each.level() == Level.MEDIUM).hasSizeGreaterThan(5);
  }

  @Test
  void designs_eachHaveARoundAndALab_andTheShortQuestionsRemain() {
    assertThat(DesignRound.read(ROOT))
        .isNotEmpty()
        .hasSameSizeAs(DesignTrack.pages(ROOT))
        .allSatisfy(round -> assertThat(round.task()).isNotBlank().doesNotContain("This page"))
        .extracting(Round::id)
        .isSubsetOf(Labs.find(ROOT).keySet());
    assertThat(ALL).filteredOn(each -> each.level() == Level.HARD).hasSize(3);
  }

  @Test
  void designs_eachHaveFactsAndThreePointsPerPart() {
    assertThat(DesignRound.read(ROOT))
        .allSatisfy(round -> assertThat(round.facts()).as(round.id()).isNotEmpty())
        .flatExtracting(Round::phases)
        .allSatisfy(phase -> assertThat(phase.points()).hasSize(3));
  }

  @Test
  void drills_eachHaveARoundWithFactsAndAnExample_thatCanBeScored() {
    assertThat(CodingRound.read(ROOT, ALL))
        .isNotEmpty()
        .allSatisfy(round -> {
          assertThat(round.task()).startsWith("\"");
          assertThat(round.facts()).hasSizeGreaterThan(2);
          assertThat(round.phases().get(1).prompts().getFirst())
              .contains("// returns ")
              .doesNotContain("Hint", "```");
          assertThat(round.phases())
              .allSatisfy(phase -> assertThat(phase.points()).hasSizeBetween(2, 9));
        });
  }

  /// A learner's history identifies a round by its title.
  @Test
  void designs_keepTheirReleasedTitles() {
    assertThat(DesignRound.read(ROOT))
        .extracting(Round::title)
        .doesNotHaveDuplicates()
        .contains(
            "Design a distributed cache",
            "Design a job scheduler",
            "Design a key-value store",
            "Design a leaderboard",
            "Design a news feed",
            "Design a rate limiter service",
            "Design a ticket booking service",
            "Design a URL shortener");
  }

  @Test
  void movedQuestions_keepAHeadingThatLinksToTheirDesign() {
    for (MovedQuestion moved : MovedQuestion.ALL) {
      Question.Source source = moved.question().source();
      assertThat(Place.read(ROOT.resolve(source.place())))
          .containsPattern("## " + source.topic() + "\\s+.*/" + moved.design() + "\\.md");
    }
  }

  @Test
  void linesToExplain_areInTheirFiles() {
    assertThat(ALL)
        .filteredOn(each -> each.level() == Level.EASY)
        .allSatisfy(each -> {
          String file = each.source().place().replace("/src/given/", "/src/main/");
          Path home = file.startsWith("coursekit/") ? ROOT : ROOT.resolve("solutions");
          assertThat(Place.read(home.resolve(file))).contains(each.code());
        });
  }

  @Test
  void questions_eachHaveAnAnswerAndATextOfTheirOwn() {
    assertThat(ALL).allSatisfy(each -> assertThat(each.points()).isNotEmpty().doesNotContain(""));
    assertThat(ALL).extracting(Question::text).doesNotHaveDuplicates().doesNotContain("");
  }
}
