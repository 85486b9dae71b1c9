package dev.rediscover.engine.admission;

import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// How much one write may evict. A write that needs more is refused before it evicts anything.
///
/// Thread: engine.
@NullMarked
final class EvictionLimit {
  static final EvictionLimit UNLIMITED = new EvictionLimit(() -> 0, Long.MAX_VALUE);
  static final EvictionLimit FORBIDDEN = new EvictionLimit(() -> 0, 0);

  private final LongSupplier usedBytes;
  private final long usedBefore;
  private final long bytes;

  EvictionLimit(LongSupplier usedBytes, long bytes) {
    this.usedBytes = usedBytes;
    this.bytes = bytes;
    usedBefore = usedBytes.getAsLong();
  }

  /// Returns how much more may be evicted. A sixth is held back until eviction has begun, because
  /// it frees somewhat less than expected, and a refusal would then come too late.
  long remainingBytes() {
    long evicted = usedBefore - usedBytes.getAsLong();
    return evicted > 0 ? bytes - evicted : bytes / 6 * 5;
  }
}
