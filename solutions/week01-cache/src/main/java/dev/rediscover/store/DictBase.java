package dev.rediscover.store;

import dev.rediscover.bytes.SipHash;
import dev.rediscover.bytes.Slice;
import java.util.Locale;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The given half of [Dict]: its fields, access to keys and values, and the invariant checks.
///
/// ```
///   buckets            records, by handle                     arena
///   +---+      +-------+------+------+------------+
///   | 0 |      | chain | hash | cell | spare ...  |
///   | 7-+----> |   3   | 9f.. |   *--+------------+--->  | key | value |
///   | 0 |      +---+---+------+------+------------+
///   | : |          +----> record 3, the next with the same bucket; 0 ends the chain
/// ```
///
/// A key and its value lie in one [Cell] of the arena. The record is named by its handle until it
/// is removed; overwriting a value, growing the table and moving the cell leave the handle alone.
///
/// The number of buckets is a power of two, so that the low bits of a hash name its bucket. It
/// grows and shrinks bit by bit: while it does there are two bucket arrays, each change moves the
/// records of a bucket from the old to the new one, and no single change moves them all.
///
/// Thread: engine. [Dict#find(Slice)] and the other questions change nothing, so many threads may
/// ask at once while none changes.
/// Invariant: a record is in exactly one chain: that of its hash in the new buckets, or in the old
/// ones if that old bucket was not moved yet.
@NullMarked
public abstract class DictBase extends AbstractDict {
  /// The handle of no record.
  public static final int NONE = Records.NONE;

  static final int BUCKETS_MIN = 4;
  static final int BUCKETS_MAX = 1 << 30;
  static final int SHRINK_AT_ONE_IN = 8;
  static final int EMPTY_BUCKETS_PASSED = 10;

  static final int ROOM_MAX = 1 << 20;

  /// For each bucket the first record of its chain, or [#NONE].
  int[] buckets;

  /// The buckets being left, or null if the table is not changing its size.
  int @Nullable [] oldBuckets;

  /// Old buckets below this one were moved.
  int moved;

  long cellBytes;

  final DictEntries entries = new DictEntries();

  DictBase(ByteArena arena, SipHash hash, int spareInts, int bucketsMin, int bucketsMax) {
    super(arena, hash, spareInts, bucketsMin, bucketsMax);
    this.buckets = new int[bucketsMin];
  }

  /// The entries of this table, as linked list nodes that are identified by handles. Each entry is
  /// a record in [Records] and a [Cell] in the arena.
  final class DictEntries {
    /// Creates an entry with the key's hash and copies of the key and value. It is in no chain yet.
    ///
    /// @return its handle
    int create(Slice key, Slice value) {
      int cell = newCell(key, value.length(), 0);
      Cell.setValue(arena, cell, value);
      int handle = records.allocate();
      records.set(handle, HASH, hashOf(key));
      records.set(handle, CELL, cell);
      return handle;
    }

    /// Frees an entry, which the caller must have unlinked from its chain.
    void free(int handle) {
      freeCell(cellOf(handle));
      records.free(handle);
    }

    /// Returns the stored hash of the entry's key.
    int hash(int handle) {
      return records.get(handle, HASH);
    }

    /// Returns whether the entry's key has the same bytes as `key`.
    boolean hasKey(int handle, Slice key) {
      return Cell.hasKey(arena, cellOf(handle), key);
    }

    /// Returns the handle of the next entry in the chain, or `NONE`.
    int next(int handle) {
      return records.get(handle, CHAIN);
    }

    /// Makes `next`, which may be `NONE`, the entry's successor.
    void setNext(int handle, int next) {
      records.set(handle, CHAIN, next);
    }

    private int cellOf(int handle) {
      int cell = records.get(handle, CELL);
      if (cell == ByteArena.NOWHERE) {
        throw new IllegalArgumentException(
            "handle " + handle + " is not an entry: it is NONE, or its entry has been freed");
      }
      return cell;
    }
  }

  /// How many keys there are.
  @Override
  public int size() {
    return records.live();
  }

  /// Bytes that the table takes on the heap: buckets, records in use, cells in use.
  public long usedBytes() {
    return overheadBytes() + cellBytes;
  }

  /// What of [#usedBytes()] holds no bytes of keys or values: buckets and records.
  public long overheadBytes() {
    long bucketCount = (long) buckets.length + (oldBuckets == null ? 0 : oldBuckets.length);
    return bucketCount * Integer.BYTES + (long) size() * records.recordBytes();
  }

  /// How many buckets there are, the old ones not counted.
  public int bucketCount() {
    return buckets.length;
  }

  /// Whether the number of buckets is changing: there are two arrays of them.
  public boolean isRehashing() {
    return oldBuckets != null;
  }

  /// How many old buckets were not moved yet.
  public int bucketsLeft() {
    return oldBuckets != null ? oldBuckets.length - moved : 0;
  }

  /// The 32-bit hash of a key.
  @Override
  int hashOf(Slice key) {
    return (int) hash.hash(key);
  }

  /// A cell with this key and no value yet, counted in the used bytes.
  ///
  /// @param room bytes that the value may grow by without a move: 0 for a new key
  int newCell(Slice key, int valueLength, int room) {
    int cell = Cell.allocate(arena, key, valueLength, room);
    cellBytes += arena.costBytes(cell);
    return cell;
  }

