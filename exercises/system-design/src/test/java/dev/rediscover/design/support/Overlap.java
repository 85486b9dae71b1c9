package dev.rediscover.design.support;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/// Interleaves operations that are judged by their effects instead of their results.
public final class Overlap {
  /// The most rivals that [#afterEachStep] runs, enough for dozens of conflicts in a row.
  public static final int MAX_RIVALS = 200;

  /// More steps than an operation needs, unless it is polling for a lock.
  public static final int MAX_STEPS = 30;

  private Overlap() {}

  /// Runs the scenario for points 0, 1, ... until it reports that nothing was interrupted.
  public static void atEveryPoint(IntPredicate scenario) {
    int point = 0;
    while (scenario.test(point)) {
      point++;
    }
  }

  /// Runs a [Race], and returns whether the operations overlapped.
  public static boolean at(int point, Runnable first, Runnable second) {
    return Race.at(point, Executors.callable(first), Executors.callable(second)).overlapped();
  }

  /// Runs a whole rival operation between any two steps of `victim`, and then lets it finish. The
  /// rivals are numbered from 1. Returns how many have run.
  public static int afterEachStep(Runnable victim, IntConsumer rival) {
    int rivals = 0;
    try (var slow = SteppedCall.start(Executors.callable(victim))) {
      while (rivals < MAX_RIVALS && slow.advance(1)) {
        int number = ++rivals;
        runRival(slow, Executors.callable(() -> rival.accept(number)));
      }
      slow.finish();
    }
    return rivals;
  }

  /// Runs a whole rival operation. If it has to wait for `paused`, both continue in turns.
  static void runRival(SteppedCall<?> paused, Callable<?> rival) {
    try (var call = SteppedCall.start(rival)) {
      if (call.advance(MAX_STEPS)) {
        SteppedCall.finishAll(List.of(paused, call));
      }
      call.finish();
    }
  }
}
