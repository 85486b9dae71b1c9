package dev.rediscover.store;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.SipHash;
import dev.rediscover.bytes.Slice;
import dev.rediscover.store.KeyspaceListener.Removal;
import java.security.SecureRandom;
import java.util.OptionalLong;

/// The string commands of one database. A command that throws [StoreException] changes nothing.
///
/// It inherits `find(key)`, `peek(key)`, `exists(key)`, `string(handle, into)`,
/// `writeStringRecord(handle, key, value)`, `insertStringRecord(key, value)`,
/// `remove(handle, why)`, `requireLength(length)` and the fields `dict`, `expiry` and `listener`.
public final class Keyspace extends KeyspaceBase {
  /// Exercise 1.4: GET. Points `into` at the key's string, and returns whether the key exists.
  public boolean get(Slice key, Slice into) {
    // exercise 1.4 begin: point into at the value; return whether the key exists
    int handle = find(key);
    if (handle == NONE) {
      return false;
    }
    string(handle, into);
    return true;
    // exercise 1.4 end
  }

  /// Exercise 1.4: SET. Replaces a value of any type, clears the TTL and returns the handle.
  public int put(Slice key, Slice value) {
    // exercise 1.4 begin: store the string and clear the TTL
    int handle = writeStringRecord(find(key), key, value);
    expiry.clear(handle);
    listener.changed(key);
    return handle;
    // exercise 1.4 end
  }

  /// Exercise 1.4: SET with NX or XX. Returns whether the value was set.
  public boolean set(Slice key, Slice value, SetCondition condition) {
    // exercise 1.4 begin: set the key if the condition holds
    boolean allowed =
        switch (condition) {
          case ALWAYS -> true;
          case IF_ABSENT -> !exists(key);
          case IF_PRESENT -> exists(key);
        };
    if (allowed) {
      put(key, value);
    }
    return allowed;
    // exercise 1.4 end
  }

  /// Exercise 1.4: DEL. Removes the key as [Removal#DELETED], and returns whether it existed.
  public boolean delete(Slice key) {
    // exercise 1.4 begin: delete the key; return whether it existed
    int handle = peek(key);
    if (handle == NONE) {
      return false;
    }
    remove(handle, Removal.DELETED);
    return true;
    // exercise 1.4 end
  }

  /// Exercise 1.4: INCRBY. Treats a missing key as 0, keeps the TTL and returns the sum.
  /// [Numbers#parseLong(Slice)] returns an empty [OptionalLong] for a non-numeric value.
  public long incrBy(Slice key, long delta) {
    // exercise 1.4 begin: add delta to the stored integer and return the sum
    int handle = find(key);
    long before = 0;
    if (handle != NONE) {
      OptionalLong parsed = Numbers.parseLong(string(handle, new Slice()));
      before = parsed.orElseThrow(StoreException::notAnInteger);
    }
    long sum = before + delta;
    if (((before ^ sum) & (delta ^ sum)) < 0) {
      throw StoreException.overflow();
    }
    writeStringRecord(handle, key, Slice.of(digits, 0, Numbers.write(sum, digits, 0)));
    listener.changed(key);
    return sum;
    // exercise 1.4 end
  }

  /// Exercise 1.4: APPEND. Creates a missing key, keeps the TTL and returns the new length.
  public int append(Slice key, Slice suffix) {
    // exercise 1.4 begin: append the suffix and return the new length
    int handle = find(key);
    int length = handle == NONE ? 0 : string(handle, new Slice()).length();
    requireLength((long) length + suffix.length());
    if (handle == NONE) {
      handle = insertStringRecord(key, new Slice());
    }
    dict.resizeValue(handle, length + suffix.length());
    Slice value = string(handle, new Slice());
    suffix.copyTo(value.array(), value.offset() + length);
    listener.changed(key);
    return value.length();
    // exercise 1.4 end
  }

  // The rest of this file is given.

  public Keyspace(Dict dict) {
    super(dict);
  }

  /// A keyspace by itself: own memory, own secret seed.
  public static Keyspace standalone() {
    SecureRandom secret = new SecureRandom();
    return new Keyspace(
        new Dict(new ByteArena(), new SipHash(secret.nextLong(), secret.nextLong()), 0));
  }

  /// MOVE: moves a record's value and TTL to a key of `target`, which it overwrites.
  public void move(int handle, Keyspace target, Slice key) {
    moveTo(handle, target, key);
  }

  /// COPY: copies a record's value and TTL to a key of `target`, and returns the copy's handle.
  public int copy(int handle, Keyspace target, Slice key) {
    return copyTo(handle, target, key);
  }

  /// Takes over the limits and the listener of a keyspace that is being discarded.
  public void replace(Keyspace old) {
    takeOverFrom(old);
  }
}
