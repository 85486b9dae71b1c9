package dev.rediscover.engine;

import dev.rediscover.store.KeyspaceListener.Removal;
import java.util.function.IntToLongFunction;

/// Counts keys that died and keys that had to go.
///
/// Thread: engine.
final class RemovalCounter {
  private long expired;
  private long evicted;
  private long expiredFields;
  private long fieldRemovalsBegun;
  private long keys;
  private final IntToLongFunction keyCount;
  private int lastDatabase;
  private long keysBeforeRemoval = -1;
  private boolean isRemovingFields;

  /// @param keyCount the number of keys in a database
  RemovalCounter(IntToLongFunction keyCount) {
    this.keyCount = keyCount;
  }

  /// Called while the key is still in its database.
  void removing(int database, Removal why) {
    keys++;
    if (why != Removal.DELETED) {
      lastDatabase = database;
      keysBeforeRemoval = keyCount.applyAsLong(database);
    }
    switch (why) {
      case EXPIRED -> expired++;
      case EVICTED -> evicted++;
      case DELETED -> {}
    }
  }

  /// Expired fields are removed first and reported afterwards, and a failure may come in between.
  void fieldRemovalBegins() {
    fieldRemovalsBegun++;
    isRemovingFields = true;
  }

  void fieldRemovalEnded() {
    isRemovingFields = false;
  }

  /// Whether the last removal may be incomplete. A key leaves its table as the last step.
  boolean isUnfinished() {
    return isRemovingFields || keyCount.applyAsLong(lastDatabase) == keysBeforeRemoval;
  }

  void fieldsExpired(int count) {
    expiredFields += count;
  }

  long expiredFields() {
    return expiredFields;
  }

  /// A number that changes as soon as expiry or eviction begins to remove anything.
  long total() {
    return expired + evicted + fieldRemovalsBegun;
  }

  /// How many keys were removed for any reason. CONFIG RESETSTAT does not reset it.
  long keys() {
    return keys;
  }

  long expired() {
    return expired;
  }

  long evicted() {
    return evicted;
  }

  /// Back to zero: CONFIG RESETSTAT.
  void reset() {
    expired = 0;
    evicted = 0;
    expiredFields = 0;
  }
}
