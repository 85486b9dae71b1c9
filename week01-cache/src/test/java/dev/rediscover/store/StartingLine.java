package dev.rediscover.store;

import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;

/// A blocking barrier that lets two threads leave at nearly the same instant.
///
/// Thread: any.
final class StartingLine {
  /// About the time that it takes to wake a thread. The bound keeps a busy machine from stalling.
  private static final int SPINS_MAX = 5_000;

  private final int threads;
  private final Phaser barrier;
  private final AtomicInteger awake = new AtomicInteger();

  StartingLine(int threads) {
    this.threads = threads;
    barrier = new Phaser(threads);
  }

  /// Blocks until all threads have arrived. The last to arrive would finish its call before any
  /// other has woken, so it spins briefly for a second one.
  void await() {
    int round = barrier.arriveAndAwaitAdvance() - 1;
    awake.incrementAndGet();
    for (int spin = 0; spin < SPINS_MAX && awake.get() < round * threads + 2; spin++) {
      Thread.onSpinWait();
    }
  }

  /// Lets the other threads go on without this one.
  void leave() {
    barrier.arriveAndDeregister();
  }
}
