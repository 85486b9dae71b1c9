package dev.rediscover.eviction;

import dev.rediscover.store.Keyspace;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// Evicts a record that is seldom used: each counts its uses in 8 bits, and of a few that are looked
/// at the one with the lowest count goes; among equals the one that was not used for longest.
///
/// Your code can use the inherited `records`, which holds the stamps, and the clock `nowMillis`.
///
/// Thread: engine.
/// Invariant: every record of the keyspace has an LFU stamp.
///
/// Exercise 2.6.
public final class SampledLfu extends AbstractLfu implements RankedEviction {
  /*
   * Eight bits count a million uses, because the counter does not count all of them: the higher it
   * is, the less likely a use adds one (Morris, "Counting large numbers of events in small
   * registers", 1978). With factor 10 it takes about 100 uses to reach 10, 1,000 to reach 18 and
   * 300,000 to reach 255.
   *
   * A key that was popular last week must go some time: a counter loses one for each minute that
   * passes. Nobody walks over the keys to do that. The stamp says when the counter was last brought
   * up to date, and whoever reads it takes off what is due.
   */

  /// What a new record begins with: at 0 it would be the next victim before anybody could use it.
  public static final int FIRST_COUNT = 5;

  private static final int COUNT_MAX = 255;
  private static final int MINUTES_BITS = 22;

  private final Keyspace keyspace;
  private final Candidates candidates;
  private final EvictionSettings settings;
  private final RandomGenerator random;
  private final VictimPool pool = new VictimPool();

  /// @param keyspace whose records have [Evictions#SPARE_INTS] spare ints
  /// @param candidates whom it may name
  public SampledLfu(
      Keyspace keyspace,
      Candidates candidates,
      EvictionSettings settings,
      LongSupplier nowMillis,
      RandomGenerator random) {
    super(keyspace, nowMillis);
    this.keyspace = keyspace;
    this.candidates = candidates;
    this.settings = settings;
    this.random = random;
  }

  /// Exercise 2.6: initializes the counter to [#FIRST_COUNT], unless the record already has an LFU
  /// stamp from an earlier policy.
  @Override
  public void added(int handle) {
    throw new UnsupportedOperationException("exercise 2.6: initialize the record's LFU stamp");
  }

  /// Exercise 2.6: records an access. Applies the decay, counts the access, and stores the result
  /// with the current time.
  @Override
  public void touched(int handle) {
    throw new UnsupportedOperationException("exercise 2.6: record an access");
  }

  /// Exercise 2.6: returns the counter after one access. It is incremented with probability `1 /
  /// (max(0, counter - FIRST_COUNT) * lfuLogFactor + 1)` and saturates at 255.
  int counted(int counter) {
    throw new UnsupportedOperationException("exercise 2.6: return the counter after one access");
  }

  /// Exercise 2.6: returns the record's counter minus 1 for every
  /// [EvictionSettings#lfuDecayMinutes()] since its last access, but at least 0. A period of 0
  /// disables decay. Modifies nothing.
  @Override
  public int frequency(int handle) {
    throw new UnsupportedOperationException("exercise 2.6: return the decayed counter");
  }

  @Override
  public void removed(int handle) {
    pool.remove(handle);
  }

  @Override
  public int victim() {
    return pool.victim(candidates, settings.samples(), random, this::rank);
  }

  /// Exercise 2.6: ranks lower frequencies higher, and breaks ties by idle minutes. An expired
  /// record ranks highest.
  @Override
  public long rank(int handle) {
    throw new UnsupportedOperationException(
        "exercise 2.6: rank the record by frequency, then by idle time");
  }

  /// Checks what must always be true; for tests.
  ///
  /// @throws AssertionError if it is not
  public void checkInvariants() {
    pool.checkInvariants(keyspace::isRecord);
    keyspace.forEach(handle -> {
      if (!Stamps.isLfu(records.get(handle, Stamps.STAMP))) {
        throw new AssertionError(String.format(Locale.ROOT, "entry %d has no LFU stamp", handle));
      }
    });
  }
}
