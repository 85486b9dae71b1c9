package dev.rediscover.quiz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class GeneratorTest {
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
  void seedAndSheet_determineTheQuestion(Generator generator) throws IOException {
    assertThat(generator.question(5, 1))
        .isEqualTo(generator.question(5, 1))
        .isNotEqualTo(generator.question(5, 2))
        .isNotEqualTo(generator.question(6, 1));
  }
}
