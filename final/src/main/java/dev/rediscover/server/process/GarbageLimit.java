package dev.rediscover.server.process;

import dev.rediscover.engine.admission.JvmMemoryLimits;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// Decides when a busy server runs a full garbage collection.
///
/// With the flags of `final/jvm-flags`, the serial collector grows the old generation without
/// collecting it, up to `-Xmx`. Loading data therefore causes no full collection, but garbage would
/// fill the whole heap. The server counts its own data, so it can tell the two apart. It collects
/// when the heap reaches two and a half times the most that was live since the last collection.
///
/// Thread: any.
@NullMarked
public final class GarbageLimit {
  private static final long GARBAGE_BYTES_MIN = 48L << 20;

  private final LongSupplier heapBytes;
  private final LongSupplier floorBytes;
  private final Runnable collector;

  /// What survived the last collection without being counted, such as the caches of libraries.
  private long uncountedBytes;

  /// The highest count since the last collection. Deleting keys does not grow the heap, so it is no
  /// reason to pause the clients.
  private long peakBytes;

  /// @param heapBytes what the heap holds, garbage included
  /// @param floorBytes a heap that holds no more than this is never collected
  GarbageLimit(LongSupplier heapBytes, LongSupplier floorBytes, Runnable collector) {
    this.heapBytes = heapBytes;
    this.floorBytes = floorBytes;
    this.collector = collector;
  }

  /// Returns the limit that all servers of this JVM share. An embedded server must not use it.
  public static GarbageLimit ofThisJvm() {
    return ThisJvm.LIMIT;
  }

  /// Collects if there is too much garbage. Call this several times a second.
  ///
  /// @param counted the bytes that the servers of this JVM have in use
  public synchronized void check(long counted) {
    long heap = heapBytes.getAsLong();

    // Both estimates are too high after a collection that another class or the JVM has started.
    uncountedBytes = Math.min(uncountedBytes, heap);
    peakBytes = Math.max(counted, Math.min(peakBytes, heap));

    long live = uncountedBytes + peakBytes;
    if (heap - live > Math.max(GARBAGE_BYTES_MIN, live + live / 2)
        && heap > floorBytes.getAsLong()) {
      collector.run();
      uncountedBytes = Math.max(0, heapBytes.getAsLong() - counted);
      peakBytes = counted;
    }
  }

  private static final class ThisJvm {
    static final GarbageLimit LIMIT =
        new GarbageLimit(
            () -> Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory(),
            () -> Floor.BYTES,
            System::gc);
  }

  /// A class of its own, so that start-up does not read the JVM's options.
  private static final class Floor {
    /// The heap never shrinks below `-Xms`. Other collectors schedule their own work.
    static final long BYTES =
        JvmMemoryLimits.isSerialGc()
            ? JvmMemoryLimits.sizeOption("InitialHeapSize")
            : Long.MAX_VALUE;
  }
}
