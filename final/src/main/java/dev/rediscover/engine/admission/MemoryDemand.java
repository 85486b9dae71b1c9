package dev.rediscover.engine.admission;

import org.jspecify.annotations.NullMarked;

/// The estimated memory that a command needs.
///
/// Thread: any.
///
/// @param peakBytes what it allocates while it runs, temporary copies included
/// @param keptBytes by how much the usage has grown once it has run and its request is freed
/// @param valueBytes the size of the largest string or element that it stores
/// @param keys how many keys it adds at most
/// @param sizeBytes the size of the write, which bounds its eviction, or [#UNBOUNDED]
@NullMarked
record MemoryDemand(long peakBytes, long keptBytes, long valueBytes, int keys, long sizeBytes) {
  /// The size of a write that must not be refused to spare keys, because it continues another.
  static final long UNBOUNDED = Long.MAX_VALUE / 16;

  static final MemoryDemand NONE = of(0);

  static MemoryDemand of(long bytes) {
    return new MemoryDemand(bytes, bytes, 0, 0, UNBOUNDED);
  }
}
