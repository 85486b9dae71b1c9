package dev.rediscover.engine.admission;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The amount of memory that all servers in one JVM may use together, whatever `maxmemory` says.
/// Each server reports its usage here, so Raft shards share one ceiling.
///
/// Thread: any.
@NullMarked
public final class MemoryCeiling {

  private final long capacityBytes;
  private final long reserveBytes;
  private final @Nullable HeapCanary canary;
  private final AtomicLong usedBytes = new AtomicLong();
  private final AtomicInteger servers = new AtomicInteger();

  private MemoryCeiling(long capacityBytes, long reserveBytes, @Nullable HeapCanary canary) {
    this.capacityBytes = capacityBytes;
    this.reserveBytes = reserveBytes;
    this.canary = canary;
  }

  /// Returns the ceiling that follows from this JVM's heap and container limit.
  public static MemoryCeiling ofThisJvm() {
    return ThisJvm.CEILING;
  }

  /// Returns the ceiling of the servers that are embedded in this JVM. It has the same size, but
  /// never probes or collects the application's heap.
  public static MemoryCeiling ofHostJvm() {
    return ThisJvm.EMBEDDED_CEILING;
  }

  /// Returns a ceiling of a given size that does not look at the real heap.
  public static MemoryCeiling fixed(long ceilingBytes, long reserveBytes) {
    return new MemoryCeiling(ceilingBytes + reserveBytes, reserveBytes, null);
  }

  /// Returns the ceiling. It is lower than usual while the heap is fuller than the servers count.
  public long bytes() {
    long nominal = capacityBytes - reserveBytes;
    return canary == null ? nominal : Math.clamp(canary.limitBytes(), 0, nominal);
  }

  /// Returns the size of a share of the reserve.
  public long share(Share share) {
    return share.of(reserveBytes);
  }

  /// Returns the memory that is kept free above the ceiling.
  public long reserveBytes() {
    return reserveBytes;
  }

  /// Returns what all servers have last reported, including memory promised to running writes.
  public long usedBytes() {
    return usedBytes.get();
  }

  /// Returns how much may wait in memory for the disk before writers have to wait too. Near the
  /// ceiling that is a small part of the reserve.
  public long diskQueueBytesMax() {
    return Math.max(share(Share.DISK_QUEUE), (bytes() - usedBytes()) / 4);
  }

  /// Returns how far some writes may exceed the ceiling.
  long overdraftBytes() {
    return canary != null && isLowered() ? canary.bytes() / 2 : share(Share.OVERDRAFT);
  }

  /// Returns how much of the reserve one server may have in use when it adds temporary copies.
  /// They never take the fixed part, and none at all while the heap is fuller than counted.
  long temporaryBytesMax() {
    return isLowered() ? 0 : perServer(share(Share.TEMPORARY));
  }

  /// Returns how much of the reserve the DELs of one server's evicted keys may take in its logs.
  long evictionLogBytesMax() {
    return Math.max(perServer(share(Share.EVICTION_LOG)), temporaryBytesMax());
  }

  /// Returns how much eviction one server may leave for later.
  long debtBytesMax() {
    return perServer(overdraftBytes() / 2);
  }

  private long perServer(long bytes) {
    return bytes / Math.max(1, servers.get());
  }

  /// Changes the number of servers that share the reserve.
  void addServers(int count) {
    servers.addAndGet(count);
  }

  private boolean isLowered() {
    return bytes() < capacityBytes - reserveBytes;
  }

  /// Changes the usage and returns the new total.
  long add(long bytes) {
    return usedBytes.addAndGet(bytes);
  }

  /// Lowers the ceiling if the heap has run full since the last call.
  ///
  /// @param borrowedBytes what the caller has on the heap besides its reported usage
  void checkHeap(long borrowedBytes) {
    if (canary != null) {
      canary.check(usedBytes() + borrowedBytes);
    }
  }

  /// Raises a lowered ceiling if the heap has room again.
  void recheckHeap(long borrowedBytes) {
    if (canary != null && isLowered()) {
      canary.recheck(usedBytes() + borrowedBytes);
    }
  }

  /// Returns whether the heap can hold this much more right now, using the reserve if necessary.
  boolean heapHasRoom(long bytes) {
    return bytes <= capacityBytes && (canary == null || canary.hasRoom(bytes));
  }

  /// Returns whether this much of the heap is free even without a garbage collection.
  boolean isHeapUnused(long bytes) {
    return canary != null && canary.isUnused(bytes);
  }

  private static final class ThisJvm {
    static final MemoryCeiling CEILING = measure(true);
    static final MemoryCeiling EMBEDDED_CEILING = measure(false);

    private static MemoryCeiling measure(boolean hasCanary) {
      JvmMemoryLimits limits = JvmMemoryLimits.ofThisJvm();
      long capacity = limits.capacityBytes();
      HeapCanary canary =
          hasCanary ? new HeapCanary(limits.heapBytes(), JvmMemoryLimits.isSerialGc()) : null;
      return new MemoryCeiling(capacity, Share.reserveFor(capacity), canary);
    }
  }
}
