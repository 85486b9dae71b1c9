package dev.rediscover.store;

import dev.rediscover.bytes.Slice;
import dev.rediscover.store.KeyspaceListener.Removal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

/// The part of [Keyspace] that no exercise teaches: installing hooks, values that are objects,
/// moving keys, iteration and memory statistics.
///
/// It is a superclass for the same reason as [AbstractDict].
@NullMarked
public abstract class AbstractKeyspace {
  /// The default length limit of a string: 512 MiB.
  public static final int STRING_BYTES_MAX = 512 << 20;

  private static final int RANDOM_TRIES = 100;
  private static final int RELEASE_AT_ONCE = 100;

  final Dict dict;

  /// The value of each record that does not hold a string.
  final ObjectColumn<Value> objects = new ObjectColumn<>();

  int stringBytesMax = STRING_BYTES_MAX;

  Expiry expiry = Expiry.NEVER;
  Eviction eviction = Eviction.NONE;
  KeyspaceListener listener = KeyspaceListener.NONE;
  KeyIndex index = KeyIndex.NONE;

  private final SpareInts spareInts;

  /// The size of each object when it was last counted, in words of 8 bytes, capped at 16 GiB.
  private final IntColumn countedWords = new IntColumn();

  /// The sum of [#countedWords], in bytes.
  private long objectBytes;

  /// Objects that no key holds any more, but that have not freed all of their memory.
  private final Deque<Value> dropped = new ArrayDeque<>();

  /// The sum of the sizes of the [#dropped] objects.
  private long droppedBytes;

  AbstractKeyspace(Dict dict) {
    this.dict = dict;
    this.spareInts = new SpareInts(dict.records());
  }

  public abstract int find(Slice key);

  public abstract void remove(int handle, Removal why);

  /// Stores a string under a key, without touching its TTL or calling `listener.changed`.
  abstract int writeArrivingValue(Slice key, Slice value);

  final Dict dict() {
    return dict;
  }

  /// Returns an empty table for a large value, with the same arena and seed.
  ///
  /// @param spareInts how many fields each of its records has for the caller
  public final Dict newTable(int spareInts) {
    return dict.sibling(spareInts);
  }

  /// Returns the fields of each record that other classes may use.
  public final SpareInts spareInts() {
    return spareInts;
  }

  public final Expiry expiry() {
    return expiry;
  }

  public final Eviction eviction() {
    return eviction;
  }

  public final KeyIndex index() {
    return index;
  }

  /// Installs expiration. The keyspace must be empty.
  public final void plugIn(Expiry deadlines) {
    requireEmpty();
    expiry = deadlines;
  }

  /// Installs an eviction policy and reports every existing key to it as added. Does not allocate.
  public final void plugIn(Eviction policy) {
    eviction = policy;
    for (int handle = 1; handle <= highestRecord(); handle++) {
      if (isRecord(handle)) {
        policy.added(handle);
      }
    }
  }

  /// Installs a secondary index. The keyspace must be empty.
  public final void plugIn(KeyIndex another) {
    requireEmpty();
    index = another;
  }

  /// Installs the listener.
  public final void plugIn(KeyspaceListener hearer) {
    listener = hearer;
  }

  /// Installs a guard, which is notified before a record changes. Code that modifies an object in
  /// place must call [#changing(int)] first.
  public final void plugIn(RecordGuard watcher) {
    dict.plugIn(watcher);
  }

  /// Returns whether a guard is installed.
  @SuppressWarnings("ReferenceEquality") // NONE is a sentinel.
  public final boolean isGuarded() {
    return dict.guard() != RecordGuard.NONE;
  }

  /// Notifies the guard that a record is about to change.
  public final void changing(int handle) {
    dict.changing(handle);
  }

  /// Sets the length limit of a string, which is Redis' `proto-max-bulk-len`.
  ///
  /// @param bytesMax at most [#STRING_BYTES_MAX]
  public final void limitStrings(int bytesMax) {
    stringBytesMax = bytesMax;
  }

