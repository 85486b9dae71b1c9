package dev.rediscover.quiz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SheetsTest {
  private static final long SEED = 918_273_645;

  private final List<Generator> week = Generator.ofWeek(5);
  private final Sheets sheets = new Sheets(week, SEED, 3);

  @Test
  void eachStudent_hasANumberedSheet_whoseAnswersAreUnderThatNumberInTheKey() throws IOException {
    String[] asked = sheets.questions().split("<article>");
    String[] solved = sheets.key().split("<article>");

    assertThat(asked).hasSize(4).hasSameSizeAs(solved);
    for (int sheet = 1; sheet <= 3; sheet++) {
      assertThat(asked[sheet]).startsWith("<h1>Sheet " + sheet).contains("Name:");
      assertThat(solved[sheet]).startsWith("<h1>Sheet " + sheet);
      for (Generator generator : week) {
        Question question = generator.question(SEED, sheet);
        assertThat(asked[sheet])
            .containsSubsequence(question.text().lines().toList())
            .doesNotContain(question.steps());
        assertThat(solved[sheet])
            .contains("<b>" + question.answer().text() + "</b>")
            .containsSubsequence(question.steps());
      }
    }
  }

  @Test
  void seed_isOnlyInTheKey() throws IOException {
    assertThat(sheets.key()).contains("Seed " + SEED);
    assertThat(sheets.questions()).doesNotContain(String.valueOf(SEED)).doesNotContain("seed");
  }
}
