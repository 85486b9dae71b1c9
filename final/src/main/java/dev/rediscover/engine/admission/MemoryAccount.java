package dev.rediscover.engine.admission;

import dev.rediscover.command.Databases;
import dev.rediscover.engine.admission.ManagedMemory.Counters;
import dev.rediscover.engine.admission.ManagedMemory.Reclaimer;
import dev.rediscover.store.ByteArena;
import dev.rediscover.store.Keyspace;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// Adds up what one server counts against the [MemoryCeiling], and reports it there. The arena's
/// limit on the number of cells is enforced in the same way: see [#arenaRoom(Limit)].
///
/// Thread: engine.
/// Invariant: `reportedBytes` is this server's part of [MemoryCeiling#usedBytes()].
@NullMarked
final class MemoryAccount {
  /// An estimate includes at least this much for each key or element that a write adds.
  private static final int CELL_BYTES_MIN = 32;

  private static final long SPARE_BYTES_KEPT = 1 << 20;

  /// How far a request may go.
  enum Limit {
    /// Up to the ceiling.
    CEILING,
    /// Up to the ceiling plus the overdraft.
    OVERDRAFT,
    /// As long as the heap has room. No key is evicted.
    HEAP
  }

  private final Counters memory;
  private final Reclaimer reclaimer;
  private final Databases databases;
  private final FreeCells freeCells;
  private final LargestValue largestValue;
  private final SnapshotCopies snapshot;
  private final long allowanceKeys;
  private MemoryCeiling ceiling = MemoryCeiling.fixed(Long.MAX_VALUE / 4, 0);
  private LongSupplier bufferBytes = () -> 0;
  private boolean isOpen;
  private long reportedBytes;
  private long debtBytes;
  private long borrowedBytes;
  private long ceilingBeforeSnapshot;

  /// What the reserve could lend to temporary copies at the last claim, and what they needed.
  private long lentBytes;

  private long temporaryBytes;

  /// The part of the buffers that holds the DELs of evicted keys. Evicting for those would log
  /// more of them, so the reserve covers them up to [MemoryCeiling#evictionLogBytesMax()].
  private long evictionLogBytes;

  /// @param allowanceBytes the most that is written between two reports
  MemoryAccount(
      Counters memory,
      Reclaimer reclaimer,
      FreeCells freeCells,
      LargestValue largestValue,
      SnapshotCopies snapshot,
      long allowanceBytes) {
    this.memory = memory;
    this.reclaimer = reclaimer;
    this.databases = reclaimer.databases();
    this.freeCells = freeCells;
    this.largestValue = largestValue;
    this.snapshot = snapshot;
    this.allowanceKeys = allowanceBytes / (2 * WriteCost.ELEMENT_BYTES);
  }

  /// Moves this server under a ceiling.
  void open(MemoryCeiling newCeiling) {
    close();
    ceiling = newCeiling;
    ceiling.addServers(1);
    isOpen = true;
    report(dataBytes());
  }

  /// Returns this server's part to the ceiling.
  void close() {
    ceiling.addServers(isOpen ? -1 : 0);
    isOpen = false;
    debtBytes = 0;
    report(0);
  }

  MemoryCeiling ceiling() {
    return ceiling;
  }

  void setBuffers(LongSupplier bytes) {
    bufferBytes = bytes;
  }

  /// Claims the usage plus a demand from the ceiling, in place of the previous claim, and drops the
  /// pooled arrays if they do not fit beside it. Returns by how much the total exceeds the limit.
  long claim(MemoryDemand demand, Limit limit) {
    if (!snapshot.isRunning()) {
      ceilingBeforeSnapshot = ceiling.bytes();
    }
    long saving = savingBytes();
    long buffered = bufferedBytes();
    long temporary = buffered + memory.requestBytes();
    long lasting =
        dataBytes()
            - memory.requestBytes()
            + copiedBytes()
            + tableGrowth(demand.keys())
            - debtBytes;
    // The debt is a part of the overdraft.
    long overdraft = limit == Limit.OVERDRAFT ? ceiling.overdraftBytes() - debtBytes : 0;
    long lent = Math.max(0, temporaryRoom(buffered) - overdraft);
    report(lasting + saving + Math.max(0, temporary - lent));
    // A request's buffer doubles. Its unused part is soon free again, so no key should go for it.
    borrowedBytes = debtBytes + Math.min(temporary, lent) + memory.requestBytes() / 2;
    ceiling.checkHeap(borrowedBytes);
    // A write's temporary copies are gone before a snapshot needs memory for the next value.
    long afterwards = demand.keptBytes() + Math.max(saving, savingBytes(demand.valueBytes()));
    long peak = temporary + Math.max(demand.peakBytes(), afterwards);
    lentBytes = lent;
    temporaryBytes = peak - afterwards;
    // Reported before the comparison, so that two servers cannot be granted the same memory.
    long total = report(lasting + Math.max(peak - lent, afterwards));
    if (memory.spareBytes() > SPARE_BYTES_KEPT
        && total + debtBytes + Math.min(lent, temporaryBytes) + memory.spareBytes()
            > ceiling.bytes()) {
      memory.releaseSpare();
    }
    return Math.max(total - ceiling.bytes() - overdraft, demand.peakBytes() - arenaRoom(limit));
  }