  /// Takes over the limits and the listener of a keyspace that is being discarded. The listener is
  /// told that all keys were removed.
  final void takeOverFrom(AbstractKeyspace discarded) {
    discarded.listener.cleared();
    listener = discarded.listener;
    stringBytesMax = discarded.stringBytesMax;
    discarded.listener = KeyspaceListener.NONE;
  }

  private void requireEmpty() {
    if (dict.size() != 0) {
      throw new IllegalStateException("the keyspace holds " + dict.size() + " keys already");
    }
  }

  /// Returns the heap bytes of the keys and values, including their overhead.
  public final long usedBytes() {
    long objectsBytes = objectBytes + objects.bytes() + countedWords.bytes();
    long tableBytes = dict.usedBytes() + dict.receivedBytes;
    return tableBytes + objectsBytes + expiry.bytes() + eviction.bytes() + index.bytes();
  }

  /// Returns the heap bytes of one key and its value.
  public final long usedBytes(int handle) {
    Value object = objects.get(handle);
    return dict.usedBytes(handle) + (object == null ? 0 : object.bytes());
  }

  /// Returns the part of [#usedBytes()] that serves lookup, expiration and eviction.
  public final long overheadBytes() {
    return dict.overheadBytes() + expiry.bytes() + eviction.bytes() + index.bytes();
  }

  /// Returns the bytes of one record, without its key and value.
  public final int recordBytes() {
    return dict.records().recordBytes();
  }

  /// Returns a key's handle, or [Keyspace#NONE]. Neither counts an access nor checks the TTL.
  public final int record(Slice key) {
    return dict.find(key);
  }

  /// Returns whether a handle names a record, which may have expired.
  public final boolean isRecord(int handle) {
    return dict.isLive(handle);
  }

  /// Returns the highest handle used since the keyspace was last cleared. A walk from 1 to this
  /// handle meets every record, even if the table is resized meanwhile: see [#isRecord(int)].
  public final int highestRecord() {
    return dict.records().highest();
  }

  /// Prefetches the records, cells and deadlines of some keys: see [Dict#touch(Slice[], int)].
  public final int touch(Slice[] keys, int count) {
    int sum = dict.touch(keys, count);
    for (int i = expiry.size() == 0 ? count : 0; i < count; i++) {
      int handle = dict.touchedRecord(i);
      sum += handle == Dict.NONE ? 0 : (int) expiry.deadlineMillis(handle);
    }
    return sum;
  }

  /// Returns whether APPEND or SETRANGE has modified the string since it was set, which changes the
  /// encoding that Redis reports.
  public final boolean isChangedInPart(int handle) {
    return dict.isChangedInPart(handle);
  }

  /// Points `into` at a record's key and returns it.
  public final Slice key(int handle, Slice into) {
    return dict.key(handle, into);
  }

  public final ValueType type(int handle) {
    Value object = objects.get(handle);
    return object == null ? ValueType.STRING : object.type();
  }

  /// Returns a record's object, or null if it holds a string. The result is unmarked because most
  /// callers have already checked the type.
  ///
  /// For a packed value (see [Packable]) it is a copy, so a caller that modifies it must pass it to
  /// [#writeBack(int, Packable)].
  @NullUnmarked
  public final Value object(int handle) {
    Value object = objects.get(handle);
    return object instanceof Packable.Format format
        ? format.unpack().apply(dict.value(handle, new Slice()))
        : object;
  }

  /// Returns whether a record's value is packed into its cell.
  public final boolean isPacked(int handle) {
    return objects.get(handle) instanceof Packable.Format;
  }

  /// Stores an object under a key, clears the TTL and returns the handle.
  public final int put(Slice key, Value object) {
    Slice bytes = new Slice();
    Value format = object instanceof Packable packable ? packable.pack(bytes) : null;
    int handle = writeArrivingValue(key, bytes);
    return arrive(handle, format == null ? object : format, Expiry.NO_DEADLINE);
  }

  /// Resizes a record's string and points `into` at it, so that the caller can modify it in place.
  /// Does not notify the listener.
  public final Slice writableString(int handle, int length, Slice into) {
    dict.resizeValue(handle, length);
    return dict.value(handle, into);
  }

