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
/// @param requestBytes how much of the clients' memory is its own request
@NullMarked
record MemoryDemand(long peakBytes, long keptBytes, long valueBytes, int keys, long requestBytes) {
  static final MemoryDemand NONE = of(0);

  static MemoryDemand of(long bytes) {
    return of(bytes, bytes);
  }

  static MemoryDemand of(long peakBytes, long keptBytes) {
    return new MemoryDemand(peakBytes, keptBytes, 0, 0, 0);
  }
}
