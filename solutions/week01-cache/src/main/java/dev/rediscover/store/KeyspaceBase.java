package dev.rediscover.store;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.ReusedSlices;
import dev.rediscover.bytes.Slice;
import dev.rediscover.store.KeyspaceListener.Removal;
import org.jspecify.annotations.NullMarked;

/// The given half of [Keyspace]: lookup, writing and removal of a record, KEEPTTL and SETRANGE.
///
/// Every question about a key goes through [#find(Slice)] or [#peek(Slice)], so that a dead key is
/// dead on every path and a used one counts as used. Every change goes through one place each
/// (insert, write, remove), so that deadlines, eviction, listeners and memory stay in step.
///
/// Callers see keys, values and handles, never where bytes lie. A slice that a method fills is
/// valid until the next change; to that change it may still be given.
///
/// Thread: engine.
/// Invariant: a record has a deadline or an eviction entry only as long as it is live.
@NullMarked
public abstract class KeyspaceBase extends AbstractKeyspace {
  /// The handle of no key.
  public static final int NONE = Dict.NONE;

  final Slice removedKey = new Slice();
  final byte[] digits = new byte[Numbers.MAX_DIGITS];

  KeyspaceBase(Dict dict) {
    super(dict);
  }

  /// How many keys there are, dead ones that nobody has met yet included.
  public int size() {
    return dict.size();
  }

  /// Returns whether the table is being resized.
  public boolean isRehashing() {
    return dict.isRehashing();
  }

  /// Returns the size of the table's old buckets that have not been moved yet.
  public long rehashingBytes() {
    return (long) Integer.BYTES * dict.bucketsLeft();
  }

  /// Looks up a key like [#peek(Slice)], and reports a hit to the eviction policy as
  /// an access.
  ///
  /// @return the handle of a live key, or [#NONE]
  @Override
  public int find(Slice key) {
    int handle = peek(key);
    if (handle != NONE) {
      eviction.touched(handle);
    }
    return handle;
  }

  /// Looks up a key without counting an access. An expired key is treated as missing,
  /// and is removed unless [Expiry#keepsTheDead()].
  ///
  /// @return the handle of a live key, or [#NONE]
  public int peek(Slice key) {
    int handle = dict.find(key);
    if (handle == NONE || !expiry.isDead(handle)) {
      return handle;
    }
    if (!expiry.keepsTheDead()) {
      remove(handle, Removal.EXPIRED);
    }
    return NONE;
  }

  /// Whether there is such a key.
  public boolean exists(Slice key) {
    return peek(key) != NONE;
  }

  /// Points `into` at the string of a record.
  ///
  /// @return `into`
  /// @throws StoreException if it does not hold a string
  public Slice string(int handle, Slice into) {
    requireKey(handle);
    if (objects.get(handle) != null) {
      throw StoreException.wrongType();
    }
    return dict.value(handle, into);
  }

  /// SET KEEPTTL. Like [Keyspace#put(Slice, Slice)], but keeps the TTL.
  ///
  /// @return the key's handle
  /// @throws StoreException if the string is too long, in which case nothing changes
  public int putKeepingDeadline(Slice key, Slice value) {
    int handle = writeStringRecord(find(key), key, value);
    listener.changed(key);
    return handle;
  }

  /// Stores a string in an existing or a new record. Keeps the TTL and does not call
  /// `listener.changed`.
  ///
  /// @param handle the key's record, or [#NONE] to create one
  /// @return the key's handle
  /// @throws StoreException if the string is too long, in which case nothing changes
  int writeStringRecord(int handle, Slice key, Slice value) {
    requireLength(value.length());
    if (handle == NONE) {
      return insertStringRecord(key, value);
    }
    dropObject(handle);
    dict.setValue(handle, value);
    return handle;
  }

  /// Removes a record with its TTL, eviction state and object. Notifies the listener
  /// and then the eviction policy while the record still exists.
  @Override
  public void remove(int handle, Removal why) {
    requireKey(handle);
    changing(handle);
    index.removed(handle);
    listener.removed(dict.key(handle, removedKey), why);
    eviction.removed(handle);
    expiry.clear(handle);
    dropObject(handle);
    dict.remove(handle);
    ReusedSlices.clear(removedKey);
  }

  /// SETRANGE. Overwrites the string from `offset`, pads a gap with zero bytes and
  /// keeps the TTL. A missing key counts as the empty string, but empty `bytes` change and create
  /// nothing.
  ///
  /// Every write must call [Dict#resizeValue(int, int)], even if the length is unchanged, because
  /// that marks the string as modified in place.
  ///
  /// @param offset in bytes, at least 0
  /// @return the string's length in bytes
  /// @throws StoreException if the key holds another type or the result is too long, in which case
  ///     nothing changes
  public int setRange(Slice key, long offset, Slice bytes) {
    int handle = find(key);
    int length = handle == NONE ? 0 : string(handle, new Slice()).length();
    return bytes.isEmpty() ? length : writeAt(offset, handle, key, bytes);
  }

  private int writeAt(long offset, int handle, Slice key, Slice bytes) {
    // Not offset + length: that sum may be too large for a long.
    if (offset > stringBytesMax - bytes.length()) {
      throw StoreException.tooLong();
    }
    int record = handle == NONE ? insertStringRecord(key, new Slice()) : handle;
    int end = (int) offset + bytes.length();
    int length = Math.max(end, dict.valueLength(record));
    dict.resizeValue(record, length);
    Slice value = dict.value(record, new Slice());
    bytes.copyTo(value.array(), value.offset() + (int) offset);
    listener.changed(key);
    return length;
  }

  /// Creates a record for a missing key, reports it as added and returns its handle.
  int insertStringRecord(Slice key, Slice value) {
    // A replica hides a dead key but keeps its record: it must go before the key is written anew.
    int hidden = expiry.keepsTheDead() ? dict.find(key) : NONE;
    if (hidden != NONE) {
      remove(hidden, Removal.EXPIRED);
    }
    int handle = dict.add(key, value);
    eviction.added(handle);
    index.added(handle);
    listener.added(key);
    return handle;
  }

  private static void requireKey(int handle) {
    if (handle == NONE) {
      throw new IllegalArgumentException(
          "the handle is NONE, so the key is missing: check for that case first");
    }
  }

  /// Throws if a string of this length would exceed the limit.
  void requireLength(long length) {
    if (length > stringBytesMax) {
      throw StoreException.tooLong();
    }
  }

  @Override
  int writeArrivingValue(Slice key, Slice value) {
    return writeStringRecord(find(key), key, value);
  }
}
