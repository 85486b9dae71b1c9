package dev.rediscover.engine;

import dev.rediscover.expiry.Budget;
import dev.rediscover.expiry.DeadlineListener;
import dev.rediscover.expiry.Deadlines;
import dev.rediscover.expiry.Sweeper;
import dev.rediscover.expiry.TimingWheel;
import dev.rediscover.store.Keyspace;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// Keeps active expiration working after the clock steps back. A [TimingWheel] only moves forward,
/// so a new one replaces it, and receives the existing deadlines within the cycles' time budget.
///
/// Thread: engine.
@NullMarked
final class RewindingWheel implements DeadlineListener, Sweeper {
  /// A smaller step only delays active expiration by its own length.
  private static final long TOLERATED_MILLIS = 1000;

  private static final int KEYS_PER_BUDGET_CHECK = 256;

  private final Keyspace keyspace;
  private final Deadlines deadlines;
  private final LongSupplier clock;
  private DeadlineListener filter = this;
  private TimingWheel wheel;
  private long latestMillis;

  /// The highest handle whose deadline the wheel may lack.
  private int missing;

  RewindingWheel(Keyspace keyspace, Deadlines deadlines, LongSupplier clock) {
    this.keyspace = keyspace;
    this.deadlines = deadlines;
    this.clock = clock;
    wheel = new TimingWheel(keyspace, deadlines, clock);
    latestMillis = clock.getAsLong();
  }

  /// Sets the listener through which deadlines reach this one.
  void setFilter(DeadlineListener listener) {
    filter = listener;
  }

  @Override
  public void scheduled(int handle, long deadlineMillis) {
    wheel.scheduled(handle, deadlineMillis);
  }

  @Override
  public void cancelled(int handle) {
    wheel.cancelled(handle);
  }

  @Override
  public long bytes() {
    return wheel.bytes();
  }

  @Override
  public int sweep(Budget budget) {
    long nowMillis = clock.getAsLong();
    latestMillis = Math.max(latestMillis, nowMillis);
    if (latestMillis - nowMillis > TOLERATED_MILLIS) {
      wheel = new TimingWheel(keyspace, deadlines, clock);
      latestMillis = nowMillis;
      missing = Integer.MAX_VALUE;
    }
    missing = Math.min(missing, keyspace.highestRecord());
    while (missing > 0) {
      if (deadlines.has(missing)) {
        filter.scheduled(missing, deadlines.deadlineMillis(missing));
      }
      if (--missing % KEYS_PER_BUDGET_CHECK == 0 && budget.isSpent()) {
        break;
      }
    }
    return wheel.sweep(budget);
  }
}
