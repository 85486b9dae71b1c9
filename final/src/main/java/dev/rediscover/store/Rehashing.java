package dev.rediscover.store;

import org.jspecify.annotations.NullMarked;

/// Reports the resize of a keyspace's table in constant time.
///
/// Thread: engine.
@NullMarked
public final class Rehashing {
  private Rehashing() {}

  public static boolean isRunning(Keyspace keyspace) {
    return keyspace.dict().isRehashing();
  }

  /// Returns the size of the old buckets that have not been moved yet.
  public static long bytes(Keyspace keyspace) {
    return (long) Integer.BYTES * keyspace.dict().bucketsLeft();
  }
}
