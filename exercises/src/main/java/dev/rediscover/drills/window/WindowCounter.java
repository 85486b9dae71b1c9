package dev.rediscover.drills.window;

import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// Counts the hits in a sliding window. The drill's page specifies each level.
///
/// Thread: one.
@NullMarked
public final class WindowCounter {
  /// Creates a counter without hits.
  ///
  /// @param windowSeconds the length of the window, from 1 to 3,600
  /// @param clock the time in seconds; monotonic and not negative
  public WindowCounter(int windowSeconds, LongSupplier clock) {
    throw new UnsupportedOperationException(
        "exercise window-counter: create a counter without hits");
  }

  /// Records a hit at the current second.
  public void hit() {
    throw new UnsupportedOperationException("exercise window-counter: record a hit");
  }

  /// Returns the number of hits that are less than `windowSeconds` old.
  public long total() {
    throw new UnsupportedOperationException(
        "exercise window-counter: count the hits in the window");
  }

  // The methods below belong to later levels. Do not read on until level 1 passes.

  /// Level 2.
  public void hitFor(String key) {
    throw new UnsupportedOperationException("exercise window-counter: see level 2");
  }

  /// Level 2.
  public long count(String key) {
    throw new UnsupportedOperationException("exercise window-counter: see level 2");
  }

  /// Level 3.
  public boolean hitAt(String key, long second) {
    throw new UnsupportedOperationException("exercise window-counter: see level 3");
  }

  /// Level 4.
  public int activeKeys() {
    throw new UnsupportedOperationException("exercise window-counter: see level 4");
  }
}
