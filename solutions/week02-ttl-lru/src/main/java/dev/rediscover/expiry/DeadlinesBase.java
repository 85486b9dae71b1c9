package dev.rediscover.expiry;

import dev.rediscover.store.Expiry;
import dev.rediscover.store.IntColumn;
import dev.rediscover.store.LongColumn;
import dev.rediscover.store.Records;
import java.util.Locale;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// The given part of [Deadlines]: its columns, statistics, replica modes and invariant check.
///
/// Thread: engine.
/// Invariant: `list[position(h) - 1] == h` for each record h with a deadline, and the list holds no
/// other.
@NullMarked
public abstract class DeadlinesBase implements Expiry {
  /// Bytes that one deadline takes beside its record.
  public static final int DEADLINE_BYTES = Long.BYTES + 2 * Integer.BYTES;

  /// Deadlines that are looked at to tell the mean of all.
  static final int SAMPLE = 100;

  /// The clock, as Unix time in milliseconds.
  @SuppressWarnings("NullAway.Init") // Set by the constructor of Deadlines.
  LongSupplier nowMillis;

  final LongColumn deadlines = new LongColumn();
  final IntColumn positions = new IntColumn();

  /// The handles that have a deadline. A column, so that growing never copies it.
  final IntColumn list = new IntColumn();

  int size;
  boolean keepsTheDead;
  boolean showsTheDead;
  DeadlineListener listener = DeadlineListener.NONE;

  DeadlinesBase() {}

  /// Installs the listener, and notifies it of the existing deadlines.
  public void plugIn(DeadlineListener hearer) {
    listener = hearer;
    forEach(handle -> hearer.scheduled(handle, deadlines.get(handle)));
  }

  /// Pauses or resumes removal. A replica hides expired records but does not remove them.
  public void keepTheDead(boolean keep) {
    keepsTheDead = keep;
  }

  /// Turns expiration off while a log or a primary's commands are replayed, because those delete
  /// each expired key explicitly.
  public void showTheDead(boolean show) {
    showsTheDead = show;
  }

  @Override
  public boolean keepsTheDead() {
    return keepsTheDead || showsTheDead;
  }

  /// Whether the record has a deadline.
  public boolean has(int handle) {
    return positions.get(handle) != 0;
  }

  @Override
  public long deadlineMillis(int handle) {
    return has(handle) ? deadlines.get(handle) : NO_DEADLINE;
  }

  @Override
  public int size() {
    return size;
  }

  /// Estimated from a sample that is spread evenly over the list, without expired records.
  @Override
  public long meanTtlMillis() {
    int step = Math.max(1, size / SAMPLE);
    long now = nowMillis.getAsLong();
    double sum = 0;
    int living = 0;
    for (int index = 0; index < size; index += step) {
      long left = deadlines.get(list.get(index)) - now;
      if (left > 0) {
        sum += left;
        living++;
      }
    }
    return living == 0 ? 0 : (long) (sum / living);
  }

  @Override
  public long bytes() {
    return (long) size * DEADLINE_BYTES + listener.bytes();
  }

  /// The record at an index of the list. The order means nothing and changes with every change.
  ///
  /// @param index 0 to [#size()] - 1
  public int at(int index) {
    return list.get(index);
  }

  /// Shows every record that has a deadline, in no order. The visitor must not change deadlines.
  public void forEach(IntConsumer visitor) {
    for (int index = 0; index < size; index++) {
      visitor.accept(list.get(index));
    }
  }

  /// Checks what must always be true; for tests.
  ///
  /// @throws AssertionError if it is not
  public void checkInvariants() {
    for (int index = 0; index < size; index++) {
      int handle = list.get(index);
      int position = positions.get(handle);
      if (handle == Records.NONE || position != index + 1) {
        throw new AssertionError(
            String.format(
                Locale.ROOT,
                "entry %d is at index %d of the list but has position %d",
                handle,
                index,
                position));
      }
    }
    if (list.get(size) != Records.NONE) {
      throw new AssertionError(
          String.format(Locale.ROOT, "the list holds more than its %d entries", size));
    }
  }

  /// Draws the three columns, even if they disagree.
  @Override
  public String toString() {
    return new DeadlinesDrawing(list, size, positions, deadlines).draw();
  }
}
