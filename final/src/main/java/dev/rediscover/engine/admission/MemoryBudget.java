package dev.rediscover.engine.admission;

import dev.rediscover.command.Databases;
import dev.rediscover.engine.admission.ManagedMemory.Counters;
import dev.rediscover.engine.admission.ManagedMemory.Evictor;
import dev.rediscover.engine.admission.ManagedMemory.Reclaimer;
import dev.rediscover.engine.admission.MemoryAccount.Limit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// One server's part of the [MemoryCeiling]: it grants memory to writes, and evicts keys to make
/// room for them.
///
/// Thread: engine.
@NullMarked
public final class MemoryBudget {
  /// The batches of 500 evictions in one step of a large eviction, which takes a few milliseconds.
  public static final int BATCHES_PER_STEP = 16;

  private static final long ALLOWANCE_MAX = 256 << 10;

  /// Small writes may allocate this many times their estimate, for example when a listpack becomes
  /// a table, without reaching the ceiling within one allowance.
  private static final int ALLOWANCE_DIVISOR = 256;

  /// An allocation up to this size is never checked against the real heap.
  private static final long SMALL_BYTES = 64 << 10;

  /// An allocation above this size, or above [Share#UNCHECKED], always is.
  private static final long LARGE_BYTES = 32 << 20;

  /// A write with many keys takes long anyway, so its step has one more batch for this many.
  private static final int KEYS_PER_BATCH = 100;

  /// A write evicts at most this many times its size.
  private static final int EVICTION_FACTOR = 3;

  private static final int HEAP_ROUNDS = 4;
  private static final int SCAN_STEPS = 1000;
  private static final int RELEASE_STEPS = 1000;

  private final Counters memory;
  private final Reclaimer reclaimer;
  private final Databases databases;
  private final Evictor evictor;
  private final FreeCells freeCells;
  private final LargestValue largestValue;
  private final SnapshotCopies snapshot = new SnapshotCopies();
  private final MemoryAccount account;
  private LongSupplier unsentBytes = () -> 0;
  private Runnable shedBuffers = () -> {};
  private LongConsumer aofLimit = _ -> {};
  private long allowance;
  private long replayedBytes;

  /// The estimate of the last write that asked for memory.
  private long writeBytes;

  private boolean isTight;

  public MemoryBudget(Counters memory, Reclaimer reclaimer, Evictor evictor) {
    this.memory = memory;
    this.reclaimer = reclaimer;
    this.databases = reclaimer.databases();
    this.evictor = evictor;
    this.freeCells = new FreeCells(memory, reclaimer);
    this.largestValue = new LargestValue(databases);
    this.account =
        new MemoryAccount(memory, reclaimer, freeCells, largestValue, snapshot, ALLOWANCE_MAX);
  }

  /// Moves this server under a ceiling. A new engine has none.
  public void setCeiling(MemoryCeiling newCeiling) {
    allowance = 0;
    freeCells.setCeiling(newCeiling);
    account.open(newCeiling);
  }

  public MemoryCeiling ceiling() {
    return account.ceiling();
  }

  /// Returns where a background snapshot registers itself.
  public SnapshotCopies snapshotCopies() {
    return snapshot;
  }

  /// Counts buffers that do not count for `maxmemory`, such as writes on their way to the disk.
  ///
  /// @param shed frees those that can be given up; it runs before a write is refused
  public void setBuffers(LongSupplier bytes, Runnable shed) {
    account.setBuffers(bytes);
    shedBuffers = shed;
  }

  /// Sets the measure of the logs that cannot be emptied during a command: see [EvictionForecast].
  public void setUnsent(LongSupplier bytes) {
    unsentBytes = bytes;
  }

  /// Sets what carries out [#limitAof(long)].
  public void setAofLimit(LongConsumer limit) {
    aofLimit = limit;
  }

  /// Writes the AOF's buffer to its file if this much more would make it too large. It is for
  /// writers that cannot be paused: a script, a transaction, an eviction or a primary.
  public void limitAof(long moreBytes) {
    aofLimit.accept(moreBytes);
  }

  /// Returns this server's part to the ceiling.
  public void close() {
    allowance = 0;
    account.close();
  }

  /// Returns whether a temporary buffer of this size can be allocated. It may use the reserve.
  public boolean canAllocate(long bytes) {
    MemoryCeiling ceiling = ceiling();
    if (bytes <= SMALL_BYTES
        || (bytes < Math.min(LARGE_BYTES, ceiling.share(Share.UNCHECKED))
            && ceiling.usedBytes() <= ceiling.bytes() + ceiling.overdraftBytes())) {
      return true;
    }
    if (bytes > ceiling.bytes() - ceiling.usedBytes()) {
      memory.releaseSpare();
    }
    boolean fits = ceiling.heapHasRoom(bytes);
    if (fits || !reclaimer.canRelease()) {
      return fits;
    }
    reclaimer.releaseAll();
    return canAllocate(bytes);
  }

