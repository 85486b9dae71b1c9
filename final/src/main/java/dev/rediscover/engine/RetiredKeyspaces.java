package dev.rediscover.engine;

import dev.rediscover.store.Keyspace;
import dev.rediscover.store.KeyspaceListener.Removal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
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

  /// A keyspace that waits to be freed, and its size when it was last counted.
  private record Counted(Keyspace keyspace, long bytes) {}

  private final Supplier<Keyspace> maker;

  /// Those that a snapshot was reading when they were last checked: at most one per database.
  private final List<Keyspace> guarded = new ArrayList<>();

  private final Deque<Counted> full = new ArrayDeque<>();
  private final Deque<Keyspace> empty = new ArrayDeque<>();

  /// How far the first of the full ones is emptied: the highest handle that may still name a record.
  private int highest;

  /// The sum of the sizes in [#full].
  private long fullBytes;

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
    if (!keyspace.isGuarded() && !(isLazy && keyspace.highestRecord() > LAZY_RECORDS_MIN)) {
      keyspace.clear();
      return keyspace;
    }
    Keyspace other = empty.isEmpty() ? maker.get() : empty.remove();
    other.replace(keyspace);
    if (keyspace.index() instanceof SlotIndex index) {
      SlotIndex.of(other).hide(index.hidden());
    }
    guarded.add(keyspace);
    queueUnguarded();
    return other;
  }

  private void queueUnguarded() {
    for (int i = guarded.size() - 1; i >= 0; i--) {
      if (!guarded.get(i).isGuarded()) {
        full.addLast(count(guarded.remove(i)));
      }
    }
  }

  private Counted count(Keyspace keyspace) {
    Counted counted = new Counted(keyspace, bytesOf(keyspace));
    fullBytes += counted.bytes();
    return counted;
  }

  private static long bytesOf(Keyspace keyspace) {
    return keyspace.usedBytes() + keyspace.droppedBytes();
  }

  void setLazy(boolean lazy) {
    isLazy = lazy;
  }

  boolean isLazy() {
    return isLazy;
  }

  long pendingKeys() {
    return guarded.stream().mapToLong(keyspace -> keyspace.size()).sum()
        + full.stream().mapToLong(each -> each.keyspace().size()).sum();
  }

  long freedKeys() {
    return freedKeys;
  }

  long bytes() {
    queueUnguarded();
    return guardedBytes() + fullBytes;
  }

  /// Returns the part of [#bytes()] that cannot be freed before the running snapshot ends.
  long guardedBytes() {
    long bytes = 0;
    for (int i = 0; i < guarded.size(); i++) {
      bytes += guarded.get(i).isGuarded() ? bytesOf(guarded.get(i)) : 0;
    }
    return bytes;
  }

  /// Gives back the memory of keyspaces that nobody needs any more.
  ///
  /// @param steps how many records to remove at most
  /// @return whether there is more
  boolean release(int steps) {
    queueUnguarded();
    if (steps > 0 && !full.isEmpty()) {
      Counted first = full.removeFirst();
      fullBytes -= first.bytes();
      if (release(first.keyspace(), steps)) {
        full.addFirst(count(first.keyspace()));
      } else {
        empty.add(first.keyspace());
      }
    }
    return !full.isEmpty();
  }

  private boolean release(Keyspace first, int steps) {
    // The collections of the removed records come first, because they hold most of the memory.
    if (first.release(steps)) {
      return true;
    }
    highest = highest == 0 && first.size() > 0 ? first.highestRecord() : highest;
    for (int step = 0; step < steps && highest > 0; step++) {
      if (first.isRecord(highest)) {
        first.remove(highest, Removal.DELETED);
        freedKeys++;
      }
      highest--;
    }
    if (highest > 0 || first.release(steps)) {
      return true;
    }
    // Drops the buckets, and counts as a clearing for the slot index.
    first.clear();
    return false;
  }
}
