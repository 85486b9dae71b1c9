package dev.rediscover.eviction;

import dev.rediscover.store.Records;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.random.RandomGenerator;

/// The best candidates seen lately, up to 16, in the order of their ranks; and how a victim is chosen:
/// look at a few more candidates, then take the best of all remembered.
///
/// The best of 5 is a poor guess. The best of 5 and of what was good among the last samples is a much
/// better one for the same price.
///
/// Thread: engine.
/// Invariant: no record is in the pool twice; ranks do not fall from the first to the last.
///
/// Exercise 2.6.
final class VictimPool {
  static final int CAPACITY = 16;

  private final int[] handles = new int[CAPACITY];
  private final long[] ranks = new long[CAPACITY];
  private int size;

  int size() {
    return size;
  }

  /// Exercise 2.6: adds a candidate, replacing any earlier entry for it. A full pool accepts only a
  /// rank above its lowest, and drops that entry.
  ///
  /// @return whether the candidate is in the pool now
  boolean offer(int handle, long rank) {
    throw new UnsupportedOperationException(
        "exercise 2.6: add the candidate if it is among the best 16");
  }

  /// Exercise 2.6: removes a record from the pool, if it is present.
  void remove(int handle) {
    throw new UnsupportedOperationException("exercise 2.6: remove the record from the pool");
  }

  /// Exercise 2.6: offers a random sample to the pool, then returns the best entry that is still a
  /// candidate and whose rank has not dropped since it was offered.
  ///
  /// @param candidates the records that may be evicted
  /// @param samples the sample size, at least 1
  /// @param rankOf a record's current rank; the highest is evicted first
  /// @return the victim, which stays in the pool; or [Records#NONE] if there are no candidates
  int victim(Candidates candidates, int samples, RandomGenerator random, IntToLongFunction rankOf) {
    throw new UnsupportedOperationException(
        "exercise 2.6: return the best valid candidate, or NONE");
  }

  /// Checks what must always be true; for tests.
  ///
  /// @throws AssertionError if it is not
  void checkInvariants(IntPredicate isLive) {
    for (int at = 0; at < size; at++) {
      if (at > 0 && ranks[at - 1] > ranks[at]) {
        throw new AssertionError(
            String.format(
                Locale.ROOT,
                "the pool is not sorted: rank %d precedes %d",
                ranks[at - 1],
                ranks[at]));
      }
      if (!isLive.test(handles[at])) {
        throw new AssertionError(
            String.format(Locale.ROOT, "entry %d is in the pool but was removed", handles[at]));
      }
      for (int other = 0; other < at; other++) {
        if (handles[other] == handles[at]) {
          throw new AssertionError(
              String.format(Locale.ROOT, "entry %d is in the pool twice", handles[at]));
        }
      }
    }
  }
}
