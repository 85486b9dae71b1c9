package dev.rediscover.engine;

import dev.rediscover.command.Databases;
import dev.rediscover.store.ByteArena;
import dev.rediscover.store.Keyspace;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// One server's share of the [MemoryCeiling]: it grants memory to writes, and evicts keys to make
/// room for them.
///
/// Adding up the usage is too slow to do for each write. So the server takes a small **allowance**
/// from the ceiling, and a write only subtracts its estimated cost from that. The allowance shrinks
/// near the ceiling, where an estimate that is too low would matter.
///
/// The arena's limit on the number of cells is enforced in the same way: see [#arenaRoom(Limit)].
///
/// Thread: engine.
/// Invariant: `reportedBytes` is this server's part of [MemoryCeiling#usedBytes()].
@NullMarked
public final class MemoryBudget {
  private static final long ALLOWANCE_MAX = 256 << 10;

  /// Small writes may allocate this many times their estimate, for example when a listpack becomes
  /// a table, without reaching the ceiling within one allowance.
  private static final int ALLOWANCE_DIVISOR = 256;

  private static final long ALLOWANCE_KEYS = ALLOWANCE_MAX / (2 * WriteCost.ELEMENT_BYTES);

  /// An allocation up to this size is never checked against the real heap.
  private static final long SMALL_BYTES = 64 << 10;

  /// An allocation above this size, or above a sixteenth of the reserve, always is.
  private static final long LARGE_BYTES = 32 << 20;

  /// An estimate includes at least this much for each key or element that a write adds.
  private static final int CELL_BYTES_MIN = 32;

  private static final long SPARE_BYTES_KEPT = 1 << 20;
  private static final int HEAP_ROUNDS = 4;
  private static final int SCAN_STEPS = 1000;
  private static final int RELEASE_STEPS = 1000;

  /// How far a request may go.
  enum Limit {
    /// Up to the ceiling.
    CEILING,
    /// Up to the ceiling plus the overdraft.
    OVERDRAFT,
    /// As long as the heap has room. No key is evicted.
    HEAP
  }

  private final MemoryUse memory;
  private final Keyspaces keyspaces;
  private final Databases databases;
  private final Housekeeping housekeeping;
  private final FreeCells freeCells;
  private final LargestValue largestValue;
  private final SnapshotCopies snapshot = new SnapshotCopies();
  private MemoryCeiling ceiling = MemoryCeiling.fixed(Long.MAX_VALUE / 4, 0);
  private LongSupplier bufferBytes = () -> 0;
  private Runnable shedBuffers = () -> {};
  private long reportedBytes;
  private long allowance;
  private long replayedBytes;
  private boolean isTight;
  private long ceilingBeforeSnapshot;

  /// The part of the buffers that holds the DELs of evicted keys. Evicting for those would log
  /// more of them.
  private long evictionLogBytes;

  MemoryBudget(MemoryUse memory, Keyspaces keyspaces, Housekeeping housekeeping) {
    this.memory = memory;
    this.keyspaces = keyspaces;
    this.databases = keyspaces.databases();
    this.housekeeping = housekeeping;
    this.freeCells = new FreeCells(memory, keyspaces);
    this.largestValue = new LargestValue(databases);
  }

  /// Moves this server under a ceiling. A new engine has none.
  public void setCeiling(MemoryCeiling newCeiling) {
    close();
    ceiling = newCeiling;
    freeCells.setCeiling(newCeiling);
    report(dataBytes());
  }

  public MemoryCeiling ceiling() {
    return ceiling;
  }

  /// Returns where a background snapshot registers itself.
  public SnapshotCopies snapshotCopies() {
    return snapshot;
  }

  /// Counts buffers that do not count for `maxmemory`, such as writes on their way to the disk.
  ///
  /// @param shed frees those that can be given up; it runs before a write is refused
  public void setBuffers(LongSupplier bytes, Runnable shed) {
    bufferBytes = bytes;
    shedBuffers = shed;
  }

  /// Returns this server's share to the ceiling.
  public void close() {
    allowance = 0;
    report(0);
  }

