package dev.rediscover.store;

import dev.rediscover.bytes.SipHash;
import dev.rediscover.bytes.Slice;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The part of [Dict] that no exercise teaches: snapshot hooks, presizing, prefetching, sampling
/// and incremental freeing.
///
/// It is a superclass and not a delegate, so a table remains one object and a lookup follows no
/// extra pointer.
@NullMarked
public abstract class AbstractDict {
  /// The maximum number of keys in one call to [#touch(Slice[], int)].
  public static final int TOUCH_MAX = 64;

  /// The index of a record's first field that other classes may use: see [#records()].
  public static final int SPARE = 3;

  /// The field of a record that holds the next handle in its chain.
  static final int CHAIN = 0;

  /// The field of a record that holds its key's hash.
  static final int HASH = 1;

  /// The field of a record that holds the address of its cell.
  static final int CELL = 2;

  /// A random draw misses the CPU cache, so it is charged as this many steps of a walk.
  private static final int HANDLES_PER_DRAW = 16;

  /// Limits the buckets that an announced key count can allocate to 16 MiB.
  private static final int EXPECTED_MAX = (1 << 22) - 1;

  /// The memory that holds the keys and values.
  final ByteArena arena;

  final SipHash hash;

  /// The fields of every record, by handle.
  final Records records;

  /// The smallest and the largest number of buckets.
  final int bucketsMin;

  final int bucketsMax;

  /// Is notified before a record changes, so that a snapshot can save it first.
  RecordGuard guard = RecordGuard.NONE;

  /// The key count announced with [#expect(long)].
  int expected;

  /// The bytes of the cells that [#handOver] has added to this table, less those that it has taken.
  long receivedBytes;

  /// How many handles [#release(int)] has processed.
  private int released;

  private boolean held;

  /// Created on first use, because most tables are never prefetched.
  private int @Nullable [] prefetchHashes;

  private int @Nullable [] prefetchTouched;

  AbstractDict(ByteArena arena, SipHash hash, int spareInts, int bucketsMin, int bucketsMax) {
    this.arena = arena;
    this.hash = hash;
    this.records = new Records(SPARE + spareInts, arena.pool());
    this.bucketsMin = bucketsMin;
    this.bucketsMax = bucketsMax;
  }

  public abstract int size();

  public abstract boolean isLive(int handle);

  public abstract int insert(Slice key, Slice value);

  abstract int hashOf(Slice key);

  abstract void freeCell(int cell);

  /// Returns the bucket array that currently holds the records with this hash.
  abstract int[] bucketArrayHolding(int hashOfKey);

  /// Replaces the buckets of an empty table with `count` new ones.
  abstract void resetBucketArrays(int count);

  /// Returns the records, for classes that keep their own fields in them, from [#SPARE] on.
  public final Records records() {
    return records;
  }

  /// Installs a guard. While there is one, [#release(int)] frees nothing.
  final void plugIn(RecordGuard watcher) {
    guard = watcher;
  }

  final RecordGuard guard() {
    return guard;
  }

  /// Calls [#insert(Slice, Slice)] and notifies the guard.
  public final int add(Slice key, Slice value) {
    int handle = insert(key, value);
    guard.added(handle);
    return handle;
  }

  /// Notifies the guard that a record's spare fields are about to change.
  public final void changing(int handle) {
    guard.changing(handle);
  }

  /// Returns the bytes that one record takes, including its key and value.
  public final long usedBytes(int handle) {
    return (long) Integer.BYTES
        + records.recordBytes()
        + arena.costBytes(records.get(handle, CELL));
  }

  /// Returns whether the value was resized in place since it was last set as a whole.
  public final boolean isChangedInPart(int handle) {
    return Cell.isChangedInPart(arena, records.get(handle, CELL));
  }

  /// Returns whether [#handOver] can move a record's value to this key of `target`.
  @SuppressWarnings("ReferenceEquality") // An address is valid only in its own arena.
  final boolean canHandOver(int handle, AbstractDict target, Slice key) {
    return arena == target.arena && Cell.canReplaceKey(arena, records.get(handle, CELL), key);
  }

  /// Moves a large value to the record `to` of `target` without a copy, and leaves an empty one.
  final void handOver(int handle, AbstractDict target, int to) {
    changing(handle);
    int cell = records.get(handle, CELL);
    int empty = Cell.allocate(arena, Cell.key(arena, cell, new Slice()), 0, 0);
    int replaced = target.records.get(to, CELL);
    Cell.replaceKey(arena, cell, Cell.key(arena, replaced, new Slice()));
    records.set(handle, CELL, empty);
    receivedBytes += arena.costBytes(empty) - arena.costBytes(cell);
    target.records.set(to, CELL, cell);
    target.receivedBytes += arena.costBytes(cell);
    target.freeCell(replaced);
  }