  /// Returns whether the heap can hold this much of a reply beside the memory that its write was
  /// granted. It frees nothing, because the write may be in the middle of a change.
  boolean canHoldReply(long bytes) {
    return ceiling().heapHasRoom(bytes + writeBytes);
  }

  /// Notes that the last write needs no more memory.
  public void endWrite() {
    writeBytes = 0;
  }

  /// Frees deleted values and flushed keys for a few milliseconds, and returns their memory to the
  /// ceiling. Returns whether more are left.
  public boolean releaseSlice() {
    if (!reclaimer.canRelease()) {
      return false;
    }
    reclaimer.releaseSlice();
    boolean hasMore = reclaimer.canRelease();
    cron();
    return hasMore;
  }

  /// Takes one step toward freeing the old data set, and returns whether a load may continue. The
  /// new data set may need the whole ceiling, so a snapshot that holds more of the old one than its
  /// share is completed first, or aborted if it goes to a socket.
  public boolean makeRoomForLoad() {
    boolean isHeld = reclaimer.guardedBytes() + snapshot.bytes() > ceiling().share(Share.SNAPSHOT);
    return !(isHeld && snapshot.relieve()) && !releaseSlice();
  }

  /// Returns whether a second data set of this size fits under the ceiling beside the current one.
  public boolean fitsBeside(long bytes) {
    cron();
    return bytes <= ceiling().bytes() - ceiling().usedBytes() + reclaimer.lazyFreeBytes();
  }

  /// As [#canAllocate(long)], but reclaims free space. It evicts keys only if the heap lacks its
  /// usual headroom, because a large request may yet be refused. Call it between commands only.
  public boolean makeRoomForRequest(long bytes) {
    long usual = ceiling().share(Share.HEADROOM) + ceiling().share(Share.UNCHECKED);
    EvictionLimit eviction = bytes <= usual ? EvictionLimit.UNLIMITED : EvictionLimit.FORBIDDEN;
    return canAllocate(bytes) || (bytes < ceiling().bytes() / 2 && makeRoomOnHeap(bytes, eviction));
  }

  /// Returns whether a write with this estimate exceeds the arena's limit on the number of cells,
  /// so that a larger heap would not help.
  public boolean lacksCells(long bytes) {
    return bytes > account.arenaRoom(Limit.CEILING);
  }

