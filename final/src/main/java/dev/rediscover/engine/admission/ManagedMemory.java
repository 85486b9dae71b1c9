package dev.rediscover.engine.admission;

import dev.rediscover.command.Databases;
import dev.rediscover.eviction.MemoryLimit;
import dev.rediscover.store.ByteArena;
import org.jspecify.annotations.NullMarked;

/// Everything that admission needs from an engine.
///
/// Thread: engine.
@NullMarked
public interface ManagedMemory {
  /// Measures the memory in use.
  interface Counters {
    ByteArena arena();

    /// Returns what counts for `maxmemory`.
    long limitedBytes();

    long clientBytes();

    /// Returns the part of [#clientBytes()] that is large requests, which are arriving or running.
    long requestBytes();

    long freeCellBytes();

    /// Returns the size of the pooled arrays, which [#releaseSpare()] drops.
    long spareBytes();

    void releaseSpare();
  }

  /// Frees memory without removing a key. Each step returns whether another one would free more.
  interface Reclaimer {
    Databases databases();

    /// Returns the size of flushed keys, deleted values and free records that are not freed yet.
    long lazyFreeBytes();

    /// Returns the part of [#lazyFreeBytes()] that the running snapshot still reads.
    long guardedBytes();

    /// Frees flushed keys and deleted values.
    boolean release(long steps);

    /// Returns whether [#release(long)] has anything to free now.
    boolean canRelease();

    /// As [#release(long)], for a few milliseconds.
    void releaseSlice();

    /// As [#release(long)], until nothing is left.
    void releaseAll();

    boolean compactSome();

    boolean defragment(long steps, long toleratedBytes);
  }

  /// Removes keys according to `maxmemory-policy`.
  interface Evictor {
    MemoryLimit memoryLimit();

    /// Frees what must go before any key, such as old scripts, and returns whether there was any.
    boolean shrinkCaches();

    /// Returns how much eviction is sure to free, but at most `wanted`.
    long evictableBytes(long wanted);

    /// Evicts one batch of at most about this size, and returns whether it removed a key.
    boolean evict(long bytes);
  }
}
