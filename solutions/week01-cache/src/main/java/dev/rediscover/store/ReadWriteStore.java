package dev.rediscover.store;

import dev.rediscover.bytes.Slice;

/// A keyspace behind the inherited `readLock` and `writeLock`. No [Slice] may outlive its lock.
public final class ReadWriteStore extends ReadWriteStoreBase {
  private final Keyspace keyspace;

  /// @throws IllegalArgumentException if reading it changes it: deadlines or eviction are plugged in
  public ReadWriteStore(Keyspace keyspace) {
    if (keyspace.expiry() != Expiry.NEVER || keyspace.eviction() != Eviction.NONE) {
      throw new IllegalArgumentException("with deadlines or eviction a read changes the keyspace");
    }
    this.keyspace = keyspace;
  }

  /// Exercise 1.5: GET. Returns a copy of the value, or null if the key does not exist.
  @Override
  public byte[] get(byte[] key) {
    // exercise 1.5 begin: atomically return a copy of the value, or null
    readLock.lock();
    try {
      Slice value = new Slice();
      return keyspace.get(Slice.of(key), value) ? value.toBytes() : null;
    } finally {
      readLock.unlock();
    }
    // exercise 1.5 end
  }

  /// Exercise 1.5: SETNX. Checks for the key and sets it in one atomic step.
  @Override
  public boolean setIfAbsent(byte[] key, byte[] value) {
    // exercise 1.5 begin: atomically set the key if it does not exist
    writeLock.lock();
    try {
      return keyspace.set(Slice.of(key), Slice.of(value), SetCondition.IF_ABSENT);
    } finally {
      writeLock.unlock();
    }
    // exercise 1.5 end
  }

  /// Exercise 1.5: DBSIZE. Returns the number of keys at one instant during the call.
  @Override
  public int size() {
    // exercise 1.5 begin: atomically return the number of keys
    readLock.lock();
    try {
      return keyspace.size();
    } finally {
      readLock.unlock();
    }
    // exercise 1.5 end
  }

  @Override
  Keyspace guardedKeyspace() {
    return keyspace;
  }
}
