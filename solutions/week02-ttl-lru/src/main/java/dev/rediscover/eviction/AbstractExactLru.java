package dev.rediscover.eviction;

import dev.rediscover.store.Keyspace;
import java.util.Arrays;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// The part of [ExactLru] that no exercise teaches: placing records whose last access is in the
/// past, after a policy change or a restore, and following a record that gets another handle.
///
/// It links and unlinks through [#added(int)] and [#removed(int)], which keep an LRU stamp.
@NullMarked
public abstract class AbstractExactLru extends AbstractLru {
  private static final int OLDEST_LOOKED_AT = 100;

  /// The head of the list, or [Keyspace#NONE].
  int newest = Keyspace.NONE;

  /// The tail of the list, or [Keyspace#NONE].
  int oldest = Keyspace.NONE;

  final Keyspace keyspace;

  AbstractExactLru(Keyspace keyspace, LongSupplier nowMillis) {
    super(keyspace, nowMillis);
    this.keyspace = keyspace;
  }

  /// Sorts the list by the stamps that an earlier policy left in the records.
  final void sortByUse() {
    long[] byUse = new long[keyspace.size()];
    int count = 0;
    for (int at = newest; at != Keyspace.NONE; at = records.get(at, Stamps.OLDER)) {
      byUse[count++] = ((long) idleUnits(at) << 32) | at;
    }
    Arrays.sort(byUse);
    newest = Keyspace.NONE;
    oldest = Keyspace.NONE;
    for (int i = count - 1; i >= 0; i--) {
      added((int) byUse[i]);
    }
  }

  /// Also moves the record to its place in the list. The search covers only the hundred oldest
  /// records, because that is where a restored record usually belongs.
  @Override
  public final void noteIdleSeconds(int handle, long seconds) {
    super.noteIdleSeconds(handle, seconds);
    removed(handle);
    int at = oldest;
    for (int looked = 0; at != Keyspace.NONE && looked < OLDEST_LOOKED_AT; looked++) {
      if (idleUnits(at) < idleUnits(handle)) {
        break;
      }
      at = records.get(at, Stamps.NEWER);
    }
    if (at == Keyspace.NONE) {
      added(handle);
    } else {
      pushBehind(at, handle);
    }
  }

  /// Lets a copy of a record take the original's place in the list.
  public final void moved(int from, int to) {
    pushBehind(from, to);
    removed(from);
  }

  /// Inserts a record that is not on the list as the next older one after `newer`.
  final void pushBehind(int newer, int handle) {
    int older = records.get(newer, Stamps.OLDER);
    records.set(handle, Stamps.NEWER, newer);
    records.set(handle, Stamps.OLDER, older);
    records.set(newer, Stamps.OLDER, handle);
    if (older == Keyspace.NONE) {
      oldest = handle;
    } else {
      records.set(older, Stamps.NEWER, handle);
    }
  }
}
