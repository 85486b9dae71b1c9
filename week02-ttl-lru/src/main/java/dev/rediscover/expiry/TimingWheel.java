package dev.rediscover.expiry;

import dev.rediscover.store.IntColumn;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.Records;
import java.util.Locale;
import java.util.function.LongSupplier;

/// Finds dead records by keeping them in the order of their deadlines, coarsely: a hierarchy of
/// wheels whose slots are lists of records.
///
/// If the clock is set back, the wheel waits until it has caught up: readers see the dead as dead all
/// the same, their memory is freed late. A new wheel, plugged in, begins at the new time.
///
/// Thread: engine.
/// Invariant: a record whose deadline's tick is t is in the wheel of the highest digit in which t
/// differs from the current tick, in the slot of that digit of t; in the current slot of wheel 0 if t
/// is not ahead. The records of a slot that a sweep left half emptied are the exception.
///
/// Exercise 2.3.
public final class TimingWheel implements DeadlineListener, Sweeper {
  /*
   * A tick is 64 ms. Ticks are numbers with digits of 6 bits, wheel L holds what is 64^L to
   * 64^(L+1) ticks ahead, roughly, in 64 slots:
   *
   *   wheel 0   slots of 64 ms    covers 4 s        [ ][ ][x][ ][xx] ...
   *   wheel 1   slots of 4 s      covers 4 min      [ ][ ][ ][xxx][ ] ...     the hand reaches a slot:
   *   wheel 2   slots of 4 min    covers 4.7 h      [ ][xxxxx][ ][ ][ ] ...   its records move down
   *     :
   *   wheel 9                     covers all longs
   *
   * A record moves down at most once a wheel, so a deadline costs a handful of list operations in
   * its life, however many there are. Whatever differs from now in a high digit is later than all
   * that differs in a lower one only: the first occupied slot of the lowest occupied wheel comes
   * next, and a bitmap for each wheel finds it without visiting empty slots.
   *
   * Hashed and hierarchical timing wheels: Varghese and Lauck, 1987. Kafka has them for delayed
   * requests, Linux for timers, Caffeine for variable expiry.
   */
  private static final int TICK_BITS = 6;
  private static final int DIGIT_BITS = 6;
  private static final int SLOTS = 1 << DIGIT_BITS;
  private static final int SLOT_MASK = SLOTS - 1;
  private static final int WHEELS = 10;
  private static final int STEPS_PER_LOOK_AT_THE_CLOCK = 16;

  private final Keyspace keyspace;
  private final Deadlines deadlines;
  private final LongSupplier nowMillis;

  /// The first record of each slot, wheel after wheel.
  private final int[] first = new int[WHEELS * SLOTS];

  /// A bit for each slot that holds something.
  private final long[] occupied = new long[WHEELS];

  private final IntColumn next = new IntColumn();

  /// The record before, `~slot` for the first one, 0 for a record that is not in the wheel.
  private final IntColumn previous = new IntColumn();

  private long currentTick;
  private int size;

  /// The slot whose records are being moved down, or -1.
  private int halfEmptied = -1;

  /// A wheel for a keyspace. Plug it into the deadlines, then it hears of them.
  ///
  /// @param keyspace with these deadlines plugged in
  /// @param nowMillis the clock of the deadlines
  public TimingWheel(Keyspace keyspace, Deadlines deadlines, LongSupplier nowMillis) {
    this.keyspace = keyspace;
    this.deadlines = deadlines;
    this.nowMillis = nowMillis;
    currentTick = nowMillis.getAsLong() >>> TICK_BITS;
  }

  /// How many records are in the wheel.
  public int size() {
    return size;
  }

  @Override
  public long bytes() {
    return (long) size * 2 * Integer.BYTES;
  }

  @Override
  public void scheduled(int handle, long deadlineMillis) {
    cancelled(handle);
    link(handle, slotOf(tickOf(deadlineMillis)));
  }

  @Override
  public void cancelled(int handle) {
    if (previous.get(handle) != 0) {
      unlink(handle);
    }
  }

  /// Exercise 2.3: returns the slot for `tick` relative to the current tick, as `wheel * SLOTS +
  /// digit`.
  private int slotOf(long tick) {
    throw new UnsupportedOperationException(
        "exercise 2.3: return the slot in which the tick belongs");
  }

  /// The first tick at which a deadline is past.
  private static long tickOf(long deadlineMillis) {
    return (deadlineMillis >>> TICK_BITS) + 1;
  }

  /// Exercise 2.3: advances the current tick to now, removing due records and cascading the higher
  /// slots that it reaches. Stops within a few records when the budget is spent, and returns the
  /// number of records removed. Does nothing on a replica.
  @Override
  public int sweep(Budget budget) {
    throw new UnsupportedOperationException(
        "exercise 2.3: remove due keys within the budget; return their number");
  }

  /// Exercise 2.3: returns the next slot to process, or -1 if all are empty. A partly cascaded slot
  /// comes first.
  private int nextSlot() {
    throw new UnsupportedOperationException("exercise 2.3: return the next slot to process, or -1");
  }

  /// Exercise 2.3: returns the first tick that `slot` covers in the current rotation of its wheel.
  private long startTick(int slot) {
    throw new UnsupportedOperationException(
        "exercise 2.3: return the first tick that the slot covers");
  }

  /// Exercise 2.3: inserts a record at the head of a slot's list, and updates `occupied` and
  /// `size`.
  private void link(int handle, int slot) {
    throw new UnsupportedOperationException("exercise 2.3: add the record to the slot");
  }

  /// Exercise 2.3: removes a record from its slot's list, resets its links, and updates `occupied`
  /// and `size`.
  private void unlink(int handle) {
    throw new UnsupportedOperationException("exercise 2.3: remove the record from its slot");
  }

  /// Checks what must always be true; for tests.
  ///
  /// @throws AssertionError if it is not
  public void checkInvariants() {
    int seen = 0;
    for (int slot = 0; slot < first.length; slot++) {
      boolean marked = (occupied[slot / SLOTS] >>> slot & 1) != 0;
      if (marked != (first[slot] != Records.NONE)) {
        check(false, "slot %d is marked as %s", slot, marked ? "occupied" : "empty");
      }
      int before = ~slot;
      for (int at = first[slot]; at != Records.NONE; at = next.get(at)) {
        check(previous.get(at) == before, "entry %d has the wrong previous link", at);
        int right = slotOf(tickOf(deadlines.deadlineMillis(at)));
        check(
            right == slot || slot == halfEmptied,
            "entry %d is in slot %d instead of %d",
            at,
            slot,
            right);
        before = at;
        check(++seen <= size, "a slot's list has a cycle");
      }
    }
    check(seen == size, "the slots hold %d entries, size() is %d", seen, size);
    check(size == deadlines.size(), "%d entries of %d are in the wheel", size, deadlines.size());
  }

  private static void check(boolean holds, String message, Object... arguments) {
    if (!holds) {
      throw new AssertionError(String.format(Locale.ROOT, message, arguments));
    }
  }
}
