package dev.rediscover.workshop.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Problem;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.tools.worker.Listed;
import java.util.List;
import org.junit.jupiter.api.Test;

class HintCheckTest {
  private static final String HINTS =
      """
      <details><summary>Hint 1: the idea</summary>
      Think.
      </details>

      <details><summary>Hint 2: the code</summary>

      ```java
      return 1;
      ```

      </details>
      """;

  private static List<String> problems(String id, String text, int hint) {
    var page = new ExercisePage(id, "page.md", LessonPage.parse(text));
    List<Listed> tests = List.of(new Listed("LogTest#merge", id, 1, 0, hint));
    return HintCheck.check(page, tests).stream().map(Problem::text).toList();
  }

  @Test
  void everyTestNamesAHintFromWeek3_andPitfallsAreFoldedFromWeek4() {
    String page = "## Where it goes wrong\n\n" + HINTS;
    assertThat(problems("2.1", page, 0)).isEmpty();
    assertThat(problems("3.0", HINTS, 0)).isEmpty();
    assertThat(problems("3.1", HINTS, 1)).isEmpty();
    assertThat(problems("3.1", page, 0)).containsExactly("LogTest#merge has no @SeeHint");
    assertThat(problems("4.1", page, 0))
        .containsExactly(
            "from week 4 on, pitfalls belong in folded hints", "LogTest#merge has no @SeeHint");
  }

  @Test
  void aNamedHint_hasItsNumber_andIsInHandouts() {
    assertThat(problems("3.1", HINTS, 2))
        .containsExactly("LogTest#merge names hint 2, which handouts omit for its code");
    assertThat(problems("3.1", HINTS.replace("Hint 2", "Hint 3"), 1))
        .containsExactly("expected the line `<details><summary>Hint 2: topic</summary>`");
  }
}
