package dev.rediscover.quiz;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.format.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(300)
class GeneratorTest {
  private static final int SEEDS = 1000;

  static Stream<Named<Generator>> generators() {
    return IntStream.rangeClosed(1, 8)
        .mapToObj(Generator::ofWeek)
        .flatMap(List::stream)
        .map(generator -> Named.of(generator.lesson(), generator));
  }

  @Test
  void everyWeek_hasTwoGeneratorsOnItsCoreLessons() throws IOException {
    Path root = Repository.root();
    for (int week = 1; week <= 8; week++) {
      assertThat(Generator.ofWeek(week)).hasSize(2);
      for (Generator generator : Generator.ofWeek(week)) {
        assertThat(generator.lesson()).startsWith(week + ".");
        assertThat(Files.readString(root.resolve(generator.page(root))))
            .containsPattern("Time: .* \\(core\\)");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("generators")
  void questionsVary_noAnswerPrevails_andTheMisconceptionFails(Generator generator)
      throws IOException {
    var questions = new ArrayList<Question>();
    for (int seed = 0; seed < SEEDS; seed++) {
      questions.add(generator.question(seed, 1));
    }

    assertThat(questions.stream().map(Question::text).distinct().count())
        .as("different questions")
        .isGreaterThanOrEqualTo(200);
    assertThat(questions.stream().collect(groupingBy(Question::answer, counting())).values())
        .as("questions with the same answer")
        .allMatch(count -> count <= SEEDS / 3);
    assertThat(questions.stream().filter(q -> !q.answer().matches(q.mistaken().text())).count())
        .as("wrong answers if %s", generator.misconception())
        .isGreaterThanOrEqualTo(SEEDS / 2);
    assertThat(questions.stream().map(Question::mistaken).distinct().count())
        .as("the misconception's answer depends on the case")
        .isGreaterThan(10);
    assertThat(questions).noneMatch(question -> question.answer().matches(""));
  }

  @ParameterizedTest
  @MethodSource("generators")
  void seedAndSheet_determineTheQuestion(Generator generator) throws IOException {
    assertThat(generator.question(5, 1))
        .isEqualTo(generator.question(5, 1))
        .isNotEqualTo(generator.question(5, 2))
        .isNotEqualTo(generator.question(6, 1));
  }
}
