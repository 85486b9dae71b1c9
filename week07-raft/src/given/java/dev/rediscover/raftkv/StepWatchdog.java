package dev.rediscover.raftkv;

import dev.rediscover.project.raft.RaftInput;
import dev.rediscover.project.raft.host.ExtendedModule;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds an endless loop in a handler, which would otherwise look like a silent node.
@NullMarked
final class StepWatchdog implements ExtendedModule {
  static final int CHECK_INTERVAL_MILLIS = 50;

  /// Ten seconds. Counting checks ignores the time for which the whole process is suspended.
  private static final int CHECKS_MAX = 200;

  private final Consumer<String> stop;
  private final AtomicInteger checks = new AtomicInteger();
  private volatile @Nullable Thread stepping;
  private @Nullable ExtendedModule module;

  /// Creates a watchdog that passes its diagnosis to `stop`.
  StepWatchdog(Consumer<String> stop) {
    this.stop = stop;
  }

  ExtendedModule watch(ExtendedModule watched) {
    module = watched;
    return this;
  }

  @Override
  public void connect(BiConsumer<Integer, String> sender) {
    Objects.requireNonNull(module).connect(sender);
  }

  @Override
  public void step(long now, RaftInput input) {
    watchStep(() -> Objects.requireNonNull(module).step(now, input));
  }

  @Override
  public void receive(long now, int from, String message) {
    watchStep(() -> Objects.requireNonNull(module).receive(now, from, message));
  }

  private void watchStep(Runnable step) {
    checks.set(0);
    stepping = Thread.currentThread();
    try {
      step.run();
    } catch (OutOfMemoryError e) {
      // This frees the messages or entries that a loop has piled up.
      module = null;
      stop.accept("ran out of memory" + place(e.getStackTrace()));
    } finally {
      stepping = null;
    }
  }

  /// Called by another thread, once per interval.
  void check() {
    Thread thread = stepping;
    if (thread != null && checks.incrementAndGet() > CHECKS_MAX) {
      stop.accept("has spent 10 seconds in one step" + place(thread.getStackTrace()));
    }
  }

  private static String place(StackTraceElement[] stack) {
    return Stream.of(stack)
        .filter(
            frame -> frame.getClassName().matches(".*\\.(Basic|Snapshot|PreVote|ReadIndex)Raft"))
        .limit(3)
        .map(frame -> "\n  at " + frame)
        .collect(Collectors.joining("", ". Is there an endless loop?", ""));
  }
}
