package dev.rediscover.engine;

import dev.rediscover.store.Keyspace;
import dev.rediscover.store.KeyspaceListener.Removal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/// Keyspaces that were to be emptied while a snapshot still needed their keys, or by a flush with ASYNC.
///
/// To write all that is left at once would take long, and to give the snapshot up would lose it: FLUSHDB
/// right after BGSAVE is no accident. So an empty keyspace takes the place of the full one, which is emptied
/// when the snapshot has ended, little by little, and waits then to take another one's place.
///
/// Thread: engine.
final class RetiredKeyspaces {
  /// A keyspace with no more records than this is emptied in place, even with ASYNC.
  private static final int LAZY_RECORDS_MIN = 64;

  private final Supplier<Keyspace> maker;
  private final Deque<Keyspace> full = new ArrayDeque<>();
  private final Deque<Keyspace> empty = new ArrayDeque<>();

  /// How far the first of the full ones is emptied: the highest handle that may still name a record.
  private int highest;

  private boolean isLazy;
  private long freedKeys;

  /// @param maker makes an empty keyspace with all that is plugged into one
  RetiredKeyspaces(Supplier<Keyspace> maker) {
    this.maker = maker;
  }

  /// Removes all keys of a database.
  ///
  /// @return the keyspace that is the database from now on
  Keyspace empty(Keyspace keyspace) {
    if (!isLazy) {
      releaseAll();
    }
    if (!keyspace.isGuarded() && !(isLazy && keyspace.highestRecord() > LAZY_RECORDS_MIN)) {
      keyspace.clear();
      return keyspace;
    }
    Keyspace other = empty.isEmpty() ? maker.get() : empty.remove();
    other.replace(keyspace);
    if (keyspace.index() instanceof SlotIndex index) {
      SlotIndex.of(other).hide(index.hidden());
    }
    full.add(keyspace);
    return other;
  }

  void setLazy(boolean lazy) {
    isLazy = lazy;
  }

  boolean isPending() {
    return !full.isEmpty();
  }

  long pendingKeys() {
    return full.stream().mapToLong(Keyspace::size).sum();
  }

  long freedKeys() {
    return freedKeys;
  }

  long bytes() {
    return full.isEmpty() ? 0 : full.stream().mapToLong(Keyspace::usedBytes).sum();
  }

  void releaseAll() {
    while (release(Integer.MAX_VALUE)) {}
  }

  /// Gives back the memory of keyspaces that nobody needs any more.
  ///
  /// @param steps how many records to remove at most
  /// @return whether there is more
  boolean release(int steps) {
    if (full.isEmpty() || full.getFirst().isGuarded()) {
      return false;
    }
    Keyspace first = full.getFirst();
    highest = highest == 0 ? first.highestRecord() : highest;
    for (int step = 0; step < steps && highest > 0; step++) {
      if (first.isRecord(highest)) {
        first.remove(highest, Removal.DELETED);
        freedKeys++;
      }
      highest--;
    }
    if (highest == 0 && !first.release(steps)) {
      // Drops the buckets, and counts as a clearing for the slot index.
      first.clear();
      empty.add(full.remove());
    }
    return !full.isEmpty();
  }
}
