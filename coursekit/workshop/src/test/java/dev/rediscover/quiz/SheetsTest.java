package dev.rediscover.quiz;

import static org.apache.commons.text.StringEscapeUtils.unescapeXml;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SheetsTest {
  private static final long SEED = 918_273_645;

  private final List<Generator> week = Generator.ofWeek(5);
  private final Sheets sheets = Sheets.draw(week, SEED, 3);

  SheetsTest() throws IOException {}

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
        assertThat(unescapeXml(asked[sheet]))
            .containsSubsequence(question.text().lines().toList())
            .doesNotContain(question.steps());
        assertThat(unescapeXml(solved[sheet]))
            .contains("<b>" + question.answer() + "</b>")
            .containsSubsequence(question.steps());
      }
    }
  }

  @Test
  void key_beginsWithARowForEachSheet_thatHasItsCodeAndAnswers() throws IOException {
    String[] rows = sheets.key().split("<article>")[0].split("<tr>");

    assertThat(rows).hasSize(5);
    assertThat(rows[0]).contains(Sheets.CHECK);
    for (int sheet = 1; sheet <= 3; sheet++) {
      assertThat(rows[sheet + 1].split("</tr>")[0].split("<t[hd]>"))
          .containsExactly(
              "",
              String.valueOf(sheet),
              codes(sheets).get(sheet - 1),
              week.getFirst().question(SEED, sheet).answer(),
              week.getLast().question(SEED, sheet).answer());
    }
  }

  @Test
  void code_changesWithTheSeedOrAGenerator_butNotWithTheSizeOfTheClass() throws IOException {
    Generator last = week.getLast();
    Generator.Case reworded =
        draft -> {
          last.drawing().draw(draft);
          draft.say("A later version adds this.");
        };
    var later = new Generator(last.lesson(), last.misconception(), last.form(), reworded);

    assertThat(codes(Sheets.draw(week, SEED, 4))).hasSize(4).containsAll(codes(sheets));
    assertThat(codes(sheets))
        .doesNotContainAnyElementsOf(codes(Sheets.draw(week, SEED + 1, 3)))
        .doesNotContainAnyElementsOf(codes(Sheets.draw(List.of(week.getFirst(), later), SEED, 3)));
  }

  private static List<String> codes(Sheets sheets) {
    Matcher headings = Pattern.compile("<h1>Sheet \\d, code (\\w{4})").matcher(sheets.questions());
    return headings.results().map(heading -> heading.group(1)).toList();
  }

  @Test
  void seed_isOnlyInTheKey() {
    assertThat(sheets.key()).contains("Seed " + SEED);
    assertThat(sheets.questions()).doesNotContain(String.valueOf(SEED)).doesNotContain("seed");
  }
}
