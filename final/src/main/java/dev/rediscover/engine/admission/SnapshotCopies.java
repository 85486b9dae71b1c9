package dev.rediscover.engine.admission;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// Tracks the old values that a background snapshot keeps because their keys changed: the
/// counterpart of copy-on-write memory in Redis. Evicting such a key frees nothing, so near the
/// ceiling the snapshot has to advance instead.
///
/// Thread: engine.
@NullMarked
public final class SnapshotCopies {
  private LongSupplier counter = () -> 0;
  private BooleanSupplier relief = () -> false;
  private boolean isRunning;
  private long bytes;

  /// An estimate of what was copied since the last count, which takes time for each large value.
  private long uncountedBytes;

  SnapshotCopies() {}

  /// Registers the snapshot that has just begun.
  ///
  /// @param keptBytes counts the memory that it holds
  /// @param relieve writes a slice of it at once, or aborts it; false if it cannot free any more
  public void begin(LongSupplier keptBytes, BooleanSupplier relieve) {
    counter = keptBytes;
    relief = relieve;
    isRunning = true;
  }

  /// Forgets the snapshot.
  public void end() {
    counter = () -> 0;
    relief = () -> false;
    isRunning = false;
    count();
  }

  boolean isRunning() {
    return isRunning;
  }

  long bytes() {
    return bytes;
  }

  /// Notes a change that may cause a copy of this size, and counts again above a tolerance.
  ///
  /// @return whether it counted
  boolean note(long changedBytes, long toleranceBytes) {
    uncountedBytes += changedBytes;
    if (uncountedBytes <= toleranceBytes) {
      return false;
    }
    count();
    return true;
  }

  void count() {
    bytes = counter.getAsLong();
    uncountedBytes = 0;
  }

  /// Returns false if the snapshot cannot free any more.
  boolean relieve() {
    boolean more = relief.getAsBoolean();
    count();
    return more;
  }
}
