package dev.rediscover.eviction;

import dev.rediscover.store.Keyspace;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// The given part of [ExactLru]: its links, ranks and invariant check.
///
/// Thread: engine.
/// Invariant: every record of the keyspace is on the list exactly once.
@NullMarked
public abstract class ExactLruBase extends AbstractExactLru {
  private static final int NONE = Keyspace.NONE;
  static final int DEAD_LOOKED_FOR = 5;

  final LruLinks links;

  /// An empty list. Plug it in once, and not again after another one.
  ///
  /// @param keyspace whose records have [Evictions#SPARE_INTS] spare ints
  ExactLruBase(Keyspace keyspace, LongSupplier nowMillis) {
    super(keyspace, nowMillis);
    links = new LruLinks(records, nowMillis);
  }

  @Override
  public long rank(int handle) {
    return Stamps.rankOfUse(keyspace, handle, idleUnits(handle));
  }

  /// The newest record, or [Keyspace#NONE].
  public int newest() {
    return newest;
  }

  /// The record used just before this one, or [Keyspace#NONE].
  public int older(int handle) {
    return records.get(handle, Stamps.OLDER);
  }

  /// Checks what must always be true; for tests.
  ///
  /// @throws AssertionError if it is not
  public void checkInvariants() {
    int seen = 0;
    int before = NONE;
    for (int at = newest; at != NONE; at = older(at)) {
      check(keyspace.isRecord(at), "entry %d is on the list but free", at);
      int newer = records.get(at, Stamps.NEWER);
      if (newer != before) {
        throw new AssertionError(newerLink(at, before, newer));
      }
      before = at;
      seen++;
      check(seen <= keyspace.size(), "the list has a cycle, or holds removed entries");
    }
    check(before == oldest, "the list ends with entry %d, oldest is %d", before, oldest);
    check(seen == keyspace.size(), "%d entries of %d are on the list", seen, keyspace.size());
  }

  /// What is wrong with a record's link to the one used after it.
  private static String newerLink(int at, int before, int newer) {
    String place =
        before == NONE
            ? String.format(Locale.ROOT, "entry %d is the newest", at)
            : String.format(Locale.ROOT, "entry %d is the one used before entry %d", at, before);
    String link = newer == NONE ? "to no entry" : "to entry " + newer;
    return place + ", but its newer link points " + link;
  }

  @SuppressWarnings("AnnotateFormatMethod") // Its annotation is not on the learner's class path.
  private static void check(boolean holds, String message, Object... arguments) {
    if (!holds) {
      throw new AssertionError(String.format(Locale.ROOT, message, arguments));
    }
  }

  /// Draws the list in both directions, even if it is broken.
  @Override
  public String toString() {
    return LruDrawing.of(this);
  }
}