  /// Stores a record's modified value, packed if it is small enough. Does not notify the listener.
  @SuppressWarnings("ReferenceEquality") // The question is whether the record holds this instance.
  public final void writeBack(int handle, Packable value) {
    Slice bytes = new Slice();
    Value format = value.pack(bytes);
    Value stored = format == null ? value : format;
    boolean isReplaced = stored != objects.get(handle);
    if (format != null || isReplaced) {
      dict.setValue(handle, bytes);
    }
    if (isReplaced) {
      objects.set(handle, stored);
      countObject(handle, stored.bytes());
    }
  }

  /// Recounts the size of an object that was modified in place, and notifies the listener.
  public final void objectChanged(int handle) {
    countObject(handle, objects.get(handle).bytes());
    listener.changed(dict.key(handle, new Slice()));
  }

  /// RENAME: moves a value and its TTL to another key, which it overwrites.
  ///
  /// @return whether `from` existed
  public final boolean rename(Slice from, Slice to) {
    int old = find(from);
    if (old == Dict.NONE) {
      return false;
    }
    if (!from.equals(to)) {
      moveTo(old, this, to);
    }
    return true;
  }

  /// Returns whether a record's string is large, and stays where it is when it moves to this key.
  public final boolean movesWithoutCopy(int handle, Slice key) {
    return dict.canHandOver(handle, dict, key);
  }

  /// Moves a record's value and TTL to a key of this or another keyspace.
  final void moveTo(int handle, AbstractKeyspace target, Slice key) {
    Value object = detachObject(handle);
    int moved;
    if (dict.canHandOver(handle, target.dict, key)) {
      moved = target.writeArrivingValue(key, new Slice());
      dict.handOver(handle, target.dict, moved);
    } else {
      moved = copyString(handle, target, key);
    }
    target.arrive(moved, object, expiry.deadlineMillis(handle));
    remove(handle, Removal.DELETED);
  }

  /// Copies a record's value and TTL to a key of this or another keyspace.
  ///
  /// @return the copy's handle
  final int copyTo(int handle, AbstractKeyspace target, Slice key) {
    Value object = objects.get(handle);
    Value copy = object == null ? null : object.copy();
    return target.arrive(copyString(handle, target, key), copy, expiry.deadlineMillis(handle));
  }

  /// Copies a record's string or packed value, and returns the copy's handle.
  private int copyString(int handle, AbstractKeyspace target, Slice key) {
    int copy = target.writeArrivingValue(key, dict.value(handle, new Slice()));
    if (isChangedInPart(handle)) {
      target.dict.resizeValue(copy, dict.valueLength(handle));
    }
    return copy;
  }

  /// Completes a record whose string is written: sets its object and deadline.
  private int arrive(int handle, @Nullable Value object, long deadlineMillis) {
    if (object != null) {
      objects.set(handle, object);
      countObject(handle, object.bytes());
    }
    setDeadlineMillis(handle, deadlineMillis);
    return handle;
  }

  /// Sets a record's deadline, or removes it if that is [Expiry#NO_DEADLINE].
  public final void setDeadlineMillis(int handle, long deadlineMillis) {
    changing(handle);
    if (deadlineMillis == Expiry.NO_DEADLINE) {
      expiry.clear(handle);
    } else {
      expiry.setDeadlineMillis(handle, deadlineMillis);
    }
    listener.changed(dict.key(handle, new Slice()));
  }

  /// Removes all keys.
  public final void clear() {
    dict.guard().clearing();
    listener.cleared();
    index.cleared();
    dict.forEach(handle -> {
      eviction.removed(handle);
      expiry.clear(handle);
      dropObject(handle);
    });
    dict.clear();
  }

  /// Like [Dict#scan(long, IntConsumer)], but leaves out expired keys.
  public final long scan(long cursor, IntConsumer visitor) {
    return dict.scan(
        cursor,
        handle -> {
          if (!expiry.isDead(handle)) {
            visitor.accept(handle);
          }
        });
  }

  /// Visits every record, expired or not, in no order. The visitor must not modify the keyspace.
  public final void forEach(IntConsumer visitor) {
    dict.forEach(visitor);
  }

  /// Returns a random record, expired or not, or [Keyspace#NONE] if there is none.
  public final int randomRecord(RandomGenerator random) {
    return dict.random(random);
  }

