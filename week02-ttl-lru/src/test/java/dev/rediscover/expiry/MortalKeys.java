package dev.rediscover.expiry;

import static dev.rediscover.lessons.Check.lookAt;

import dev.rediscover.bytes.SipHash;
import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.FailureDrawing;
import dev.rediscover.lessons.fixture.ManualClock;
import dev.rediscover.store.ByteArena;
import dev.rediscover.store.Dict;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.KeyspaceListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// A keyspace whose keys can die, on a clock that the test moves.
final class MortalKeys implements KeyspaceListener {
  final ManualClock clock = new ManualClock();
  final Deadlines deadlines;
  final Keyspace keyspace =
      new Keyspace(new Dict(new ByteArena(), new SipHash(Cohort.seed("2/hash", 7), 11), 0));

  /// What the keyspace told of removals: `a EXPIRED`.
  final List<String> removals = new ArrayList<>();

  /// The keys of which the keyspace told that they have changed.
  final List<String> changes = new ArrayList<>();

  /// How often somebody asked what time it is.
  int clockReads;

  MortalKeys() {
    deadlines =
        new Deadlines(() -> {
          clockReads++;
          return clock.getAsLong();
        });
    keyspace.plugIn(deadlines);
    keyspace.plugIn(this);
  }

  @Override
  public void changed(Slice key) {
    changes.add(key.toString());
  }

  @Override
  public void removed(Slice key, Removal why) {
    removals.add(key + " " + why);
  }

  /// Makes these the deadlines that a failure screen draws.
  void draw() {
    DeadlinesBase base = deadlines;
    FailureDrawing.show(
        () -> new DeadlinesDrawing(base.list, base.size, base.positions, base.deadlines).draw());
  }

  /// SET.
  int set(String key) {
    boolean wasSound = isSmallAndSound();
    int handle = keyspace.put(Slice.of(key), Slice.of("value of " + key));
    if (wasSound && !isSound()) {
      lookAt(
          "Deadlines.clear, which SET calls, broke the list: it must change nothing "
              + "for an entry without a deadline, and otherwise swap and pop");
    }
    return handle;
  }

  /// SET … PX.
  int set(String key, long livesMillis) {
    int handle = set(key);
    boolean wasSound = isSmallAndSound() && !deadlines.has(handle);
    long deadline = clock.getAsLong() + livesMillis;
    keyspace.setDeadlineMillis(handle, deadline);
    if (wasSound && !(isSound() && deadlines.deadlineMillis(handle) == deadline)) {
      lookAt(
          "Deadlines.setDeadlineMillis must store the deadline under the handle, put "
              + "a new handle at index size of the list, increment size, and make its "
              + "position that index plus 1");
    }
    return handle;
  }

  /// SET … PX for keys `prefix0`, `prefix1` …
  void setMany(String prefix, int count, long livesMillis) {
    for (int i = 0; i < count; i++) {
      set(prefix + i, livesMillis);
    }
  }

  /// GET, as text, or null.
  String get(String key) {
    var into = new Slice();
    return keyspace.get(Slice.of(key), into) ? into.toString() : null;
  }

  /// The keys that SCAN shows.
  Set<String> scanned() {
    Set<String> keys = new TreeSet<>();
    long cursor = 0;
    do {
      cursor =
          keyspace.scan(cursor, handle -> keys.add(keyspace.key(handle, new Slice()).toString()));
    } while (cursor != 0);
    return keys;
  }

  /// Checking walks the whole list, so a long one goes without advice.
  private boolean isSmallAndSound() {
    return deadlines.size() < 8 && isSound();
  }

  private boolean isSound() {
    try {
      deadlines.checkInvariants();
      return true;
    } catch (AssertionError | IndexOutOfBoundsException broken) {
      return false;
    }
  }
}