  /// Returns whether a temporary buffer of this size can be allocated. It may use the reserve.
  public boolean canAllocate(long bytes) {
    if (bytes <= SMALL_BYTES
        || (bytes < Math.min(LARGE_BYTES, ceiling.reserveBytes() / 16)
            && ceiling.usedBytes() <= ceiling.bytes() + ceiling.overdraftBytes())) {
      return true;
    }
    if (bytes > ceiling.bytes() - ceiling.usedBytes()) {
      memory.releaseSpare();
    }
    return ceiling.heapHasRoom(bytes) || (keyspaces.releaseAll() && canAllocate(bytes));
  }

  /// As [#canAllocate(long)], but evicts keys if necessary. Call it between commands only.
  public boolean makeRoomForRequest(long bytes) {
    return canAllocate(bytes) || (bytes < ceiling.bytes() / 2 && makeRoomOnHeap(bytes));
  }

  /// Returns whether a write with this estimate exceeds the arena's limit on the number of cells,
  /// so that a larger heap would not help.
  public boolean lacksCells(long bytes) {
    return bytes > arenaRoom(Limit.CEILING);
  }

  /// Accounts for a write whose size was not known in advance, such as a plugin's.
  ///
  /// @param valueBytes the size of the stored value, which is saved in one piece
  public void noteStored(long growthBytes, long valueBytes) {
    largestValue.note(valueBytes);
    if (!tryTake(growthBytes)) {
      excess(MemoryDemand.NONE, Limit.CEILING);
    }
  }

  /// Returns whether the usage is so high that the growth of a single table matters.
  boolean isTight() {
    return isTight;
  }

  /// Returns whether writes must report the strings that they change.
  boolean watchesCopies() {
    return isTight && snapshot.isRunning();
  }

  /// Notes that the running snapshot may copy a string of this size.
  void noteCopy(long bytes) {
    if (snapshot.note(bytes, ceiling.reserveBytes() / 16)) {
      allowance = 0;
    }
  }

  /// Takes memory from the allowance, and returns false if that is used up.
  boolean tryTake(long bytes) {
    allowance -= bytes;
    return allowance >= 0;
  }

  /// Grants memory to a write, evicting keys if the policy allows it.
  boolean take(long bytes, Limit limit) {
    return take(MemoryDemand.of(bytes), limit);
  }

  /// As [#take(long, Limit)], with a detailed estimate.
  boolean take(MemoryDemand demand, Limit limit) {
    long peak = demand.peakBytes();
    allowance = 0;
    noteCopy(Math.max(peak, ALLOWANCE_MAX));
    // Lazy freeing must keep up with new data: each write frees about as much as it may take.
    keyspaces.release(Math.max(peak, ALLOWANCE_MAX) / WriteCost.ELEMENT_BYTES);
    boolean fits;
    if (limit == Limit.HEAP) {
      while (excess(MemoryDemand.NONE, Limit.OVERDRAFT) > 0 && relieveSnapshot()) {}
      fits = canAllocate(peak);
    } else {
      fits = (excess(demand, limit) <= 0 || makeRoom(demand, limit)) && makeRoomOnHeap(peak);
    }
    if (!fits) {
      excess(MemoryDemand.NONE, limit);
      return false;
    }
    largestValue.note(demand.valueBytes());
    long total = ceiling.usedBytes();
    isTight = total > ceiling.bytes() / 2;
    long room = Math.min(ceiling.bytes() - total, arenaRoom(Limit.CEILING) - peak);
    allowance = Math.clamp(room / ALLOWANCE_DIVISOR, 0, ALLOWANCE_MAX);
    report(reportedBytes + allowance);
    if (limit != Limit.HEAP) {
      freeCells.keepPace(demand.keptBytes() + allowance, ceiling.bytes() - total);
    }
    return true;
  }

  /// Reclaims free space for a write from a log or a primary, as admission did when the write was
  /// accepted. It neither evicts nor refuses. No command may be running.
  void reclaimForReplay(long bytes) {
    replayedBytes += bytes;
    if (replayedBytes < SMALL_BYTES) {
      return;
    }
    MemoryDemand demand = MemoryDemand.of(bytes);
    noteCopy(replayedBytes);
    keyspaces.release(replayedBytes / WriteCost.ELEMENT_BYTES);
    freeCells.keepPace(replayedBytes, -excess(demand, Limit.CEILING));
    replayedBytes = 0;
    while (excess(demand, Limit.CEILING) > 0
        && (keyspaces.release(RELEASE_STEPS)
            || keyspaces.compactSome()
            || freeCells.reclaim()
            || relieveSnapshot())) {}
  }

