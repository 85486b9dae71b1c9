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
    throw new UnsupportedOperationException(
        "exercise 1.1: return the handle of the key's entry, or NONE");
  }

  /// Exercise 1.1: adds an entry for a key that is not in the table, and returns its handle.
  public int insert(Slice key, Slice value) {
    stepBeforeChange();
    throw new UnsupportedOperationException(
        "exercise 1.1: add an entry for the key and return its handle");
  }

  /// Exercise 1.1: removes an entry and frees its memory. The handle may be reused afterwards.
  public void remove(int handle) {
    guard.changing(handle);
    stepBeforeChange();
    throw new UnsupportedOperationException("exercise 1.1: unlink the entry and free it");
  }

  /// Exercise 1.2: returns the bucket array that currently holds the entries with this hash.
  private int[] tableOf(int hashOfKey) {
    if (oldBuckets == null) {
      return buckets;
    }
    throw new UnsupportedOperationException(
        "exercise 1.2: return the array that holds this hash during a rehash");
  }

  /// Exercise 1.2: takes up to `steps` rehash steps, using `buckets`, `oldBuckets` and `moved`.
  ///
  /// @return whether a resize is in progress or due
  public boolean rehash(int steps) {
    throw new UnsupportedOperationException(
        "exercise 1.2: take up to steps rehash steps; return whether work remains");
  }

  /// Exercise 1.3: passes the handles at `cursor` to `visitor`. Neither may modify the table.
  ///
  /// @return the next cursor, or 0 if the scan is complete
  public long scan(long cursor, IntConsumer visitor) {
    throw new UnsupportedOperationException(
        "exercise 1.3: visit the cursor's entries and return the next cursor");
  }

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
