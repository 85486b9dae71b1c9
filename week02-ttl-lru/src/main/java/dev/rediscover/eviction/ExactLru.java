package dev.rediscover.eviction;

import dev.rediscover.store.Keyspace;
import java.util.function.LongSupplier;

/// Exercise 2.4: a doubly linked list of all records, from the most to the least recently used.
///
/// Your code can use these inherited members:
///
/// - `newest` and `oldest`, the handles at the head and the tail, or `NONE` if the list is empty
/// - `links.newer(handle)` and `links.older(handle)`, a record's neighbors, or `NONE` at the ends
/// - `links.setNewer(handle, neighbor)` and `links.setOlder(handle, neighbor)`
/// - `links.stamp(handle)`, which stores the current time as the record's last access
/// - `keyspace.expiry().isDead(handle)`, which returns whether the record has expired
public final class ExactLru extends ExactLruBase implements RankedEviction {
  private static final int NONE = Keyspace.NONE;

  /// Exercise 2.4: inserts a record that is not on the list at the head.
  private void pushFirst(int handle) {
    throw new UnsupportedOperationException("exercise 2.4: insert the record at the head");
  }

  /// Exercise 2.4: removes a record from any position in the list, in O(1) time.
  private void unlink(int handle) {
    throw new UnsupportedOperationException("exercise 2.4: take the record out of the list");
  }

  /// Exercise 2.4: stamps the record and makes it the most recently used, in O(1) time.
  @Override
  public void touched(int handle) {
    throw new UnsupportedOperationException("exercise 2.4: make the record the newest");
  }

  /// Exercise 2.4: returns an expired record among the five least recently used if there is one,
  /// and otherwise the least recently used record, or NONE. Does not modify the list.
  @Override
  public int victim() {
    throw new UnsupportedOperationException("exercise 2.4: choose the record to evict");
  }

  @Override
  public void added(int handle) {
    links.stampIfNew(handle);
    pushFirst(handle);
  }

  @Override
  public void removed(int handle) {
    unlink(handle);
  }

  public ExactLru(Keyspace keyspace, LongSupplier nowMillis) {
    super(keyspace, nowMillis);
  }
}
