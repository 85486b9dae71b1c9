package dev.rediscover.bytes;

import org.jspecify.annotations.NullMarked;

/// Detaches a long-lived [Slice] from its array.
@NullMarked
public final class ReusedSlices {
  private static final byte[] NO_BYTES = new byte[0];

  private ReusedSlices() {}

  /// Empties a slice, so that it does not keep a deleted value on the heap.
  public static void clear(Slice slice) {
    slice.set(NO_BYTES, 0, 0);
  }
}
