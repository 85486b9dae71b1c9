package dev.rediscover.quiz;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswerTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          12 3         | ' 12,3. '         | true
          12 3         | 12 and 3          | true
          12 3         | 12-3              | true
          12 3         | 12 - 3            | true
          12 3         | １２；３          | true
          12 3         | 1, 23             | false
          12 3         | 123               | false
          12 3         | 3 12              | false
          12 3         | 12 3 3            | false
          23 -1        | 23,−1             | true
          23 -1        | 23 1              | false
          23 1         | 23 -1             | false
          A C          | a, then c         | true
          A C          | c a               | false
          ASK TRYAGAIN | -ask / Try again  | true
          ASK TRYAGAIN | TRYAGAIN ASK      | false
          """)
  void list_ignoresOnlyCaseSpacingAndSeparators(String answer, String typed, boolean matches) {
    assertThat(new Answer(answer, false).matches(typed)).isEqualTo(matches);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"dab | true", "{B, D} and a | true", "A B | false", "A B C D | false", "'' | false"})
  void set_alsoIgnoresOrder(String typed, boolean matches) {
    assertThat(new Answer("A B D", true).matches(typed)).isEqualTo(matches);
  }
}
