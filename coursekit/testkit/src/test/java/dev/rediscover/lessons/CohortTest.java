package dev.rediscover.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.util.RestoreSystemProperties;

@RestoreSystemProperties
class CohortTest {
  /// What a process of a cohort draws.
  private static <T> T in(String cohort, String hidden, Supplier<T> drawn) {
    System.setProperty(Cohort.PROPERTY, cohort);
    System.setProperty(Cohort.HIDDEN, hidden);
    return drawn.get();
  }

  @Test
  void withoutACohort_everythingIsAsPrinted() {
    for (String nobody : new String[] {"", "  "}) {
      assertThat(in(nobody, "x", () -> Cohort.pick("1.31", 5))).isZero();
      assertThat(in(nobody, "x", () -> Cohort.seed("1.2/hash", 3))).isEqualTo(3);
      assertThat(in(nobody, "x", () -> Cohort.vary("1.5/limit", 100, 10, 20))).isEqualTo(100);
    }
  }

  @Test
  void pick_withACohort_isAnyVariantButThePrintedOne() {
    assertThat(IntStream.range(0, 100).map(i -> Cohort.pick("cohort " + i, "1.31", 4)).distinct())
        .containsExactlyInAnyOrder(1, 2, 3);
    assertThat(Cohort.pick("autumn", "1.31", 1)).isZero();
  }

  @Test
  void number_dependsOnBothWords() {
    // Fixed for ever: a cohort's exercises must not change in the middle of a term.
    assertThat(Cohort.number("autumn", "1.7")).isEqualTo(Cohort.number(" autumn\n", "1.7"));
    assertThat(Cohort.number("autumn", "1.7")).isNotEqualTo(Cohort.number("autumn", "1.8"));
    assertThat(Cohort.number("autumn", "1.7")).isNotEqualTo(Cohort.number("spring", "1.7"));
  }

  @Test
  void grader_asksTheSame_withOtherNumbers() {
    assertThat(in("autumn", "secret", () -> Cohort.pick("1.31", 1_000)))
        .isEqualTo(in("autumn", "", () -> Cohort.pick("1.31", 1_000)));
    assertThat(in("autumn", "secret", () -> Cohort.seed("1.2/hash", 3)))
        .isNotEqualTo(in("autumn", "", () -> Cohort.seed("1.2/hash", 3)));
  }

  @Test
  void vary_staysWithinItsBounds() {
    assertThat(
            IntStream.range(0, 100)
                .map(i -> in("cohort " + i, "", () -> Cohort.vary("1.5/limit", 100, 7, 9)))
                .distinct())
        .containsExactlyInAnyOrder(7, 8, 9);
  }
}