  /// Accounts for a write whose size was not known in advance, such as a plugin's.
  ///
  /// @param valueBytes the size of the stored value, which is saved in one piece
  public void noteStored(long growthBytes, long valueBytes) {
    largestValue.note(valueBytes);
    if (!tryTake(growthBytes)) {
      account.claim(MemoryDemand.NONE, Limit.CEILING);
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
    if (snapshot.note(bytes, ceiling().share(Share.UNCHECKED))) {
      allowance = 0;
    }
  }

  /// Takes memory from the allowance, and returns false if that is used up.
  boolean tryTake(long bytes) {
    writeBytes = bytes;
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
    reclaimer.release(Math.max(peak, ALLOWANCE_MAX) / WriteCost.ELEMENT_BYTES);
    boolean fits;
    if (limit == Limit.HEAP) {
      while (account.claim(MemoryDemand.NONE, Limit.OVERDRAFT) > 0 && relieveSnapshot()) {}
      fits = canAllocate(peak);
    } else {
      EvictionLimit eviction = evictionLimit(demand, limit);
      fits =
          fitsMaxmemory(demand, limit)
              && (account.claim(demand, limit) <= 0 || makeRoom(demand, limit, eviction))
              && makeRoomOnHeap(peak, eviction);
    }
    if (!fits) {
      account.claim(MemoryDemand.NONE, limit);
      return false;
    }
    if (peak > SMALL_BYTES && limit == Limit.CEILING) {
      keepPaceWithMaxmemory(demand.keptBytes());
    }
    largestValue.note(demand.valueBytes());
    long total = ceiling().usedBytes();
    isTight = total > ceiling().bytes() / 2;
    long room = Math.min(ceiling().bytes() - total, account.arenaRoom(Limit.CEILING) - peak);
    allowance = Math.clamp(room / ALLOWANCE_DIVISOR, 0, ALLOWANCE_MAX);
    account.promise(allowance);
    if (limit != Limit.HEAP) {
      freeCells.keepPace(demand.keptBytes() + allowance, ceiling().bytes() - total);
    }
    return true;
  }

  /// What the server is above its limit already does not count, and a small write may always make
  /// room for its copies.
  private EvictionLimit evictionLimit(MemoryDemand demand, Limit limit) {
    if (demand.peakBytes() <= SMALL_BYTES) {
      return EvictionLimit.UNLIMITED;
    }
    long own = Math.max(EVICTION_FACTOR * demand.sizeBytes(), ceiling().reserveBytes() / 8);
    long excess = Math.max(0, account.claim(MemoryDemand.NONE, limit));
    return new EvictionLimit(databases::usedBytes, own + excess);
  }

  /// Eviction for `maxmemory` follows a write, so one that is too large would empty the cache.
  private boolean fitsMaxmemory(MemoryDemand demand, Limit limit) {
    long maxBytes = evictor.memoryLimit().maxBytes();
    long request = Math.min(memory.requestBytes(), demand.keptBytes());
    long excess = lastingBytes() + request - maxBytes;
    return maxBytes == 0
        || limit != Limit.CEILING
        || request <= SMALL_BYTES
        || excess <= 0
        || evictor.evictableBytes(excess) >= excess;
  }

  private long lastingBytes() {
    return memory.limitedBytes() - memory.requestBytes();
  }

  /// Above `maxmemory` each command evicts one batch, which a large write outruns. So once eviction
  /// is two such writes behind, the write evicts up to twice its size.
  private void keepPaceWithMaxmemory(long bytes) {
    long maxBytes = evictor.memoryLimit().maxBytes();
    long goal = Math.max(maxBytes + 2 * bytes, lastingBytes() - 2 * bytes);
    while (maxBytes > 0 && lastingBytes() > goal && evict(lastingBytes() - goal)) {}
  }

  /// Reclaims free space for a write from a log or a primary, as admission did when the write was
  /// accepted. It neither evicts nor refuses. No command may be running.
  void reclaimForReplay(long bytes) {
    // Deleted values must not keep the cells that this write needs.
    while (memory.arena().cells() > memory.arena().cellsMax() / 2
        && reclaimer.release(RELEASE_STEPS)) {}
    replayedBytes += bytes;
    if (replayedBytes < SMALL_BYTES) {
      return;
    }
    MemoryDemand demand = MemoryDemand.of(bytes);
    noteCopy(replayedBytes);
    reclaimer.release(replayedBytes / WriteCost.ELEMENT_BYTES);
    freeCells.keepPace(replayedBytes, -account.claim(demand, Limit.CEILING));
    replayedBytes = 0;
    while (account.claim(demand, Limit.CEILING) > 0
        && (reclaimer.release(RELEASE_STEPS)
            || reclaimer.compactSome()
            || freeCells.reclaim()
            || relieveSnapshot())) {}
  }

  /// The collector may waste space that no counter sees, so a cache evicts some more if needed.
  private boolean makeRoomOnHeap(long bytes, EvictionLimit eviction) {
    for (int round = 0; !canAllocate(bytes); round++) {
      if (snapshot.bytes() > 0 && snapshot.relieve()) {
        while (snapshot.relieve()) {}
        continue;
      }
      if (freeCells.reclaim()) {
        reclaimAll();
        continue;
      }
      long portion = Math.min((bytes / 4) << round, eviction.remainingBytes());
      long goal = databases.usedBytes() - portion;
      var forecast = new EvictionForecast(databases::usedBytes, unsentBytes);
      if (round >= HEAP_ROUNDS || !fitsHeapAfterEviction(bytes, eviction) || !evict(portion)) {
        return false;
      }
      long left = databases.usedBytes() - goal;
      if (left > 0 && forecast.loggedBytes(left) >= left) {
        return false;
      }
      while (databases.usedBytes() > goal && evict(databases.usedBytes() - goal)) {}
      reclaimer.release(bytes);
      reclaimAll();
    }
    return true;
  }

  private void reclaimAll() {
    while (freeCells.reclaim()) {}
    memory.releaseSpare();
  }

  /// Returns whether there are keys to evict, and enough of them for this allocation.
  private boolean fitsHeapAfterEviction(long bytes, EvictionLimit eviction) {
    long evictable =
        Math.min(evictor.evictableBytes(Math.max(1, bytes)), eviction.remainingBytes());
    return evictable > 0 && canAllocate(bytes - evictable - freeCells.reclaimableBytes());
  }

  /// Frees garbage first, and evicts only for what defragmentation cannot reclaim. That runs last,
  /// so that one pass also reclaims the cells of the evicted keys. After one step, it borrows what
  /// these two are sure to free later.
  private boolean makeRoom(MemoryDemand demand, Limit limit, EvictionLimit eviction) {
    account.recheckHeap();
    if (account.bufferedBytes() + memory.clientBytes() > ceiling().bytes() / 4
        || account.isEvictionLogFull()) {
      shedBuffers.run();
    }
    boolean isEvicting = false;
    int evictions = 0;
    EvictionForecast forecast = null;
    int batches = BATCHES_PER_STEP + demand.keys() / KEYS_PER_BATCH;
    while (account.claim(demand, limit) > 0) {
      if (reclaimer.release(RELEASE_STEPS) || relieveSnapshot() || evictor.shrinkCaches()) {
        continue;
      }
      long excess = account.claim(demand, limit);
      long missing = excess - freeCells.reclaimableBytes();
      if (--batches < 0
          && limit == Limit.CEILING
          && (isEvicting || missing <= 0)
          && account.borrow(excess)) {
        continue;
      }
      if (excess <= 0 || ((missing <= 0 || isLogOutgrowingHeap()) && freeCells.reclaim())) {
        continue;
      }
      long bytes = missing > 0 ? missing : excess;
      if (bytes > SMALL_BYTES) {
        if (forecast == null) {
          forecast = new EvictionForecast(databases::usedBytes, unsentBytes);
        }
        // After the first batch has shown what its DELs cost, a refusal would only waste keys.
        long allowed = evictions <= 1 ? eviction.remainingBytes() : Long.MAX_VALUE;
        if (!account.canFree(bytes, allowed, limit, forecast)) {
          if (evictions == 0 && isLargestValueGone()) {
            continue;
          }
          return false;
        }
      }
      if (!isEvicting && isWorthEvicting(bytes, demand, eviction)) {
        // Its probe of the heap may have cleared the canary, so the claim is made again.
        isEvicting = true;
        batches++;
        continue;
      }
      evictions += isEvicting ? 1 : 0;
      if (!(isEvicting && evict(bytes)) && !isLargestValueGone()) {
        // The evicted keys may have left free cells that no pass reclaims. The overdraft covers
        // them.
        return isEvicting && account.claim(demand, Limit.OVERDRAFT) <= 0;
      }
    }
    return true;
  }

  /// The DELs of a long eviction fill the logs' buffers, but scattered free cells return nothing to
  /// the heap. So defragmentation cannot wait until the end.
  private boolean isLogOutgrowingHeap() {
    long margin = logMarginBytes();
    return account.evictionLogBytes() > margin && freeCells.reclaimableBytes() > margin;
  }

  private boolean relieveSnapshot() {
    return account.isHeldBySnapshot() && snapshot.relieve();
  }

  /// It takes the rest of one pass and a whole second one to find that out.
  private boolean isLargestValueGone() {
    long before = account.savingBytes();
    if (before > 0) {
      largestValue.scan(SCAN_STEPS);
      largestValue.scan(SCAN_STEPS);
    }
    return account.savingBytes() < before;
  }

  /// No key is evicted for a write that cannot fit anyway, or to make room for a stalled log.
  private boolean isWorthEvicting(long bytes, MemoryDemand demand, EvictionLimit eviction) {
    return account.bufferedBytes() <= ceiling().bytes() / 4
        && evictor.evictableBytes(bytes) >= bytes
        && (demand.peakBytes() <= SMALL_BYTES
            || fitsHeapAfterEviction(demand.peakBytes(), eviction));
  }

  /// Evicts one batch, and returns whether it removed any key. The DELs of small keys can take more
  /// memory than the keys did, so a long eviction drains the AOF, and stops if the other logs hold
  /// too many. A short one continues, or a lagging replica would cause every write to be refused.
  private boolean evict(long excess) {
    boolean isLong = excess > SMALL_BYTES;
    if (isLong && account.isEvictionLogFull()) {
      return false;
    }
    boolean evicted = account.whileEvicting(() -> evictor.evict(excess));
    noteCopy(excess);
    if (isLong && account.evictionLogBytes() > logMarginBytes()) {
      limitAof(account.evictionLogBytes());
    }
    return evicted;
  }

  /// DELs up to this size need no attention.
  private long logMarginBytes() {
    return ceiling().share(Share.UNCHECKED);
  }

  /// Repays a part of the debt, and reports the usage, which also changes through replication,
  /// loading and expiry.
  public void cron() {
    if (account.recallDebt()) {
      makeRoom(MemoryDemand.NONE, Limit.CEILING, EvictionLimit.UNLIMITED);
    }
    if (isTight || account.savingBytes() > 0) {
      largestValue.scan(SCAN_STEPS);
    }
    snapshot.count();
    while (account.claim(MemoryDemand.NONE, Limit.OVERDRAFT) > 0 && relieveSnapshot()) {}
    isTight = ceiling().usedBytes() > ceiling().bytes() / 2;
    allowance = 0;
  }
}
