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
    // exercise 2.6 begin: initialize the record's LFU stamp
    if (!Stamps.isLfu(records.get(handle, Stamps.STAMP))) {
      records.set(handle, Stamps.STAMP, Stamps.counted(FIRST_COUNT, nowMillis.getAsLong()));
    }
    // exercise 2.6 end
  }

  /// Exercise 2.6: records an access. Applies the decay, counts the access, and stores the result
  /// with the current time.
  @Override
  public void touched(int handle) {
    // exercise 2.6 begin: record an access
    int counter = counted(frequency(handle));
    records.set(handle, Stamps.STAMP, Stamps.counted(counter, nowMillis.getAsLong()));
    // exercise 2.6 end
  }

  /// Exercise 2.6: returns the counter after one access. It is incremented with probability `1 /
  /// (max(0, counter - FIRST_COUNT) * lfuLogFactor + 1)` and saturates at 255.
  int counted(int counter) {
    // exercise 2.6 begin: return the counter after one access
    if (counter == COUNT_MAX) {
      return counter;
    }
    long above = Math.max(0, counter - FIRST_COUNT);
    long odds = Math.min(above * settings.lfuLogFactor() + 1, Integer.MAX_VALUE);
    return random.nextInt((int) odds) == 0 ? counter + 1 : counter;
    // exercise 2.6 end
  }

  /// Exercise 2.6: returns the record's counter minus 1 for every
  /// [EvictionSettings#lfuDecayMinutes()] since its last access, but at least 0. A period of 0
  /// disables decay. Modifies nothing.
  @Override
  public int frequency(int handle) {
    // exercise 2.6 begin: return the decayed counter
    int stamp = records.get(handle, Stamps.STAMP);
    int decay = settings.lfuDecayMinutes();
    int lost = decay == 0 ? 0 : Stamps.minutesSince(stamp, nowMillis.getAsLong()) / decay;
    return Math.max(0, Stamps.counter(stamp) - lost);
    // exercise 2.6 end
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
    // exercise 2.6 begin: rank the record by frequency, then by idle time
    int minutes = Stamps.minutesSince(records.get(handle, Stamps.STAMP), nowMillis.getAsLong());
    long seldom = COUNT_MAX - frequency(handle);
    return Stamps.rankOfUse(keyspace, handle, seldom << MINUTES_BITS | minutes);
    // exercise 2.6 end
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
