package dev.rediscover.drills.cost;

import static dev.rediscover.lessons.Check.rule;

import java.util.Locale;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// A limit on how much more an operation may cost at n = 16,384 than at n = 16. The solution is
/// compared with itself, so its constant factors do not matter. Use it in an [Instrumented] test.
public enum Growth {
  /// Amortized O(1). The margin covers resizing and hash collisions, but not a tree or a heap.
  CONSTANT(1.5, 4),

  /// Amortized O(log n), which grows by a factor of 3.5 between the two sizes.
  LOGARITHMIC(8, 100);

  /// The number of calls in [#checkRounds].
  public static final int ROUNDS = 50;

  private static final int SMALL = 16;
  private static final int LARGE = 16_384;

  private final double factor;
  private final int margin;

  Growth(double factor, int margin) {
    this.factor = factor;
    this.margin = margin;
  }

  /// Checks the average cost of n calls.
  ///
  /// @param prepare builds a structure of size n, which is not counted, and returns the call. That
  ///     receives each number from 0 to n - 1 once, in a scattered order.
  public void check(String rule, String did, IntFunction<IntConsumer> prepare) {
    judge(rule, did, "call", (n, limit) -> perCall(prepare.apply(n), n, limit));
  }

  /// Checks the cost per element of one call that processes n elements.
  public void checkPerElement(String rule, String did, IntFunction<Runnable> prepare) {
    judge(rule, did, "element", (n, _) -> Math.ceilDiv(Operations.of(prepare.apply(n)), n));
  }

  /// Checks [#ROUNDS] calls, for a structure that would not keep its size through n of them. So
  /// few calls cannot amortize a resize, so the four most expensive ones are ignored.
  public void checkRounds(String rule, String did, IntFunction<Runnable> prepare) {
    judge(
        rule,
        did,
        "round",
        (n, _) -> {
          Runnable round = prepare.apply(n);
          long[] costs =
              IntStream.range(0, ROUNDS).mapToLong(_ -> Operations.of(round)).sorted().toArray();
          return costs[ROUNDS - 5];
        });
  }

  private interface Measurement {
    long at(int n, long limit);
  }

  private void judge(String rule, String did, String unit, Measurement cost) {
    var check = rule(rule).did(did);
    long small = cost.at(SMALL, Integer.MAX_VALUE);
    long limit = (long) (factor * small) + margin;
    check
        .did(String.format(Locale.ROOT, "n = %d takes %d operations per %s", SMALL, small, unit))
        .did(String.format(Locale.ROOT, "repeat with n = %,d", LARGE))
        .expectThat("at most " + limit, Long.class, each -> each <= limit)
        .measured(cost.at(LARGE, limit), "operations per " + unit + ", including those in the JDK");
  }

  /// Stops as soon as the average must exceed the limit, so that a slow solution fails quickly.
  private static long perCall(IntConsumer call, int n, long limit) {
    long total = 0;
    int calls = 0;
    while (calls < n && total <= limit * n) {
      // An odd stride visits every number below a power of two.
      int number = calls * 7_919 % n;
      total += Operations.of(() -> call.accept(number));
      calls++;
    }
    return Math.ceilDiv(total, calls);
  }
}
