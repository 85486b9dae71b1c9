package dev.rediscover.drills.window;

import static dev.rediscover.drills.model.Comparison.burstLength;
import static dev.rediscover.drills.model.Comparison.call;
import static dev.rediscover.drills.model.Comparison.pick;
import static dev.rediscover.drills.model.Comparison.pickText;

import dev.rediscover.drills.model.Comparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;

/// Compares a counter with a list of the hits in the window, using only the calls up to a level.
final class WindowModel implements Comparison.Model {
  /// The key is null for a hit that belongs to no key.
  private record Hit(String key, long second) {}

  private final Comparison calls;
  private final int level;
  private final List<Hit> hits = new ArrayList<>();
  private final int window;
  private final WindowCounter counter;
  private long now;

  private WindowModel(Comparison calls, int level, int window, long start) {
    this.calls = calls;
    this.level = level;
    this.window = window;
    now = start;
    calls.did("a window of " + window + " s, clock at " + start);
    counter = new WindowCounter(window, () -> now);
  }

  static void check(int level, String rule) {
    Comparison.check(rule, calls -> new WindowModel(calls, level, 5, 0));
    Comparison.check(rule, calls -> new WindowModel(calls, level, 1, 100));
    Comparison.check(rule, calls -> new WindowModel(calls, level, 60, Integer.MAX_VALUE - 100));
  }

  @Override
  public void step(RandomGenerator random) {
    String key = pickText(random, "a", "b", "");
    int length = burstLength(random);
    int kinds = List.of(8, 14, 18, 21).get(level - 1);
    switch (random.nextInt(kinds)) {
      case 0, 1 -> hit();
      case 2 -> calls.burst(length, "hit", _ -> hit());
      case 3, 4 -> advance(1);
      case 5 -> advance(pick(random, List.of(window / 2 + 1, window, window + 1, 2 * window)));
      case 6, 7 -> calls.expect("total", (long) hits.size(), counter::total);
      case 8, 9 -> hitFor(key);
      case 10 -> calls.burst(length, call("hitFor", key), _ -> hitFor(key));
      case 11 -> calls.burst(length, "hitFor \"k\" + i", i -> hitFor("k" + i));
      case 12 -> count(key);
      case 13 -> count(pickText(random, "a", "k0", "k199"));
      case 14, 15, 16 -> hitAt(key, lateSecond(random));
      case 17 -> {
        long second = lateSecond(random);
        calls.burst(length, call("hitAt", key, second), _ -> hitAt(key, second));
      }
      default -> {
        long keys = hits.stream().map(Hit::key).filter(Objects::nonNull).distinct().count();
        calls.expect("activeKeys", (int) keys, counter::activeKeys);
      }
    }
  }

  /// A second in the window or just outside it. The page does not mention negative ones.
  private long lateSecond(RandomGenerator random) {
    return Math.max(0, now - random.nextInt(-1, window + 2));
  }

  private void advance(int seconds) {
    now += seconds;
    calls.did("clock +" + seconds + " s, to " + now);
    hits.removeIf(hit -> now - hit.second() >= window);
  }

  private void hit() {
    calls.did("hit");
    counter.hit();
    hits.add(new Hit(null, now));
  }

  private void hitFor(String key) {
    calls.did(call("hitFor", key));
    counter.hitFor(key);
    hits.add(new Hit(key, now));
  }

  private void hitAt(String key, long second) {
    boolean isInWindow = second <= now && now - second < window;
    calls.expect(call("hitAt", key, second), isInWindow, () -> counter.hitAt(key, second));
    if (isInWindow) {
      hits.add(new Hit(key, second));
    }
  }

  private void count(String key) {
    long expected = hits.stream().filter(hit -> key.equals(hit.key())).count();
    calls.expect(call("count", key), expected, () -> counter.count(key));
  }
}
