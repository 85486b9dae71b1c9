package dev.rediscover.drills.window;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Counts the hits in a sliding window. The drill's page specifies each level.
///
/// Thread: one.
@NullMarked
public final class WindowCounter {
  // solution window-counter begin
  private final int windowSeconds;
  private final LongSupplier clock;
  private final NavigableMap<Long, Counts> bySecond = new TreeMap<>();

  /// The sum of all buckets in `bySecond`.
  private final Counts inWindow = new Counts();

  // solution window-counter end

  /// Creates a counter without hits.
  ///
  /// @param windowSeconds the length of the window, from 1 to 3,600
  /// @param clock the time in seconds; monotonic and not negative
  public WindowCounter(int windowSeconds, LongSupplier clock) {
    // exercise window-counter begin: create a counter without hits
    this.windowSeconds = windowSeconds;
    this.clock = clock;
    // exercise window-counter end
  }

  /// Records a hit at the current second.
  public void hit() {
    // exercise window-counter begin: record a hit
    add(null, advance());
    // exercise window-counter end
  }

  /// Returns the number of hits that are less than `windowSeconds` old.
  public long total() {
    // exercise window-counter begin: count the hits in the window
    advance();
    return inWindow.total;
    // exercise window-counter end
  }

  // The methods below belong to later levels. Do not read on until level 1 passes.

  /// Level 2.
  public void hitFor(String key) {
    // exercise window-counter begin: see level 2
    add(key, advance());
    // exercise window-counter end
  }

  /// Level 2.
  public long count(String key) {
    // exercise window-counter begin: see level 2
    advance();
    return inWindow.byKey.getOrDefault(key, 0L);
    // exercise window-counter end
  }

  /// Level 3.
  public boolean hitAt(String key, long second) {
    // exercise window-counter begin: see level 3
    long now = advance();
    if (second > now || second <= now - windowSeconds) {
      return false;
    }
    add(key, second);
    return true;
    // exercise window-counter end
  }

  /// Level 4.
  public int activeKeys() {
    // exercise window-counter begin: see level 4
    advance();
    return inWindow.byKey.size();
    // exercise window-counter end
  }

  // solution window-counter begin
  private void add(@Nullable String key, long second) {
    bySecond.computeIfAbsent(second, _ -> new Counts()).increment(key);
    inWindow.increment(key);
  }

  /// Drops the buckets that have left the window, and returns the current second.
  private long advance() {
    long now = clock.getAsLong();
    while (!bySecond.isEmpty() && bySecond.firstKey() <= now - windowSeconds) {
      inWindow.subtract(bySecond.pollFirstEntry().getValue());
    }
    return now;
  }

  private static final class Counts {
    final Map<String, Long> byKey = new HashMap<>();
    long total;

    void increment(@Nullable String key) {
      total++;
      if (key != null) {
        byKey.merge(key, 1L, Long::sum);
      }
    }

    void subtract(Counts expired) {
      total -= expired.total;
      expired.byKey.forEach((key, hits) -> {
        byKey.merge(key, -hits, Long::sum);
        byKey.remove(key, 0L);
      });
    }
  }

  // solution window-counter end
}
