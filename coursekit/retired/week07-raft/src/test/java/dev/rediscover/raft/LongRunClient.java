package dev.rediscover.raft;

import java.util.Locale;
import java.util.SplittableRandom;

/// A client of [LongRun]. It counts in the group, asks again until it's answered, and knows what the answer must be.
///
/// Thread: one.
final class LongRunClient {
  private static final long PATIENCE = 1_000;
  private static final long PAUSE = 20;

  private final int self;
  private final LongRun run;
  private final SplittableRandom random;

  /// The command that it asks for, from 1.
  private long number = 1;

  /// Whether it only asks how far it has counted.
  private boolean isReading;

  private int node;

  /// Grows with each question, so that it knows late answers.
  private long attempt;

  LongRunClient(int self, LongRun run, SplittableRandom random) {
    this.self = self;
    this.run = run;
    this.random = random;
  }

  /// How far it has counted.
  long counted() {
    return number - 1;
  }

  void ask() {
    long asked = ++attempt;
    run.ask(self, asked, node, isReading, number);
    run.after(PATIENCE, () -> lost(asked));
  }

  private void lost(long which) {
    if (which == attempt) {
      node = random.nextInt(LongRun.NODES);
      ask();
    }
  }

  void redirected(long which, int leader) {
    if (which == attempt) {
      attempt++;
      node = leader == Election.NOBODY ? random.nextInt(LongRun.NODES) : leader;
      run.after(PAUSE, this::ask);
    }
  }

  void answered(long which, String answer) {
    if (which != attempt) {
      return;
    }
    long expected = isReading ? counted() : number;
    if (Long.parseLong(answer) != expected) {
      throw new AssertionError(
          String.format(
              Locale.ROOT,
              "client %d has counted to %d, and the group says %s",
              self,
              expected,
              answer));
    }
    attempt++;
    number += isReading ? 0 : 1;
    isReading = random.nextInt(4) == 0;
    run.after(random.nextLong(2 * PATIENCE), this::ask);
  }
}