  /// The collector may waste space that no counter sees, so a cache evicts some more if needed.
  private boolean makeRoomOnHeap(long bytes) {
    for (int round = 0; !canAllocate(bytes); round++) {
      if (snapshot.bytes() > 0 && snapshot.relieve()) {
        while (snapshot.relieve()) {}
        continue;
      }
      if (freeCells.reclaim()) {
        reclaimAll();
        continue;
      }
      long portion = (bytes / 4) << round;
      long goal = databases.usedBytes() - portion;
      if (round >= HEAP_ROUNDS || !fitsHeapAfterEviction(bytes) || !housekeeping.evict(portion)) {
        return false;
      }
      while (databases.usedBytes() > goal && housekeeping.evict(databases.usedBytes() - goal)) {}
      keyspaces.release(bytes);
      reclaimAll();
    }
    return true;
  }

  private void reclaimAll() {
    while (freeCells.reclaim()) {}
    memory.releaseSpare();
  }

  /// Returns whether there are keys to evict, and enough of them for this allocation.
  private boolean fitsHeapAfterEviction(long bytes) {
    long evictable = housekeeping.evictableBytes(Math.max(1, bytes));
    return evictable > 0 && canAllocate(bytes - evictable - freeCells.reclaimableBytes());
  }

  /// Reports the usage with a demand added, and returns by how much the total exceeds the limit.
  private long excess(MemoryDemand demand, Limit limit) {
    long saving = savingBytes(largestValue.bytes());
    long own = dataBytes() + bufferedBytes() + copiedBytes() + tableGrowth(demand.keys());
    report(own + saving);
    if (!snapshot.isRunning()) {
      ceilingBeforeSnapshot = ceiling.bytes();
    }
    ceiling.checkHeap();
    // A write's temporary copies are gone before a snapshot needs memory for the next value.
    long afterwards = demand.keptBytes() + Math.max(saving, savingBytes(demand.valueBytes()));
    // Reported before the comparison, so that two servers cannot be granted the same memory.
    long total = report(own + Math.max(demand.peakBytes(), afterwards));
    if (memory.spareBytes() > SPARE_BYTES_KEPT && total + memory.spareBytes() > ceiling.bytes()) {
      memory.releaseSpare();
    }
    long allowed = ceiling.bytes() + (limit == Limit.OVERDRAFT ? ceiling.overdraftBytes() : 0);
    return Math.max(total - allowed, demand.peakBytes() - arenaRoom(limit));
  }

  /// Returns the highest estimate for which the arena is sure to have enough cells.
  ///
  /// An eighth of the cells is a reserve, half of which is the overdraft. The other half is for
  /// cells that no estimate covers, such as those of a listpack that becomes a table.
  private long arenaRoom(Limit limit) {
    ByteArena arena = memory.arena();
    int reserve = arena.cellsMax() / (limit == Limit.OVERDRAFT ? 16 : 8);
    return (arena.cellsMax() - reserve - arena.cells()) * CELL_BYTES_MIN;
  }

  /// Frees garbage first, and evicts only for what defragmentation cannot reclaim. That runs last,
  /// so that one pass also reclaims the cells of the evicted keys.
  private boolean makeRoom(MemoryDemand demand, Limit limit) {
    excess(MemoryDemand.NONE, limit);
    ceiling.recheckHeap();
    if (bufferedBytes() + memory.clientBytes() > ceiling.bytes() / 4) {
      shedBuffers.run();
    }
    boolean isEvicting = false;
    while (excess(demand, limit) > 0) {
      if (keyspaces.release(RELEASE_STEPS) || relieveSnapshot()) {
        continue;
      }
      long excess = excess(demand, limit);
      long missing = excess - freeCells.reclaimableBytes();
      if (excess <= 0 || (missing <= 0 && freeCells.reclaim())) {
        continue;
      }
      long bytes = missing > 0 ? missing : excess;
      isEvicting = isEvicting || isWorthEvicting(bytes, demand);
      if (!(isEvicting && evict(bytes)) && !isLargestValueGone()) {
        // The evicted keys may have left free cells that no pass reclaims. The overdraft covers
        // them.
        return isEvicting && excess(demand, Limit.OVERDRAFT) <= 0;
      }
    }
    return true;
  }