  /// Returns a random live key, or [Keyspace#NONE]. Removes the expired keys that it draws.
  public final int random(RandomGenerator random) {
    int handle = dict.random(random);
    // A replica can't remove expired keys, so it gives up after a number of tries.
    for (int tries = 0; handle != Dict.NONE && expiry.isDead(handle); tries++) {
      if (!expiry.keepsTheDead()) {
        remove(handle, Removal.EXPIRED);
      } else if (tries == RANDOM_TRIES) {
        return handle;
      }
      handle = dict.random(random);
    }
    return handle;
  }

  final @Nullable Value detachObject(int handle) {
    Value object = objects.get(handle);
    if (object != null) {
      changing(handle);
      objects.set(handle, null);
      countObject(handle, 0);
    }
    return object;
  }

  /// Releases the record's object, if it has one.
  final void dropObject(int handle) {
    Value object = detachObject(handle);
    if (object != null) {
      drop(object);
    }
  }

  /// Frees part of an unused object's memory, and leaves the rest to [#release(int)].
  public final void drop(Value object) {
    if (object.release(RELEASE_AT_ONCE)) {
      dropped.add(object);
      droppedBytes += object.bytes();
    }
  }

  /// Continues to free the memory of large objects that were dropped.
  ///
  /// @param steps the maximum number of cells to free
  /// @return whether more steps remain
  public final boolean release(int steps) {
    for (int left = steps; left > 0 && !dropped.isEmpty(); left -= RELEASE_AT_ONCE) {
      Value first = dropped.getFirst();
      droppedBytes -= first.bytes();
      if (first.release(Math.min(left, RELEASE_AT_ONCE))) {
        droppedBytes += first.bytes();
      } else {
        dropped.removeFirst();
      }
    }
    return !dropped.isEmpty();
  }

  /// Returns the heap bytes that [#release(int)] has yet to free. They are not in [#usedBytes()].
  public final long droppedBytes() {
    return droppedBytes;
  }

  /// Presizes an empty keyspace for a bulk load, so that its table need not grow step by step.
  ///
  /// @param keys how many are expected, or 0 when the load has ended
  public final void expect(long keys) {
    dict.expect(keys);
  }

  /// Continues a resize of the table: see [Dict#rehash(int)].
  ///
  /// @return whether more steps remain
  public final boolean rehash(int steps) {
    return !dict.isExpecting() && dict.rehash(steps);
  }

  /// Returns the figures of DEBUG HTSTATS. Visits every record.
  public final TableStatistics tableStatistics() {
    return new TableStatistics(
        dict.size(), dict.bucketCount(), dict.bucketsLeft(), dict.longestChain());
  }

  final void countObject(int handle, long bytes) {
    int words = (int) Math.min((bytes + Long.BYTES - 1) / Long.BYTES, Integer.MAX_VALUE);
    objectBytes += (long) Long.BYTES * (words - countedWords.get(handle));
    countedWords.set(handle, words);
  }

  /// Checks the invariants, for tests.
  ///
  /// @throws AssertionError if one is violated
  public final void checkInvariants() {
    dict.checkInvariants();
    long[] bytes = {0};
    dict.forEach(handle -> bytes[0] += (long) Long.BYTES * countedWords.get(handle));
    if (bytes[0] != objectBytes) {
      throw new AssertionError(
          String.format(
              Locale.ROOT, "the objects take %d bytes, counted are %d", bytes[0], objectBytes));
    }
    if (dropped.stream().mapToLong(Value::bytes).sum() != droppedBytes) {
      throw new AssertionError("the dropped objects do not take " + droppedBytes + " bytes");
    }
  }

  /// The first 20 keys by handle, expired or not.
  @Override
  public String toString() {
    var keys = new StringJoiner(", ", "Keyspace[size=" + dict.size() + ", keys={", "}]");
    IntStream.rangeClosed(1, highestRecord())
        .filter(handle -> dict.isLive(handle))
        .limit(20)
        .forEach(handle -> keys.add(handle + "=" + key(handle, new Slice())));
    return keys.toString();
  }
}
