package dev.rediscover.store;

import static dev.rediscover.store.AbstractDict.CHAIN;
import static dev.rediscover.store.AbstractDict.HASH;

import org.jspecify.annotations.NullMarked;

/// Shrinks the records of a table that has lost keys, so that its memory and the cost of walking or
/// sampling it follow its size.
///
/// ```
///   | a |   | b |   |   |   | c |      -->      | a | c | b |
/// ```
///
/// A **step** gives up the highest handle, after moving its record to a free one if it is live.
/// Steps are due while more than a third of the handles are free, so a removal causes at most two.
/// A record stays in its bucket, so a move does not affect SCAN.
///
/// Thread: engine.
@NullMarked
public final class RecordCompaction {
  /// The most steps that one removal can cause.
  public static final int STEPS_PER_REMOVAL = 2;

  /// This many free records never cause a step.
  private static final int FREE_RECORDS_MIN = 8;

  /// The single rehash step of each removal is too little for the buckets to shrink as fast.
  private static final int REHASH_STEPS = 3;

  /// Updates whatever refers to a record by its handle.
  @FunctionalInterface
  public interface MoveListener {
    MoveListener NONE = (_, _) -> {};

    /// Called while both records are live and have the same fields.
    void moved(int from, int to);
  }

  private RecordCompaction() {}

  /// Returns the bytes of the free records that a table may keep.
  static long keptBytes(Records records) {
    int live = records.live();
    return (long) Math.min(records.highest() - live, live / 2) * records.recordBytes();
  }

  /// Returns the bytes of the other free records, which [Dict#usedBytes()] leaves out.
  public static long surplusBytes(Dict table) {
    return surplus(table.records()) * (long) table.records().recordBytes();
  }

  /// As [#surplusBytes(Dict)], for the table of a keyspace.
  public static long surplusBytes(Keyspace keyspace) {
    return surplusBytes(keyspace.dict);
  }

  private static int surplus(Records records) {
    return Math.max(0, records.highest() - records.live() - records.live() / 2);
  }

  /// Returns whether a step is due.
  public static boolean isDue(Dict table) {
    return surplus(table.records()) > FREE_RECORDS_MIN;
  }

  /// Returns whether a step is due in a keyspace and can be taken now. None is taken during a
  /// snapshot, which would have to copy each long string that moves.
  public static boolean isDue(Keyspace keyspace) {
    return isDue(keyspace.dict) && !keyspace.isGuarded();
  }

  /// Takes all steps that are due in a collection's table. A running snapshot sees a move as a
  /// removal and an insertion.
  public static void compact(Dict table, MoveListener listener) {
    while (isDue(table)) {
      step(table, listener);
    }
  }

  /// Takes up to `steps` steps in a keyspace, and moves objects with their records. No command may
  /// be running, because commands hold handles.
  ///
  /// @return whether more steps can be taken now
  public static boolean compact(Keyspace keyspace, int steps, MoveListener listener) {
    if (!isDue(keyspace)) {
      return false;
    }
    MoveListener withObject =
        (from, to) -> {
          Value object = keyspace.objects.get(from);
          if (object != null) {
            keyspace.objects.set(to, object);
            keyspace.countObject(to, object.bytes());
            keyspace.detachObject(from);
          }
          listener.moved(from, to);
        };
    for (int step = 0; step < steps && isDue(keyspace.dict); step++) {
      step(keyspace.dict, withObject);
    }
    return isDue(keyspace.dict);
  }

  private static void step(Dict table, MoveListener listener) {
    Records records = table.records;
    int from = records.highest();
    if (table.isLive(from)) {
      table.guard.changing(from);
      int to = records.duplicate(from);
      relink(table, from, to);
      table.guard.added(to);
      listener.moved(from, to);
      records.free(from);
    }
    records.dropHighest();
    if (!table.isExpecting()) {
      table.rehash(REHASH_STEPS);
    }
  }

  /// Puts `to` in the place of `from` in its chain.
  private static void relink(Dict table, int from, int to) {
    Records records = table.records;
    int hash = records.get(from, HASH);
    int[] buckets = table.bucketArrayHolding(hash);
    int bucket = hash & (buckets.length - 1);
    int before = buckets[bucket];
    if (before == from) {
      buckets[bucket] = to;
      return;
    }
    while (records.get(before, CHAIN) != from) {
      before = records.get(before, CHAIN);
    }
    records.set(before, CHAIN, to);
  }
}
