package dev.rediscover.consensus;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Bounds the staleness of a follower's data. When a ReadIndex request succeeds, the follower has
/// every write that was committed before the request was sent, however long the reply was delayed.
///
/// The server creates a new tracker whenever it reloads its data, which can take them back in time.
///
/// Thread: engine. The futures of `readIndex` complete on any thread.
@NullMarked
public final class StalenessTracker {
  private final Supplier<CompletableFuture<Void>> readIndex;
  private final Executor engine;
  private final LongSupplier nanoClock;

  /// Whether `freshNanos` has been set.
  private boolean isKnown;

  /// The engine has applied every write that was committed before this reading of `nanoClock`.
  private long freshNanos;

  /// Creates a tracker whose staleness is unknown.
  ///
  /// @param readIndex sends a ReadIndex request. Its future succeeds once the entries up to the
  ///     leader's commitIndex are queued on `engine`.
  /// @param engine the thread that applies entries and serves reads; it runs its tasks in order
  /// @param nanoClock a monotonic clock, such as `System::nanoTime`
  public StalenessTracker(
      Supplier<CompletableFuture<Void>> readIndex, Executor engine, LongSupplier nanoClock) {
    this.readIndex = readIndex;
    this.engine = engine;
    this.nanoClock = nanoClock;
  }

  /// Exercise 8.7: sends one ReadIndex request. If it succeeds, the data are fresh as of its
  /// sending, once the engine has applied the entries that are queued by then.
  ///
  /// @return a future that succeeds or fails with the request
  public CompletableFuture<Void> refresh() {
    throw new UnsupportedOperationException(
        "exercise 8.7: send a ReadIndex request, and record how fresh it makes the data");
  }

  /// Exercise 8.7: whether the staleness is known and at most `boundMillis`.
  public boolean isWithin(long boundMillis) {
    throw new UnsupportedOperationException("exercise 8.7: compare the staleness with the bound");
  }
}
