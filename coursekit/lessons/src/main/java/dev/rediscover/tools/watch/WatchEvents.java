package dev.rediscover.tools.watch;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;

/// The work for watch mode's main thread. Keys come first, and a run that prints faster than the
/// terminal has to wait.
///
/// Thread: any.
@NullMarked
final class WatchEvents {
  static final int CAPACITY = 256;

  private final Queue<Runnable> keys = new ArrayDeque<>();
  private final Queue<Runnable> results = new ArrayDeque<>();

  synchronized void addKey(Runnable event) {
    keys.add(event);
    notifyAll();
  }

  /// Blocks while the queue is full, so the main thread must not call it.
  synchronized void addResult(Runnable event) {
    try {
      while (results.size() >= CAPACITY) {
        wait();
      }
      results.add(event);
      notifyAll();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// The next event, or nothing if none arrives in time.
  @SuppressWarnings("WaitNotInLoop") // The caller polls in a loop.
  synchronized Optional<Runnable> poll(long millis) throws InterruptedException {
    if (keys.isEmpty() && results.isEmpty()) {
      wait(millis);
    }
    notifyAll();
    return Optional.ofNullable(keys.isEmpty() ? results.poll() : keys.poll());
  }
}
