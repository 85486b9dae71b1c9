package dev.rediscover.store;

import dev.rediscover.bytes.Slice;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The given half of [ReadWriteStore]: its locks, and the five methods that always write.
///
/// Thread: any.
/// Invariant: the keyspace is changed by the one thread that holds the write lock, and read by
/// those that hold either; nothing that points into it leaves a method.
@NullMarked
public abstract class ReadWriteStoreBase implements Store {
  final ReadWriteLock lock = new ReentrantReadWriteLock();
  final Lock readLock = lock.readLock();
  final Lock writeLock = lock.writeLock();

  ReadWriteStoreBase() {}

  abstract Keyspace guardedKeyspace();

  /// SET. Stores the value atomically.
  @Override
  public void set(byte[] key, byte[] value) {
    writeLock.lock();
    try {
      guardedKeyspace().put(Slice.of(key), Slice.of(value));
    } finally {
      writeLock.unlock();
    }
  }

  /// GETSET. Atomically stores the value and returns a copy of the old one, or null.
  @Override
  public byte @Nullable [] getSet(byte[] key, byte[] value) {
    writeLock.lock();
    try {
      Slice old = new Slice();
      byte[] before = guardedKeyspace().get(Slice.of(key), old) ? old.toBytes() : null;
      guardedKeyspace().put(Slice.of(key), Slice.of(value));
      return before;
    } finally {
      writeLock.unlock();
    }
  }

  /// INCRBY. Adds atomically and returns the sum.
  @Override
  public long incrBy(byte[] key, long delta) {
    writeLock.lock();
    try {
      return guardedKeyspace().incrBy(Slice.of(key), delta);
    } finally {
      writeLock.unlock();
    }
  }

  /// APPEND. Appends atomically and returns the new length.
  @Override
  public int append(byte[] key, byte[] suffix) {
    writeLock.lock();
    try {
      return guardedKeyspace().append(Slice.of(key), Slice.of(suffix));
    } finally {
      writeLock.unlock();
    }
  }

  /// DEL. Deletes atomically and returns whether the key existed.
  @Override
  public boolean delete(byte[] key) {
    writeLock.lock();
    try {
      return guardedKeyspace().delete(Slice.of(key));
    } finally {
      writeLock.unlock();
    }
  }
}
