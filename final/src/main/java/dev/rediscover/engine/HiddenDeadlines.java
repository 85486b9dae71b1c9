package dev.rediscover.engine;

import dev.rediscover.expiry.Budget;
import dev.rediscover.expiry.DeadlineListener;
import dev.rediscover.expiry.Deadlines;
import dev.rediscover.expiry.Sweeper;
import dev.rediscover.sharding.SlotSet;
import java.util.BitSet;
import org.jspecify.annotations.NullMarked;

/// Keeps the keys of importing slots out of the timing wheel, because the source may have renewed
/// their TTLs. After the handover, the expiry cycle schedules them incrementally, and lazy
/// expiration covers those that it has not reached.
///
/// Thread: engine.
@NullMarked
final class HiddenDeadlines implements DeadlineListener, Sweeper {
  private static final int KEYS_PER_BUDGET_CHECK = 256;

  private final SlotIndex index;
  private final Deadlines deadlines;
  private final DeadlineListener wheel;

  /// The handles that have a deadline but are not in the wheel.
  private BitSet withheld = new BitSet();

  /// The hidden slots when the latest pass over [#withheld] began.
  private SlotSet passSlots;

  /// The handle at which that pass continues, or -1 if it has ended.
  private int cursor = -1;

  HiddenDeadlines(SlotIndex index, Deadlines deadlines, DeadlineListener wheel) {
    this.index = index;
    this.deadlines = deadlines;
    this.wheel = wheel;
    passSlots = index.hidden();
  }

  @Override
  public void scheduled(int handle, long deadlineMillis) {
    if (index.hides(handle)) {
      withheld.set(handle);
      wheel.cancelled(handle);
    } else {
      withheld.clear(handle);
      wheel.scheduled(handle, deadlineMillis);
    }
  }

  @Override
  public void cancelled(int handle) {
    withheld.clear(handle);
    wheel.cancelled(handle);
  }

  @Override
  public long bytes() {
    return wheel.bytes() + withheld.size() / Byte.SIZE;
  }

  /// Schedules the keys whose slots are no longer hidden. It removes none.
  @Override
  @SuppressWarnings("ReferenceEquality") // Equal sets may have had a different one between them.
  public int sweep(Budget budget) {
    if (passSlots != index.hidden()) {
      passSlots = index.hidden();
      cursor = withheld.nextSetBit(0);
    }
    for (int keys = 1; cursor >= 0; keys++) {
      if (withheld.get(cursor)) {
        scheduled(cursor, deadlines.deadlineMillis(cursor));
      }
      cursor = withheld.nextSetBit(cursor + 1);
      if (keys % KEYS_PER_BUDGET_CHECK == 0 && budget.isSpent()) {
        break;
      }
    }
    if (withheld.isEmpty() && withheld.size() > Long.SIZE) {
      withheld = new BitSet();
    }
    return 0;
  }
}
