package dev.rediscover.expiry;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Runs the steps of exercise 2.2, up to the first method that is not written yet. Time is
/// simulated, and passes only while keys are removed.
public final class SweepLab {
  private static final long NANOS_PER_REMOVAL = 10_000;

  private SweepLab() {}

  public static void main(String[] args) {
    try {
      sweeps();
      cycles();
    } catch (UnsupportedOperationException e) {
      System.out.println("The rest needs " + e.getMessage());
    }
  }

  private static void sweeps() {
    for (int stale : new int[] {10, 500, 1_000}) {
      int removed = sweeper(database(stale, 1_000 - stale)).sweep(new Budget(() -> 0).start(1));
      System.out.println(stale + " of 1000 keys are stale: one sweep removes " + removed);
    }
  }

  private static void cycles() {
    List<MortalKeys> databases = Stream.of(6_000, 100, 100).map(n -> database(n, 0)).toList();
    var cycle = new ExpiryCycle(() -> elapsedNanos(databases), ExpiryTuning.DEFAULT);
    databases.forEach(db -> cycle.add(sweeper(db)));
    show("three databases", databases);
    show("a slow cycle removes " + cycle.slow(), databases);
    show("the next one removes " + cycle.slow(), databases);
    show("a fast cycle removes " + cycle.fast(), databases);
    show("another one at once removes " + cycle.fast(), databases);
  }

  private static long elapsedNanos(List<MortalKeys> databases) {
    return NANOS_PER_REMOVAL * databases.stream().mapToLong(db -> db.removals.size()).sum();
  }

  private static MortalKeys database(int stale, int live) {
    var db = new MortalKeys();
    db.setMany("stale", stale, 100);
    db.setMany("live", live, 60_000);
    db.clock.advance(101);
    return db;
  }

  private static Sweeper sweeper(MortalKeys db) {
    return new ActiveExpiry(
        db.keyspace, db.deadlines, new SplittableRandom(7), ExpiryTuning.DEFAULT);
  }

  private static void show(String event, List<MortalKeys> databases) {
    List<Integer> sizes = databases.stream().map(db -> db.keyspace.size()).toList();
    System.out.println(event + ", stale keys: " + sizes);
  }
}