  /// A snapshot holds copies and flushed keys. What no counter sees shows as a lower ceiling.
  private boolean relieveSnapshot() {
    boolean holdsMemory =
        copiedBytes() + keyspaces.guardedBytes() > 0 || ceiling.bytes() < ceilingBeforeSnapshot;
    return holdsMemory && snapshot.relieve();
  }

  private long copiedBytes() {
    return Math.max(0, snapshot.bytes() - ceiling.reserveBytes() / 8);
  }

  /// It takes the rest of one pass and a whole second one to find that out.
  private boolean isLargestValueGone() {
    long before = savingBytes(largestValue.bytes());
    if (before > 0) {
      largestValue.scan(SCAN_STEPS);
      largestValue.scan(SCAN_STEPS);
    }
    return savingBytes(largestValue.bytes()) < before;
  }

  /// No key is evicted for a write that cannot fit anyway, or to make room for a stalled log.
  private boolean isWorthEvicting(long bytes, MemoryDemand demand) {
    return bufferedBytes() <= ceiling.bytes() / 4
        && housekeeping.evictableBytes(bytes) >= bytes
        && (demand.peakBytes() <= SMALL_BYTES || fitsHeapAfterEviction(demand.peakBytes()));
  }

  private boolean evict(long excess) {
    long before = bufferBytes.getAsLong();
    boolean evicted = housekeeping.evict(excess);
    noteCopy(excess);
    evictionLogBytes += Math.max(0, bufferBytes.getAsLong() - before);
    return evicted;
  }

  /// Reports the usage, which also changes through replication, loading and expiry.
  void cron() {
    if (isTight || savingBytes(largestValue.bytes()) > 0) {
      largestValue.scan(SCAN_STEPS);
    }
    snapshot.count();
    while (excess(MemoryDemand.NONE, Limit.OVERDRAFT) > 0 && relieveSnapshot()) {}
    isTight = ceiling.usedBytes() > ceiling.bytes() / 2;
    allowance = 0;
  }

  /// Returns the memory of the data and the clients.
  private long dataBytes() {
    long used = memory.limitedBytes() + keyspaces.lazyFreeBytes();
    return used + freeCells.countedBytes();
  }

  /// Returns the new bucket arrays that this many keys, and those of one allowance, may cause,
  /// plus the links that a change to `allkeys-lru` would add to every record.
  private long tableGrowth(int keys) {
    long sum = 0;
    for (int i = 0; i < databases.count(); i++) {
      sum += tableGrowth(databases.get(i), keys + ALLOWANCE_KEYS);
      sum += databases.get(i).spareInts().deferredBytes();
    }
    return sum;
  }

  /// Growth in proportion to the new keys is part of their cost already.
  private static long tableGrowth(Keyspace keyspace, long newKeys) {
    int size = keyspace.size();
    if (size < ALLOWANCE_KEYS) {
      return 0;
    }
    long beside =
        keyspace.expiry().bytes() + keyspace.eviction().bytes() + keyspace.index().bytes();
    long bucketBytes = keyspace.overheadBytes() - beside - (long) size * keyspace.recordBytes();
    return WriteCost.bucketGrowth(size + Math.min(newKeys, size), bucketBytes / Integer.BYTES);
  }

  /// Saving holds a compressed copy of a value. Loading holds that and the decompressed one.
  private long savingBytes(long valueBytes) {
    return Math.max(0, 2 * valueBytes - ceiling.reserveBytes() / 4);
  }

  /// The reserve covers the usual size of the buffers.
  private long bufferedBytes() {
    long bytes = bufferBytes.getAsLong();
    evictionLogBytes = Math.min(evictionLogBytes, bytes);
    return Math.max(0, bytes - evictionLogBytes - ceiling.reserveBytes() / 8);
  }

  /// Returns the total of all servers.
  private long report(long bytes) {
    long total = ceiling.add(bytes - reportedBytes);
    reportedBytes = bytes;
    return total;
  }
}
