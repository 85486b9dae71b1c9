package dev.rediscover.collection;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The deadlines of one hash's fields, by field ID. While a key holds the hash, this class keeps
/// the earliest of them in the keyspace's schedule, under the key's handle.
///
/// Thread: engine.
@NullMarked
final class FieldDeadlines {
  private static final int OBJECT_BYTES = 24;

  private DeadlineHeap heap = new DeadlineHeap();
  private @Nullable DeadlineHeap schedule;
  private int keyHandle;

  /// The deadlines. A caller may change their IDs, but not their times.
  DeadlineHeap heap() {
    return heap;
  }

  void put(int id, long deadline) {
    heap.put(id, deadline);
    reschedule();
  }

  void remove(int id) {
    heap.remove(id);
    reschedule();
  }

  /// Replaces the heap by one with the same deadlines under other IDs.
  void renumber(DeadlineHeap renumbered) {
    heap = renumbered;
  }

  /// Enters the hash in a schedule, and removes it from the one that it was in.
  void attach(DeadlineHeap newSchedule, int handle) {
    if (schedule != newSchedule || keyHandle != handle) {
      detach();
      schedule = newSchedule;
      keyHandle = handle;
      reschedule();
    }
  }

  void detach() {
    if (schedule != null) {
      schedule.remove(keyHandle);
      schedule = null;
    }
  }

  private void reschedule() {
    if (heap.size() == 0) {
      detach();
    } else if (schedule != null && schedule.get(keyHandle) != heap.earliest()) {
      schedule.put(keyHandle, heap.earliest());
    }
  }

  long bytes() {
    return OBJECT_BYTES + heap.bytes();
  }
}
