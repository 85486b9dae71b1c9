package dev.rediscover.tools.blame;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BisectionTest {
  private static final List<Integer> METHODS = IntStream.range(0, 32).boxed().toList();

  @Test
  void oneMistake_takesAtMostTwoTrialsPerHalving() {
    for (int wrong : METHODS) {
      var trials = new AtomicInteger();
      var search =
          new Bisection<Integer>(set -> trials.incrementAndGet() > 0 && set.contains(wrong));
      assertThat(search.smallest(METHODS)).containsExactly(wrong);
      assertThat(trials).hasValueLessThanOrEqualTo(10);
    }
  }

  @Test
  void anyTwoMistakes_areFoundAmongMethodsThatCannotBeSeparated() {
    for (int first = 1; first < 31; first++) {
      for (int second = first; second < 31; second++) {
        Set<Integer> wrong = Set.copyOf(List.of(first, second));
        var search =
            new Bisection<Integer>(
                set -> set.containsAll(wrong) && set.contains(0) == set.contains(31));
        assertThat(search.smallest(METHODS)).containsExactlyInAnyOrderElementsOf(wrong);
      }
    }
  }
}
