package dev.rediscover.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Which of [#PEAK] numbered keys or elements remain after a drain.
enum Survivors {
  NEWEST,
  OLDEST,
  SCATTERED;

  static final int PEAK = 60_000;
  static final int COUNT = 60;

  private static final int PICKS_EACH = 200;

  boolean has(int number) {
    return switch (this) {
      case NEWEST -> number >= PEAK - COUNT;
      case OLDEST -> number < COUNT;
      case SCATTERED -> number % (PEAK / COUNT) == 500;
    };
  }

  IntStream kept() {
    return IntStream.range(0, PEAK).filter(this::has);
  }

  IntStream removed() {
    return IntStream.range(0, PEAK).filter(number -> !has(number));
  }

  /// Runs a command in which each `#` is replaced by each of the numbers in turn.
  static void runEach(LoggedEngine node, String command, IntStream numbers) {
    numbers.forEach(number -> {
      String reply = node.ask(command.replace("#", String.valueOf(number)).split(" "));
      assertThat(reply).doesNotStartWith("-");
    });
  }

  /// Asserts that all survivors are picked about equally often.
  ///
  /// @return the random numbers that a pick has drawn on average
  static double assertFair(Function<RandomGenerator, String> pick) {
    var source = new SplittableRandom(1);
    long[] draws = {0};
    RandomGenerator counting =
        () -> {
          draws[0]++;
          return source.nextLong();
        };
    Map<String, Integer> picks = new HashMap<>();
    for (int i = 0; i < COUNT * PICKS_EACH; i++) {
      picks.merge(pick.apply(counting), 1, Integer::sum);
    }
    List<Integer> counts = new ArrayList<>(picks.values());
    // Five standard deviations.
    assertThat(counts).hasSize(COUNT).allMatch(count -> Math.abs(count - PICKS_EACH) < 70);
    return (double) draws[0] / (COUNT * PICKS_EACH);
  }
}
