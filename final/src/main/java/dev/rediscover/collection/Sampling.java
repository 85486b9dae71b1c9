package dev.rediscover.collection;

import dev.rediscover.store.Dict;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;

/// Picks some of many at random, none of them twice: HRANDFIELD, SRANDMEMBER, ZRANDMEMBER.
///
/// Thread: engine.
final class Sampling {
  /// Up to this part of all, picking at random seldom meets one that was picked before.
  private static final int ONE_IN = 3;

  private long left;
  private long wanted;
  private final RandomGenerator random;

  /// For those that can be walked through only.
  ///
  /// @param all how many there are
  /// @param wanted how many of them to pick, at most all
  Sampling(long all, long wanted, RandomGenerator random) {
    this.left = all;
    this.wanted = wanted;
    this.random = random;
  }

  /// Whether the next one, as they are walked through, is picked (Knuth, The Art of Computer
  /// Programming, volume 2, 3.4.2, algorithm S).
  boolean takesNext() {
    boolean takes = random.nextLong(left) < wanted;
    left--;
    if (takes) {
      wanted--;
    }
    return takes;
  }

  /// Returns a source of random positions in a listpack, which walks over each entry at most once.
  ///
  /// @param stride 1 for any entry, 2 for the first entry of a pair
  static IntSupplier positions(Listpack pack, int stride, RandomGenerator random) {
    int[] positions = new int[pack.count() / stride];
    positions[0] = pack.first();
    int[] known = {1};
    return () -> {
      int index = random.nextInt(positions.length);
      for (; known[0] <= index; known[0]++) {
        int next = pack.next(positions[known[0] - 1]);
        positions[known[0]] = stride == 1 ? next : pack.next(next);
      }
      return positions[index];
    };
  }

  /// Shows `count` records of a table.
  static void of(Dict table, long count, RandomGenerator random, IntConsumer visitor) {
    if (isFew(count, table.size())) {
      distinct(count, () -> table.random(random), visitor);
      return;
    }
    Sampling sampling = new Sampling(table.size(), count, random);
    table.forEach(handle -> {
      if (sampling.takesNext()) {
        visitor.accept(handle);
      }
    });
  }

  /// Whether repeated draws cost less than a walk over all.
  static boolean isFew(long count, long all) {
    return count * ONE_IN <= all;
  }

  /// Shows the first `count` different results of a draw.
  static void distinct(long count, IntSupplier draw, IntConsumer visitor) {
    Set<Integer> seen = new HashSet<>();
    while (seen.size() < count) {
      int handle = draw.getAsInt();
      if (seen.add(handle)) {
        visitor.accept(handle);
      }
    }
  }
}
