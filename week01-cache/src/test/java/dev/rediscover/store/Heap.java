package dev.rediscover.store;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;

/// Measures the live objects on this JVM's heap.
final class Heap {
  private Heap() {}

  /// Collects garbage, and returns the bytes that remain.
  static long inUse() {
    long least = Long.MAX_VALUE;
    // The serial collector leaves dead objects in place, except in every fourth full collection.
    for (int i = 0; i < 4; i++) {
      System.gc();
      least = Math.min(least, afterCollection());
    }
    return least;
  }

  /// The current usage would include the allocation buffers that other threads have taken since.
  private static long afterCollection() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(pool -> pool.getCollectionUsage().getUsed())
        .sum();
  }
}
