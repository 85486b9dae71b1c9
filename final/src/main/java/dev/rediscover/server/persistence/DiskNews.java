package dev.rediscover.server.persistence;

import dev.rediscover.connection.gate.Pause;
import dev.rediscover.ops.LatencyEvents;
import dev.rediscover.storage.LogOutput;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// What follows from the news of the append only file's disk: writes wait while it's behind, the process ends
/// if it has broken its promise, and LATENCY tells how long it took.
///
/// Thread: engine.
final class DiskNews implements LogOutput.Listener {
  private final Pause pause;
  private final LatencyEvents latency;
  private final LongSupplier clock;
  private final BooleanSupplier isBusy;
  private final Consumer<String> death;
  private long behindSinceNanos;

  /// @param isBusy whether a snapshot is written to the same disk
  /// @param death ends the process at once: the disk has not kept what was promised
  DiskNews(
      Pause pause,
      LatencyEvents latency,
      LongSupplier clock,
      BooleanSupplier isBusy,
      Consumer<String> death) {
    this.pause = pause;
    this.latency = latency;
    this.clock = clock;
    this.isBusy = isBusy;
    this.death = death;
  }

  @Override
  public void isBehind(boolean yes) {
    pause.holdWrites(Pause.Reason.DISK, yes);
    if (yes) {
      behindSinceNanos = System.nanoTime();
    } else {
      note(LatencyEvents.AOF_WRITE_PENDING_FSYNC, System.nanoTime() - behindSinceNanos);
    }
  }

  @Override
  public void broken(String why) {
    death.accept(why);
  }

  @Override
  public void worked(long writeNanos, long syncNanos, boolean isAwaited) {
    note(LatencyEvents.AOF_WRITE, writeNanos);
    note(
        isBusy.getAsBoolean()
            ? LatencyEvents.AOF_WRITE_ACTIVE_CHILD
            : LatencyEvents.AOF_WRITE_ALONE,
        writeNanos);
    if (isAwaited) {
      note(LatencyEvents.AOF_FSYNC_ALWAYS, syncNanos);
    }
  }

  private void note(String event, long nanos) {
    latency.note(event, nanos, clock.getAsLong());
  }
}
