package dev.rediscover.engine.admission;

import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// Predicts from the first keys of an eviction how much its DELs will take in the logs that cannot
/// be emptied during a command. The DEL of a small key takes more memory than its eviction frees.
///
/// Thread: engine.
@NullMarked
final class EvictionForecast {
  private final LongSupplier usedBytes;
  private final LongSupplier unsentBytes;
  private final long usedBefore;
  private final long unsentBefore;

  /// @param unsentBytes what those logs hold; negative while the backlog has room for more
  EvictionForecast(LongSupplier usedBytes, LongSupplier unsentBytes) {
    this.usedBytes = usedBytes;
    this.unsentBytes = unsentBytes;
    usedBefore = usedBytes.getAsLong();
    unsentBefore = unsentBytes.getAsLong();
  }

  /// Returns by how much the logs will grow while eviction frees this much more.
  long loggedBytes(long bytes) {
    long unsent = unsentBytes.getAsLong();
    long freed = usedBefore - usedBytes.getAsLong();
    double ratio = freed <= 0 ? 0 : (double) (unsent - unsentBefore) / freed;
    return Math.max(0, (long) (ratio * bytes) + Math.min(0, unsent));
  }
}
