package dev.rediscover.eviction;

import dev.rediscover.store.Keyspace;
import dev.rediscover.store.SpareInts;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// A record as a node of the LRU list: its two neighbors and the time of its last access.
@NullMarked
final class LruLinks {
  private final SpareInts records;
  private final LongSupplier nowMillis;

  LruLinks(SpareInts records, LongSupplier nowMillis) {
    this.records = records;
    this.nowMillis = nowMillis;
  }

  int newer(int handle) {
    return records.get(checked(handle), Stamps.NEWER);
  }

  int older(int handle) {
    return records.get(checked(handle), Stamps.OLDER);
  }

  void setNewer(int handle, int neighbor) {
    records.set(checked(handle), Stamps.NEWER, neighbor);
  }

  void setOlder(int handle, int neighbor) {
    records.set(checked(handle), Stamps.OLDER, neighbor);
  }

  /// Stores the current time as the record's last access.
  void stamp(int handle) {
    Stamps.touch(records, checked(handle), nowMillis.getAsLong());
  }

  /// Stamps a record unless it has an LRU stamp from an earlier policy.
  void stampIfNew(int handle) {
    if (!Stamps.isLru(records.get(handle, Stamps.STAMP))) {
      stamp(handle);
    }
  }

  private static int checked(int handle) {
    if (handle == Keyspace.NONE) {
      throw new IllegalArgumentException(
          "NONE is not an entry and has no links: check for the end of the list first");
    }
    return handle;
  }
}