  /// Allocates the buckets for a bulk load into an empty table, which then keeps its size until it
  /// holds that many keys. Beyond [#EXPECTED_MAX] keys it grows as usual.
  ///
  /// @param keys how many are expected, or 0 when the load has ended
  final void expect(long keys) {
    expected = 0;
    if (size() == 0 && keys > 0 && bucketsMin != bucketsMax) {
      expected = (int) Math.min(keys, EXPECTED_MAX);
      resetBucketArrays(Math.max(bucketsMin, Integer.highestOneBit(expected) * 2));
    }
  }

  /// Returns whether resizing is suspended because more keys are expected.
  final boolean isExpecting() {
    return size() < expected;
  }

  /// Prefetches the memory that lookups of these keys will read.
  ///
  /// One lookup waits for three loads in a row: the bucket, the record and the cell. Here each kind
  /// of load is started for all keys before the first result is needed, so the processor overlaps
  /// them. Only the first two records of a chain are examined, because longer chains are rare.
  ///
  /// @param count how many keys, at most [#TOUCH_MAX]
  /// @return a meaningless number, which the caller must store or the compiler removes the loads
  public final int touch(Slice[] keys, int count) {
    int[] hashes = prefetchHashes;
    int[] touched = prefetchTouched;
    if (hashes == null || touched == null) {
      hashes = new int[TOUCH_MAX];
      touched = new int[TOUCH_MAX];
      prefetchHashes = hashes;
      prefetchTouched = touched;
    }
    // Hashing has its own loop, because the processor overlaps only loads that are close together.
    for (int i = 0; i < count; i++) {
      hashes[i] = hashOf(keys[i]);
    }
    for (int i = 0; i < count; i++) {
      int[] table = bucketArrayHolding(hashes[i]);
      touched[i] = table[hashes[i] & (table.length - 1)];
    }
    for (int i = 0; i < count; i++) {
      // The record of NONE exists and is all zeros, so an empty bucket needs no test.
      int first = touched[i];
      // A mask selects the record, because a mispredicted branch would wait for the load.
      int difference = records.get(first, HASH) ^ hashes[i];
      int differs = (difference | -difference) >> 31;
      touched[i] = (first & ~differs) | (records.get(first, CHAIN) & differs);
    }
    int[] cells = hashes;
    for (int i = 0; i < count; i++) {
      cells[i] = records.get(touched[i], CELL);
    }
    int sum = 0;
    for (int i = 0; i < count; i++) {
      sum += cells[i] == ByteArena.NOWHERE ? 0 : arena.touch(cells[i]);
    }
    return sum;
  }

  /// The record that the last [#touch] prefetched for one of its keys, or `NONE`.
  final int touchedRecord(int index) {
    return Objects.requireNonNull(prefetchTouched)[index];
  }

  /// Frees the cells of up to `steps` records of a table that is no longer used. If the table has a
  /// guard, this frees nothing and [#isHeld()] becomes true.
  ///
  /// @return whether more steps remain
  @SuppressWarnings("ReferenceEquality") // NONE is a sentinel.
  public final boolean release(int steps) {
    if (guard != RecordGuard.NONE) {
      held = true;
      return false;
    }
    for (int step = 0; step < steps && released < records.highest(); step++) {
      int handle = records.highest() - released;
      released++;
      if (isLive(handle)) {
        freeCell(records.get(handle, CELL));
      }
    }
    if (released < records.highest()) {
      return true;
    }
    records.clear();
    return false;
  }

  /// Returns whether only the guard still needs this table.
  public final boolean isHeld() {
    return held;
  }

  /// Returns a record chosen uniformly at random, or [Dict#NONE] if the table is empty.
  ///
  /// It draws handles until one is live. If that takes about as long as a walk over all handles,
  /// it draws a rank instead and walks to it.
  public final int random(RandomGenerator random) {
    if (size() == 0) {
      return Records.NONE;
    }
    int highest = records.highest();
    for (int tries = 1 + highest / HANDLES_PER_DRAW; tries > 0; tries--) {
      int handle = 1 + random.nextInt(highest);
      if (isLive(handle)) {
        return handle;
      }
    }
    int handle = Records.NONE;
    for (int rank = random.nextInt(size()); rank >= 0; ) {
      handle++;
      rank -= isLive(handle) ? 1 : 0;
    }
    return handle;
  }

  /// Returns the length of the longest chain. Visits every record.
  public final int longestChain() {
    int longest = 0;
    for (int handle = 1; handle <= records.highest(); handle++) {
      if (isLive(handle)) {
        int hashOfKey = records.get(handle, HASH);
        int[] table = bucketArrayHolding(hashOfKey);
        if (table[hashOfKey & (table.length - 1)] == handle) {
          longest = Math.max(longest, lengthOfChainFrom(handle));
        }
      }
    }
    return longest;
  }

  private int lengthOfChainFrom(int first) {
    int length = 0;
    for (int at = first; at != Records.NONE; at = records.get(at, CHAIN)) {
      length++;
    }
    return length;
  }

  @Override
  public String toString() {
    return "Dict[size=" + size() + "]";
  }
}
