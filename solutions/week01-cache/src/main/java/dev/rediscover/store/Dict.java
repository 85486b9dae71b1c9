package dev.rediscover.store;

import dev.rediscover.bytes.SipHash;
import dev.rediscover.bytes.Slice;
import java.util.function.IntConsumer;

/// A hash table with separate chaining. An entry is identified by an `int`, its handle.
///
/// The inherited field `entries` has `create(key, value)`, `free(handle)`, `hash(handle)`,
/// `hasKey(handle, key)`, `next(handle)` and `setNext(handle, next)`.
public class Dict extends DictBase {
  /// Exercise 1.1: returns the handle of the key's entry, or [#NONE]. Does not modify the table.
  public int find(Slice key) {
    // exercise 1.1 begin: return the handle of the key's entry, or NONE
    int hashOfKey = hashOf(key);
    int[] table = tableOf(hashOfKey);
    int handle = table[hashOfKey & (table.length - 1)];
    while (handle != NONE && !(entries.hash(handle) == hashOfKey && entries.hasKey(handle, key))) {
      handle = entries.next(handle);
    }
    return handle;
    // exercise 1.1 end
  }

  /// Exercise 1.1: adds an entry for a key that is not in the table, and returns its handle.
  public int insert(Slice key, Slice value) {
    stepBeforeChange();
    // exercise 1.1 begin: add an entry for the key and return its handle
    int handle = entries.create(key, value);
    pushFirst(tableOf(entries.hash(handle)), handle);
    return handle;
    // exercise 1.1 end
  }

  /// Exercise 1.1: removes an entry and frees its memory. The handle may be reused afterwards.
  public void remove(int handle) {
    guard.changing(handle);
    stepBeforeChange();
    // exercise 1.1 begin: unlink the entry and free it
    int[] table = tableOf(entries.hash(handle));
    int bucket = entries.hash(handle) & (table.length - 1);
    int next = entries.next(handle);
    if (table[bucket] == handle) {
      table[bucket] = next;
    } else {
      int before = table[bucket];
      while (entries.next(before) != handle) {
        before = entries.next(before);
      }
      entries.setNext(before, next);
    }
    entries.free(handle);
    // exercise 1.1 end
  }

  // solution 1.1 begin
  private void pushFirst(int[] table, int handle) {
    int bucket = entries.hash(handle) & (table.length - 1);
    entries.setNext(handle, table[bucket]);
    table[bucket] = handle;
  }

  // solution 1.1 end

  /// Exercise 1.2: returns the bucket array that currently holds the entries with this hash.
  private int[] tableOf(int hashOfKey) {
    if (oldBuckets == null) {
      return buckets;
    }
    // exercise 1.2 begin: return the array that holds this hash during a rehash
    boolean wasMoved = (hashOfKey & (oldBuckets.length - 1)) < moved;
    return wasMoved ? buckets : oldBuckets;
    // exercise 1.2 end
  }

  /// Exercise 1.2: takes up to `steps` rehash steps, using `buckets`, `oldBuckets` and `moved`.
  ///
  /// @return whether a resize is in progress or due
  public boolean rehash(int steps) {
    // exercise 1.2 begin: take up to steps rehash steps; return whether work remains
    for (int step = 0; step < steps; step++) {
      if (isRehashing()) {
        moveBucket();
      } else if (bucketsWanted() != buckets.length) {
        beginRehash(bucketsWanted());
      } else {
        break;
      }
    }
    return isRehashing() || bucketsWanted() != buckets.length;
    // exercise 1.2 end
  }

  // solution 1.2 begin
  private int bucketsWanted() {
    if (size() >= buckets.length) {
      return buckets.length < bucketsMax ? buckets.length * 2 : buckets.length;
    }
    if ((long) size() * SHRINK_AT_ONE_IN <= buckets.length) {
      return Math.max(bucketsMin, Integer.highestOneBit(Math.max(1, size())) * 2);
    }
    return buckets.length;
  }

  private void beginRehash(int newLength) {
    oldBuckets = size() == 0 ? null : buckets;
    buckets = new int[newLength];
    moved = 0;
  }

  private void moveBucket() {
    // Bounded: in a table that shrinks there may be millions of empty buckets in a row.
    for (int empty = 0; empty < EMPTY_BUCKETS_PASSED; empty++) {
      if (moved == oldBuckets.length || oldBuckets[moved] != NONE) {
        break;
      }
      moved++;
    }
    if (moved < oldBuckets.length) {
      int handle = oldBuckets[moved];
      oldBuckets[moved] = NONE;
      moved++;
      while (handle != NONE) {
        int next = entries.next(handle);
        pushFirst(buckets, handle);
        handle = next;
      }
    }
    if (moved == oldBuckets.length) {
      oldBuckets = null;
    }
  }

  // solution 1.2 end

  /// Exercise 1.3: passes the handles at `cursor` to `visitor`. Neither may modify the table.
  ///
  /// @return the next cursor, or 0 if the scan is complete
  public long scan(long cursor, IntConsumer visitor) {
    // exercise 1.3 begin: visit the cursor's entries and return the next cursor
    /*
     * A bucket of a small table is split over the buckets of a larger one that have the same low
     * bits. Counting with the bits reversed (the highest bit is the fastest) visits all those with
     * the same low bits one after the other, so whatever was visited stays visited when the table
     * grows or shrinks (Noordhuis, dictScan in Redis' dict.c).
     */
    if (!isRehashing()) {
      visit(buckets, cursor, visitor);
      return nextCursor(cursor, buckets.length);
    }
    int[] small = buckets.length < oldBuckets.length ? buckets : oldBuckets;
    int[] big = small == buckets ? oldBuckets : buckets;
    visit(small, cursor, visitor);
    do {
      visit(big, cursor, visitor);
      cursor = nextCursor(cursor, big.length);
    } while ((cursor & (big.length - 1) & -small.length) != 0);
    return cursor;
    // exercise 1.3 end
  }

  // solution 1.3 begin
  private void visit(int[] table, long cursor, IntConsumer visitor) {
    int handle = table[(int) cursor & (table.length - 1)];
    while (handle != NONE) {
      int next = entries.next(handle);
      visitor.accept(handle);
      handle = next;
    }
  }

  private static long nextCursor(long cursor, int tableLength) {
    // The bits above the table's are set, so that the carry runs through them.
    return Long.reverse(Long.reverse(cursor | -tableLength) + 1);
  }

  // solution 1.3 end

  // The rest of this file is given.

  public Dict(ByteArena arena, SipHash hash, int spareInts) {
    this(arena, hash, spareInts, BUCKETS_MIN, BUCKETS_MAX);
  }

  Dict(ByteArena arena, SipHash hash, int spareInts, int bucketsMin, int bucketsMax) {
    super(arena, hash, spareInts, bucketsMin, bucketsMax);
  }

  static Dict ofFixedSize(ByteArena arena, SipHash hash, int bucketCount) {
    return new Dict(arena, hash, 0, bucketCount, bucketCount);
  }

  /// An empty table with the same arena and seed.
  public Dict sibling(int spareInts) {
    return new Dict(arena, hash, spareInts);
  }

  private void stepBeforeChange() {
    if (bucketsMin != bucketsMax && !isExpecting()) {
      rehash(1);
    }
  }

  @Override
  int[] bucketArrayHolding(int hashOfKey) {
    return tableOf(hashOfKey);
  }
}
