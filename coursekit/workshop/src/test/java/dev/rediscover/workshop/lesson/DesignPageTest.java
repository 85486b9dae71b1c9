package dev.rediscover.workshop.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DesignPageTest {
  private static final String FACTS =
      "<details><summary>The interviewer's facts</summary>\n\n- Many users\n\n</details>\n\n";
  private static final String FIGURES =
      "![One](images/feed-1.svg) ![Two](images/feed-2.svg) ![Three](images/feed.svg)\n\n";
  private static final String PAGE =
      "# Design a feed\n\n"
          + phase("Requirements", 5, FACTS)
          + phase("Estimates", 5)
          + phase("API", 3)
          + phase("Data model", 4)
          + phase("High-level design", 8, FIGURES)
          + phase("Deep dives", 10)
          + phase("Failure modes", 5)
          + "## Lab\n\nTime: about 30 minutes\n\n`./course lab feed`\n\n"
          + "Test: `./course test feed` (4 tests)\n\n"
          + "<details><summary>Hint 1</summary></details>\n"
          + "<details><summary>Hint 2</summary></details>\n\n"
          + phase("Pushback", 5)
          + "## Rubric\n\n| Mid-level | Senior | Staff |\n";

  private static String phase(String heading, int minutes, String... blocks) {
    return ("## " + heading + "\n\nTime: " + minutes + " minutes\n\n")
        + "**Interviewer:** Why?\n\n<details><summary>Model answer</summary></details>\n\n"
        + String.join("", blocks)
        + "<details><summary>Check your answer</summary>\n\n- A\n- B\n- C\n\n</details>\n\n";
  }

  private static List<String> check(String page) {
    return DesignPage.check("feed.md", "feed", page, 4).stream().map(Problem::text).toList();
  }

  @Test
  void completePage_passes_unlessItIsTooLong() {
    assertThat(check(PAGE)).isEmpty();
    assertThat(check(PAGE + "word ".repeat(3200))).singleElement().asString().contains("words");
  }

  @ParameterizedTest
  @CsvSource({
    "## API, ## Interface, `## API` is missing",
    "Time: 10, Time: 11, add up to 46 minutes",
    "Model answer, Answer, each with a folded model answer",
    "about 30, about 50, from 20 to 40",
    "4 tests, 5 tests, (4 tests)",
    "Hint 2, Note, two folded hints",
    "images/feed, images/other, must show images/feed.svg",
    "feed-2, feed-3, must show images/feed-2.svg",
    "s facts, s notes, must be followed by",
    "- Many, Many, must be followed by",
    "'- C\n', '', three bullets",
    "- C, '- C\n- D', three bullets",
    "- C, - [C](c.md), without links",
    "Staff, Other, `Rubric` must be a table"
  })
  void fault_isReported(String from, String to, String message) {
    assertThat(check(PAGE.replace(from, to))).anyMatch(problem -> problem.contains(message));
  }
}
