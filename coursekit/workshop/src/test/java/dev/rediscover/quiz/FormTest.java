package dev.rediscover.quiz;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          2.1 | " 12,3. "                       | 12, 3
          2.1 | 12 and 3                        | 12, 3
          2.1 | 12-3                            | 12, 3
          2.1 | 12 - 03                         | 12, 3
          2.1 | １２；３                        | 12, 3
          2.1 | 1, 23                           | 1, 23
          2.1 | 23,−1                           | 23, -1
          2.1 | 33s, 50s                        | 33, 50
          2.1 | 1. 33 seconds 2. 50 seconds     | 33, 50
          2.1 | 1st 33, 2nd 50                  | 33, 50
          2.1 | TTL1=33 TTL2=50                 | 33, 50
          2.1 | (integer) 33 (integer) 50       | 33, 50
          2.1 | 123                             | again
          2.1 | 12 3 3                          | again
          2.1 | 1. 33                           | again
          2.1 | 2: 50, 1: 33                    | again
          2.1 | 33 or 34                        | again
          3.1 | kill -9: 45, power loss: 23     | 45, 23
          3.1 | power loss 23, kill -9 45       | 45, 23
          3.1 | 45 (kill -9), 23 (power)        | 45, 23
          3.2 | 96 bytes, 52 bytes, 180 bytes   | 96, 52, 180
          3.2 | 99: 96, 60: 52, 190: 180        | 96, 52, 180
          3.2 | 60: 52, 99: 96, 190: 180        | again
          3.1 | durable: 23, written: 45        | 45, 23
          1.2 | new array: A, B                 | A, B
          1.2 | old array: A, B                 | again
          4.8 | +FULLRESYNC: A, B               | again
          5.5 | response 7, version 25          | 7, 25
          5.5 | version 25, response 7          | 7, 25
          5.5 | the 7th, v25                    | 7, 25
          7.3 | case 1: 0, case 2: 6, 3) 1 4) 7 | 0, 6, 1, 7
          8.5 | a: 1 b: 34 a: 2 b: 1            | 1, 34, 2, 1
          4.8 | replicas D, E, F                | D, E, F
          4.8 | dab                             | A, B, D
          4.8 | {B, D} and a                    | A, B, D
          4.8 | None.                           | none
          4.8 | D-F                             | again
          4.8 | D to F                          | again
          4.8 | all except B                    | again
          4.8 | A, G                            | again
          4.8 | 1, 2                            | again
          4.8 | ?                               | again
          7.1 | nodes A and C win               | A, C
          7.1 | A wins, B loses                 | again
          2.4 | c, then a, then c               | C, A, C
          2.4 | 1. key C 2. key A               | C, A
          2.4 | C -> A                          | C, A
          6.2 | 1. SERVED 2. TRYAGAIN           | again
          6.2 | ask ask ask ask ask not served  | again
          """)
  void typedAnswer_isReadOrAskedAgain(String lesson, String typed, String read) {
    assertThat(form(lesson).read(typed, List.of(99L, 60L, 190L)).orElse("again")).isEqualTo(read);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1. SERVED 2. TRYAGAIN 3. ASK 4. MOVED 5. SERVED 6. TRYAGAIN
          1.served 2.tryagain 3.ask 4.moved 5.served 6.tryagain
          served / Try again / -ASK b / -MOVED 15891 a:7000 / served after ASKING / try-again
          """)
  void words_mayHaveLabelsAndArguments(String typed) {
    assertThat(form("6.2").read(typed, List.of()))
        .contains("SERVED, TRYAGAIN, ASK, MOVED, SERVED, TRYAGAIN");
  }

  private static Form form(String lesson) {
    return Generator.ofWeek(lesson.charAt(0) - '0').stream()
        .filter(generator -> generator.lesson().equals(lesson))
        .findAny()
        .orElseThrow()
        .form();
  }
}
