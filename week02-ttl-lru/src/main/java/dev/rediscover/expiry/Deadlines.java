package dev.rediscover.expiry;

import dev.rediscover.store.Expiry;
import dev.rediscover.store.Records;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// Exercise 2.1: the deadline of each record that has one, and a dense list of those records.
///
/// Your code can use these inherited members. A column has `get(i)` and `set(i, value)`.
///
/// - `deadlines`, a column with each handle's deadline
/// - `list`, a column whose first `size` elements are the handles that have a deadline
/// - `positions`, a column with each handle's index in `list` plus 1, or 0 for no deadline
/// - `has(handle)`, the clock `nowMillis.getAsLong()`, and `listener`
public final class Deadlines extends DeadlinesBase implements Expiry {
  /// Exercise 2.1: sets or replaces the record's deadline, then notifies the listener.
  @Override
  public void setDeadlineMillis(int handle, long deadlineMillis) {
    throw new UnsupportedOperationException("exercise 2.1: set or replace the deadline");
  }

  /// Exercise 2.1: removes the record's deadline in O(1) time. If it had one, notifies the listener
  /// and returns true.
  @Override
  public boolean clear(int handle) {
    throw new UnsupportedOperationException("exercise 2.1: remove the deadline, if any");
  }

  /// Exercise 2.1: returns whether the record has a deadline and the current time is strictly
  /// later. The given check lets a caller turn expiration off.
  @Override
  public boolean isDead(int handle) {
    if (showsTheDead) {
      return false;
    }
    throw new UnsupportedOperationException("exercise 2.1: return whether it has expired");
  }

  /// Exercise 2.1: picks a record with a deadline uniformly at random in O(1) time, or returns
  /// [Records#NONE] if there is none.
  public int random(RandomGenerator random) {
    throw new UnsupportedOperationException("exercise 2.1: pick a record that has a deadline");
  }

  public Deadlines(LongSupplier nowMillis) {
    this.nowMillis = nowMillis;
  }
}
