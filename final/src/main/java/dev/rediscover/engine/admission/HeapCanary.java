package dev.rediscover.engine.admission;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Detects that the heap is fuller than the servers count, before an allocation fails.
///
/// The counters miss some memory: caches of libraries, and the space that a collector wastes around
/// large arrays. So once the heap is half full, this class holds a block of memory, the canary,
/// through a soft reference. The JVM clears soft references before it throws `OutOfMemoryError`,
/// which lets the running command finish. The next check finds the canary gone, measures the free
/// heap, and sets a limit that keeps twice the canary's size free.
///
/// Free space is normally measured with a **probe**, a trial allocation. A probe leaves garbage and
/// may clear the canary, so it is avoided if the free space is known to be contiguous.
///
/// Thread: any.
@NullMarked
final class HeapCanary {
  private static final int PIECE_BYTES = 64 << 10;
  private static final long PIECE_BYTES_MAX = 1 << 30;
  private static final long RECHECK_NANOS_MIN = 1_000_000_000;

  /// A measurement causes a full collection. Repeating it may take one part in this many of the
  /// time.
  private static final int RECHECK_FACTOR = 50;

  private final long heapBytes;
  private final boolean isContiguous;
  private final long bytes;
  private volatile @Nullable SoftReference<List<byte[]>> canary;
  private volatile long limitBytes = Long.MAX_VALUE;
  private volatile long recheckNanos = System.nanoTime();

  /// @param isContiguous whether one array can take all free bytes of the heap
  HeapCanary(long heapBytes, boolean isContiguous) {
    this.heapBytes = heapBytes;
    this.isContiguous = isContiguous;
    this.bytes = Math.min(Math.clamp(heapBytes / 16, 4L << 20, 64L << 20), heapBytes / 8);
  }

  /// Returns the size of the canary.
  long bytes() {
    return bytes;
  }

  /// Returns the highest counted usage that the heap is known to hold.
  long limitBytes() {
    return limitBytes;
  }

  /// Creates, inspects or drops the canary.
  ///
  /// @param countedBytes the usage that the servers count now
  void check(long countedBytes) {
    SoftReference<List<byte[]>> held = canary;
    boolean isSettled =
        held == null
            ? countedBytes > limitBytes || occupiedBytes() < heapBytes / 2
            : held.get() != null && (countedBytes > bytes || occupiedBytes() > heapBytes / 4);
    if (!isSettled) {
      update(held, countedBytes);
    }
  }

  private synchronized void update(@Nullable SoftReference<List<byte[]>> seen, long countedBytes) {
    if (!Objects.equals(seen, canary)) {
      return;
    }
    if (seen == null) {
      SoftReference<List<byte[]>> fresh = new SoftReference<>(new ArrayList<>());
      fill(fresh, bytes, PIECE_BYTES);
      canary = fresh;
    } else if (seen.get() == null) {
      measure(countedBytes);
    } else {
      canary = null;
    }
  }

  /// Measures the free heap again, unless the last measurement is recent.
  void recheck(long countedBytes) {
    if (System.nanoTime() - recheckNanos >= 0) {
      measure(countedBytes);
    }
  }

  private synchronized void measure(long countedBytes) {
    long start = System.nanoTime();
    canary = null;
    // The totals miss space that the collector wastes. The probe also finds the young generation,
    // where large arrays may not go. So the lower figure counts.
    System.gc();
    long unused = heapBytes - occupiedBytes();
    long free = isContiguous ? unused : Math.min(unused, probe(4 * bytes, PIECE_BYTES));
    long spare = free - 2 * bytes;
    // Half of what is spare, because new data may waste as much again.
    limitBytes = free >= 4 * bytes ? Long.MAX_VALUE : countedBytes + Math.min(spare, spare / 2);
    long end = System.nanoTime();
    recheckNanos = end + Math.max(RECHECK_NANOS_MIN, RECHECK_FACTOR * (end - start));
  }

  /// Returns whether the heap has room for this many bytes in a few large arrays.
  boolean hasRoom(long wanted) {
    if (occupiedBytes() + wanted < heapBytes / 2) {
      return true;
    }
    if (isContiguous) {
      // A large array that has to wait for a collection would clear the canary. This does not.
      if (!isUnused(wanted)) {
        System.gc();
      }
      if (isUnused(wanted)) {
        return true;
      }
    }
    // Rounded up, or an odd size would take a third piece.
    int pieceBytes = (int) Math.clamp(Math.ceilDiv(wanted, 2), PIECE_BYTES, PIECE_BYTES_MAX);
    if (probe(wanted, pieceBytes) >= wanted) {
      return true;
    }
    // The collector may have cleared the probe although the heap was only full of garbage.
    System.gc();
    return isUnused(wanted) && probe(wanted, pieceBytes) >= wanted;
  }

  /// Returns whether this many bytes are free even without a garbage collection.
  boolean isUnused(long wanted) {
    return occupiedBytes() + wanted < heapBytes;
  }

  private static long probe(long wanted, int pieceBytes) {
    SoftReference<List<byte[]>> pieces = new SoftReference<>(new ArrayList<>());
    long got = fill(pieces, wanted, pieceBytes);
    pieces.clear();
    return got;
  }

  /// Allocates softly reachable memory and returns how much of it fitted. Because the JVM can take
  /// it back at any time, no other thread runs out of memory meanwhile.
  private static long fill(SoftReference<List<byte[]>> pieces, long wanted, int pieceBytes) {
    long got = 0;
    while (got < wanted && addPiece(pieces, pieceBytes)) {
      got += pieceBytes;
    }
    return got;
  }

  private static boolean addPiece(SoftReference<List<byte[]>> pieces, int pieceBytes) {
    try {
      byte[] piece = new byte[pieceBytes];
      List<byte[]> list = pieces.get();
      return list != null && list.add(piece);
    } catch (OutOfMemoryError full) {
      return false;
    }
  }

  /// Includes garbage.
  private static long occupiedBytes() {
    Runtime jvm = Runtime.getRuntime();
    return jvm.totalMemory() - jvm.freeMemory();
  }
}