  /// Returns whether eviction can lower the last claim by this much. Its DELs must fit into their
  /// share, and they displace temporary copies from the reserve, which takes more eviction.
  ///
  /// @param allowedBytes the most that may be evicted
  boolean canFree(long bytes, long allowedBytes, Limit limit, EvictionForecast forecast) {
    long debt = limit == Limit.CEILING ? borrowable(bytes) : 0;
    long logRoom = ceiling.evictionLogBytesMax() - evictionLogBytes();
    for (long freed = bytes - debt; ; ) {
      long logged = forecast.loggedBytes(freed);
      long displaced =
          Math.min(lentBytes, temporaryBytes)
              - Math.min(Math.max(0, lentBytes - debt - logged), temporaryBytes);
      long missing = bytes + displaced - debt - freed;
      if (missing <= 0 || logged > logRoom) {
        return logged <= Math.max(0, logRoom) && Math.max(freed, bytes) <= allowedBytes;
      }
      freed += Math.max(missing, bytes / 16);
    }
  }

  /// Raises a lowered ceiling if the heap has room again.
  void recheckHeap() {
    claim(MemoryDemand.NONE, Limit.CEILING);
    ceiling.recheckHeap(borrowedBytes);
  }

  /// Returns what the reserve can lend to temporary copies beside everything else that it covers.
  private long temporaryRoom(long bufferedBytes) {
    long covered =
        debtBytes
            + (memory.freeCellBytes() - freeCells.countedBytes())
            + (snapshot.bytes() - copiedBytes())
            + (bufferBytes.getAsLong() - bufferedBytes);
    return ceiling.temporaryBytesMax() - covered;
  }

  /// Adds as much of this to the debt as its bound allows, and returns whether that was anything.
  boolean borrow(long bytes) {
    long granted = borrowable(bytes);
    debtBytes += granted;
    return granted > 0;
  }

  private long borrowable(long bytes) {
    return Math.max(0, Math.min(bytes, ceiling.debtBytesMax() - debtBytes));
  }

  /// Counts the debt against the ceiling again, and returns whether there was one.
  boolean recallDebt() {
    boolean hadDebt = debtBytes > 0;
    debtBytes = 0;
    return hadDebt;
  }

  /// Adds memory that writes may take without another report.
  void promise(long bytes) {
    report(reportedBytes + bytes);
  }

  /// Returns the highest estimate for which the arena is sure to have enough cells.
  ///
  /// An eighth of the cells is a reserve, half of which is the overdraft. The other half is for
  /// cells that no estimate covers, such as those of a listpack that becomes a table.
  long arenaRoom(Limit limit) {
    ByteArena arena = memory.arena();
    int reserve = arena.cellsMax() / (limit == Limit.OVERDRAFT ? 16 : 8);
    return (arena.cellsMax() - reserve - arena.cells()) * CELL_BYTES_MIN;
  }

  /// A snapshot holds copies and flushed keys. What no counter sees shows as a lower ceiling.
  boolean isHeldBySnapshot() {
    return copiedBytes() + reclaimer.guardedBytes() > 0 || ceiling.bytes() < ceilingBeforeSnapshot;
  }

  private long copiedBytes() {
    return Math.max(0, snapshot.bytes() - ceiling.share(Share.SNAPSHOT));
  }

  /// Runs an eviction and returns its result. What it adds to the buffers is noted as its DELs.
  boolean whileEvicting(BooleanSupplier eviction) {
    long before = bufferBytes.getAsLong();
    boolean evicted = eviction.getAsBoolean();
    evictionLogBytes += Math.max(0, bufferBytes.getAsLong() - before);
    return evicted;
  }

  long evictionLogBytes() {
    evictionLogBytes = Math.min(evictionLogBytes, bufferBytes.getAsLong());
    return evictionLogBytes;
  }

  /// Returns whether the DELs in the logs' buffers have used up their part of the reserve.
  boolean isEvictionLogFull() {
    return evictionLogBytes() > ceiling.evictionLogBytesMax();
  }

  /// Returns the memory of the data and the clients.
  private long dataBytes() {
    long used = memory.limitedBytes() + reclaimer.lazyFreeBytes();
    return used + freeCells.countedBytes();
  }

  /// Returns the new bucket arrays that this many keys, and those of one allowance, may cause,
  /// plus the links that a change to `allkeys-lru` would add to every record.
  private long tableGrowth(int keys) {
    long sum = 0;
    for (int i = 0; i < databases.count(); i++) {
      sum += tableGrowth(databases.get(i), keys + allowanceKeys);
      sum += databases.get(i).spareInts().deferredBytes();
    }
    return sum;
  }

  /// Growth in proportion to the new keys is part of their cost already.
  private long tableGrowth(Keyspace keyspace, long newKeys) {
    int size = keyspace.size();
    if (size < allowanceKeys) {
      return 0;
    }
    long beside =
        keyspace.expiry().bytes() + keyspace.eviction().bytes() + keyspace.index().bytes();
    long bucketBytes = keyspace.overheadBytes() - beside - (long) size * keyspace.recordBytes();
    return WriteCost.bucketGrowth(size + Math.min(newKeys, size), bucketBytes / Integer.BYTES);
  }

  /// Returns the memory that is kept free for saving and loading the largest value.
  long savingBytes() {
    return savingBytes(largestValue.bytes());
  }

  /// Saving holds a compressed copy of a value. Loading holds that and the decompressed one.
  private long savingBytes(long valueBytes) {
    return Math.max(0, 2 * valueBytes - ceiling.share(Share.SAVING));
  }

  /// Returns the size of the buffers beyond their usual size, which the reserve always covers.
  long bufferedBytes() {
    long bytes = bufferBytes.getAsLong();
    evictionLogBytes = Math.min(evictionLogBytes, bytes);
    long covered = Math.min(evictionLogBytes, ceiling.evictionLogBytesMax());
    return Math.max(0, bytes - covered - ceiling.share(Share.LOG_BUFFERS));
  }

  /// Returns the total of all servers.
  private long report(long bytes) {
    long total = ceiling.add(bytes - reportedBytes);
    reportedBytes = bytes;
    return total;
  }
}
