package dev.rediscover.drills.model;

import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Show;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// One run of random steps on a solution and a model. The report of a failure ends with the first
/// call whose results differ, and leaves out the steps that the failure does not need.
public final class Comparison {
  private static final int RUNS = 60;
  private static final int STEPS = 60;

  /// A report would put a string in quotes.
  private static final Object NORMAL_RETURN =
      new Object() {
        @Override
        public String toString() {
          return "a normal return";
        }
      };

  /// A new solution together with its model.
  public interface Model {
    /// Makes a call, or a burst of calls, that the page allows in the current state.
    void step(RandomGenerator random);
  }

  private final Check check;
  private boolean isInBurst;

  private Comparison(String rule) {
    check = Check.rule(rule);
  }

  /// Checks the same runs every time.
  public static void check(String rule, Function<Comparison, Model> create) {
    for (int seed = 0; seed < RUNS; seed++) {
      List<Long> steps = new SplittableRandom(seed).longs(STEPS).boxed().toList();
      try {
        run(rule, create, steps);
      } catch (AssertionError | RuntimeException failure) {
        run(rule, create, shrink(rule, create, steps));
        // The solution is not deterministic, so the shorter run has passed.
        throw failure;
      }
    }
  }

  /// Each step has its own seed, so removing one leaves the others' choices as they were.
  private static void run(String rule, Function<Comparison, Model> create, List<Long> steps) {
    Model model = create.apply(new Comparison(rule));
    steps.forEach(seed -> model.step(new SplittableRandom(seed)));
  }

  /// Removes single steps and adjacent pairs, such as a begin and its commit, while the run fails.
  private static List<Long> shrink(
      String rule, Function<Comparison, Model> create, List<Long> failing) {
    List<Long> steps = failing;
    for (int length : new int[] {1, 1, 2, 1}) {
      for (int end = steps.size(); end >= length; end = Math.min(end - 1, steps.size())) {
        var fewer = new ArrayList<>(steps);
        fewer.subList(end - length, end).clear();
        try {
          run(rule, create, fewer);
        } catch (AssertionError | RuntimeException stillFails) {
          steps = fewer;
        }
      }
    }
    return steps;
  }

  /// One of the choices.
  public static <T> T pick(RandomGenerator random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /// A copy of one of the strings, so that `==` cannot stand in for `equals`.
  public static String pickText(RandomGenerator random, String... choices) {
    return new String(pick(random, List.of(choices)).toCharArray());
  }

  /// The length of a burst, which is beyond the range of a byte and of the cache of boxed numbers.
  public static int burstLength(RandomGenerator random) {
    return 100 * random.nextInt(2, 5);
  }

  /// A call as the report shows it, such as `set "a" "1"`.
  public static String call(String method, Object... arguments) {
    return Arrays.stream(arguments)
        .map(argument -> " " + Show.show(argument))
        .collect(Collectors.joining("", method, ""));
  }

  /// Reports a call that has no result, before it is made.
  public void did(String call) {
    if (!isInBurst) {
      check.did(call);
    }
  }

  /// Makes a call on the solution, and compares its result with the model's.
  public void expect(String call, Object expected, Supplier<?> solution) {
    did(call);
    Object actual = solution.get();
    if (isInBurst && !Objects.equals(expected, actual)) {
      check.did("in that loop: " + call);
    }
    check.expect(expected).got(actual);
  }

  /// Makes a call on the solution that must throw.
  public void expectThrown(String call, Class<? extends Throwable> type, Runnable solution) {
    check
        .did(call)
        .expectThrown(type)
        .by(() -> {
          solution.run();
          return NORMAL_RETURN;
        });
  }

  /// Repeats calls, which take one line of the report.
  public void burst(int length, String calls, IntConsumer each) {
    check.did("for i from 0 to " + (length - 1) + ": " + calls);
    isInBurst = true;
    for (int i = 0; i < length; i++) {
      each.accept(i);
    }
    isInBurst = false;
  }
}
