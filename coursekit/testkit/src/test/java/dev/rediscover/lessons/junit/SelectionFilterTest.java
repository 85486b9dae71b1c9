package dev.rediscover.lessons.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.course.ExercisePages;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SelectionFilterTest {
  @Test
  void selection_appliesToEveryModuleOfTheLearner_butNotToTheServer() {
    Path root = Path.of("../..");

    assertThat(ExercisePages.modules(root)).isNotEmpty().allMatch(SelectionFilter::hasExercises);
    assertThat(SelectionFilter.hasExercises(root.resolve("final"))).isFalse();
  }
}
