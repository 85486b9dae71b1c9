package dev.rediscover.persistence;

import java.io.IOException;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs group commit for the AOF: decides when a batch starts, whether it ends with an fsync, and
/// what its outcome means for clients. It does no I/O and reads no clock.
///
/// Thread: engine.
@NullMarked
final class GroupCommitter {
  static final long FSYNC_INTERVAL_MILLIS = 1000;
  static final long RETRY_DELAY_MILLIS = 100;

  final AofBuffer buffer;

  /// The `appendfsync` setting, which can change at any time. Read it with [#activePolicy()].
  FsyncPolicy policy;

  /// Set during a rewrite if Redis' `no-appendfsync-on-rewrite` is on.
  boolean fsyncSuspended;

  /// When the latest batch with an fsync started. Initially far in the past.
  long lastFsyncMillis = Long.MIN_VALUE / 2;

  /// The error of the latest finished batch, or null if it succeeded.
  @Nullable IOException failure;

  /// When [#failure] was reported.
  long failureMillis;

  /// The end of the latest batch whose fsync failed, or -1. Any byte before it may be lost.
  long failedFsyncOffset = -1;

  GroupCommitter(AofBuffer buffer, FsyncPolicy policy) {
    this.buffer = buffer;
    this.policy = policy;
  }

  /// Exercise 3.1: the offset up to which the policy allows writes to be acknowledged.
  long acknowledged() {
    throw new UnsupportedOperationException(
        "exercise 3.1: return the offset up to which replies may be sent");
  }

  /// Exercise 3.1: removes and sends every reply whose offset is at most `upTo`, oldest first.
  ///
  /// @param held the waiting replies, whose offsets never decrease from head to tail
  static <R> void release(Queue<HeldReply<R>> held, long upTo, Consumer<R> send) {
    throw new UnsupportedOperationException(
        "exercise 3.1: send every reply whose offset is acknowledged, in order");
  }

  /// Exercise 3.1: takes a batch from the buffer, whatever the policy says. No batch is in flight.
  ///
  /// @param fsync whether the batch will end with an fsync, which restarts the fsync interval
  /// @return what the disk thread must do with the batch
  Flush start(long nowMillis, boolean fsync) {
    throw new UnsupportedOperationException(
        "exercise 3.1: take a batch, and record the time if it has an fsync");
  }

  /// Exercise 3.1: starts a batch if one is both allowed and needed.
  ///
  /// @param atLeast what the caller needs for its own purposes, such as closing a file
  /// @return what the disk thread must do with the batch, or [Flush#NONE] if none was started
  Flush poll(long nowMillis, Flush atLeast) {
    if (buffer.inFlight || isPausedAfterFailure(nowMillis)) {
      return Flush.NONE;
    }
    if (atLeast == Flush.WRITE_AND_FSYNC) {
      return start(nowMillis, true);
    }
    throw new UnsupportedOperationException(
        "exercise 3.1: start the next batch if one is due, and apply the fsync policy");
  }

  /// Exercise 3.1: completes the batch in flight and records its error, if any. An error in a batch
  /// that is written but not durable is a failed fsync.
  void finish(long nowMillis, boolean written, boolean durable, @Nullable IOException error) {
    throw new UnsupportedOperationException(
        "exercise 3.1: complete the batch, and record whether and how it failed");
  }

  /// The policy that applies now, which is [FsyncPolicy#NO] while fsync is suspended.
  FsyncPolicy activePolicy() {
    return fsyncSuspended ? FsyncPolicy.NO : policy;
  }

  /// Whether a batch is needed even if no fsync is due.
  boolean hasWriteToDo(Flush atLeast) {
    // Only a successful batch clears a failure, so retry even if there is nothing to write.
    return atLeast == Flush.WRITE || buffer.written < buffer.appended || failure != null;
  }

  /// Whether a failure forbids the next batch, for good or until the retry is due.
  boolean isPausedAfterFailure(long nowMillis) {
    return mustStop() || (failure != null && nowMillis - failureMillis < RETRY_DELAY_MILLIS);
  }

  /// Whether the server must reject write commands, because the latest batch failed
  /// or because no rewrite has repaired a failed fsync yet.
  boolean rejectsWrites() {
    return failure != null || failedFsyncOffset >= 0;
  }

  /// Whether the server must exit, which it does under [FsyncPolicy#ALWAYS] whenever
  /// it would reject writes.
  boolean mustStop() {
    return policy == FsyncPolicy.ALWAYS && rejectsWrites();
  }
}
