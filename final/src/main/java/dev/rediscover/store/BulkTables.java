package dev.rediscover.store;

import static dev.rediscover.store.AbstractDict.CELL;
import static dev.rediscover.store.AbstractDict.CHAIN;
import static dev.rediscover.store.AbstractDict.HASH;

import dev.rediscover.bytes.Slice;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Fills and compares the tables of collections without repeated resizing or hashing.
///
/// Thread: engine.
@NullMarked
public final class BulkTables {
  /// Limits the buckets that a corrupted count can allocate to 1 MiB.
  private static final int PRESIZED_MAX = 1 << 18;

  private BulkTables() {}

  /// Gives an empty table the buckets for this many entries, and runs the code that adds them.
  ///
  /// @param table null for a compact collection
  public static void presized(@Nullable Dict table, long entries, Runnable fill) {
    if (table == null) {
      fill.run();
      return;
    }
    table.expect(Math.min(entries, PRESIZED_MAX) - 1);
    fill.run();
    table.expect(0);
  }

  /// Returns whether a table has the key of another table's entry. A miss rarely reads any key.
  @SuppressWarnings("ReferenceEquality") // Sibling tables share the instance.
  public static boolean contains(Dict table, Dict from, int handle) {
    if (table.hash != from.hash) {
      return table.find(from.key(handle, new Slice())) != Dict.NONE;
    }
    int hash = from.records.get(handle, HASH);
    int[] buckets = table.bucketArrayHolding(hash);
    int at = buckets[hash & (buckets.length - 1)];
    while (at != Dict.NONE
        && !(table.entries.hash(at) == hash
            && table.entries.hasKey(at, from.key(handle, new Slice())))) {
      at = table.entries.next(at);
    }
    return at != Dict.NONE;
  }

  /// Copies an entry with its hash to a sibling table that lacks its key, and returns the new one.
  public static int copy(Dict from, int handle, Dict to) {
    if (!to.isExpecting()) {
      to.rehash(1);
    }
    Slice value = from.value(handle, new Slice());
    int cell = to.newCell(from.key(handle, new Slice()), value.length(), 0);
    Cell.setValue(to.arena, cell, value);
    int copy = to.records.allocate();
    int hash = from.records.get(handle, HASH);
    int[] buckets = to.bucketArrayHolding(hash);
    to.records.set(copy, HASH, hash);
    to.records.set(copy, CELL, cell);
    to.records.set(copy, CHAIN, buckets[hash & (buckets.length - 1)]);
    buckets[hash & (buckets.length - 1)] = copy;
    return copy;
  }
}