  /// Gives a cell back, and takes it out of the used bytes.
  @Override
  void freeCell(int cell) {
    cellBytes -= arena.costBytes(cell);
    arena.free(cell);
  }

  /// Points `into` at the record's key. Valid until the table changes.
  ///
  /// @return `into`
  public Slice key(int handle, Slice into) {
    return Cell.key(arena, records.get(handle, CELL), into);
  }

  /// Points `into` at the record's value. Valid until the table changes.
  ///
  /// @return `into`
  public Slice value(int handle, Slice into) {
    return Cell.value(arena, records.get(handle, CELL), into);
  }

  /// How many bytes the record's value has.
  public int valueLength(int handle) {
    return Cell.valueLength(arena, records.get(handle, CELL));
  }

  /// Overwrites the record's value, in place where it fits. The new value may lie in this table.
  public void setValue(int handle, Slice value) {
    guard.changing(handle);
    int cell = records.get(handle, CELL);
    if (Cell.fits(arena, cell, value.length())) {
      Cell.setValue(arena, cell, value);
      return;
    }
    int other = newCell(key(handle, new Slice()), value.length(), 0);
    Cell.setValue(arena, other, value);
    records.set(handle, CELL, other);
    // Only now: the new value may lie in the old cell.
    freeCell(cell);
  }

  /// Makes the record's value `length` bytes long: it keeps its first bytes, new ones are 0.
  ///
  /// Whoever appends once will append again, so a value that has to move gets room for as much
  /// again, up to 1 MiB (as Redis' `sds.c` does): a loop of appends then copies each byte a few
  /// times at most.
  public void resizeValue(int handle, int length) {
    guard.changing(handle);
    int cell = records.get(handle, CELL);
    if (!Cell.hasRoom(arena, cell, length)) {
      Slice value = value(handle, new Slice());
      int room = value.isEmpty() ? 0 : Math.min(length, ROOM_MAX);
      int bigger = newCell(key(handle, new Slice()), length, room);
      Cell.setValue(arena, bigger, value);
      records.set(handle, CELL, bigger);
      freeCell(cell);
      cell = bigger;
    }
    Cell.setValueLength(arena, cell, length);
  }

  /// Removes everything at once.
  public void clear() {
    forEach(handle -> freeCell(records.get(handle, CELL)));
    records.clear();
    resetBucketArrays(bucketsMin);
    expected = 0;
  }

  @Override
  void resetBucketArrays(int count) {
    buckets = new int[count];
    oldBuckets = null;
  }

  /// Shows every record, in no order. The visitor must not change the table.
  public void forEach(IntConsumer visitor) {
    for (int handle = 1; handle <= records.highest(); handle++) {
      if (isLive(handle)) {
        visitor.accept(handle);
      }
    }
  }

  /// Whether a handle names a record now.
  @Override
  public boolean isLive(int handle) {
    return handle != NONE && handle <= records.highest() && records.get(handle, CELL) != 0;
  }

  /// Checks what must always be true; for tests.
  ///
  /// @throws AssertionError if it is not
  public void checkInvariants() {
    int seen = countChains(buckets, 0);
    if (oldBuckets != null) {
      for (int bucket = 0; bucket < moved; bucket++) {
        check(oldBuckets[bucket] == NONE, "old bucket %d was moved but holds an entry", bucket);
      }
      seen += countChains(oldBuckets, moved);
    }
    check(seen == size(), "the chains hold %d entries, size() is %d", seen, size());
    long[] bytes = {-receivedBytes};
    forEach(handle -> bytes[0] += arena.costBytes(records.get(handle, CELL)));
    check(
        bytes[0] == cellBytes, "the cells take %d bytes, but cellBytes is %d", bytes[0], cellBytes);
  }

  @SuppressWarnings("ReferenceEquality") // It must be the same array.
  private int countChains(int[] table, int from) {
    int seen = 0;
    for (int bucket = from; bucket < table.length; bucket++) {
      for (int at = table[bucket]; at != NONE; at = records.get(at, CHAIN)) {
        check(isLive(at), "entry %d is in a chain but free", at);
        int hashOfKey = hashOf(key(at, new Slice()));
        check(records.get(at, HASH) == hashOfKey, "entry %d has another key's hash", at);
        check(bucketArrayHolding(hashOfKey) == table, "entry %d is in the wrong bucket array", at);
        int right = hashOfKey & (table.length - 1);
        check(right == bucket, "entry %d is in bucket %d instead of %d", at, bucket, right);
        seen++;
        check(seen <= size(), "a chain has a cycle, or more entries than size() = %d", size());
      }
    }
    return seen;
  }

  @SuppressWarnings("AnnotateFormatMethod") // Its annotation is not on the learner's class path.
  private static void check(boolean holds, String message, Object... arguments) {
    if (!holds) {
      throw new AssertionError(String.format(Locale.ROOT, message, arguments));
    }
  }

  /// Draws the bucket arrays and the chains, even if they are broken.
  @Override
  public String toString() {
    return new DictDrawing(this, buckets, oldBuckets, moved).draw();
  }
}
