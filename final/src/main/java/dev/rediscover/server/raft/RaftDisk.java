package dev.rediscover.server.raft;

import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// Decides whether a member's disk has room for its Raft log and for another snapshot.
///
/// Thread: engine.
@NullMarked
final class RaftDisk {
  /// A failed write of the term and vote damages the log for good, so the member stops before that.
  static final long RESERVE_BYTES = 8 << 20;

  /// Opening the log preallocates a megabyte, which must not count as filling the disk again.
  static final long RESUME_BYTES = RESERVE_BYTES + (2 << 20);

  /// A snapshot that does not fit fills the disk on every attempt, so attempts must be rare.
  static final long SNAPSHOT_RETRY_MILLIS = 60_000;

  private final LongSupplier freeBytes;
  private final LongSupplier clockMillis;

  private boolean isFull;
  private long freeBeforeSnapshot;
  private long nextSnapshotMillis = Long.MIN_VALUE;

  RaftDisk(LongSupplier freeBytes, LongSupplier clockMillis) {
    this.freeBytes = freeBytes;
    this.clockMillis = clockMillis;
  }

  /// Measures the free space. A disk that was full stays so until it has [#RESUME_BYTES].
  boolean isFull() {
    isFull = freeBytes.getAsLong() < (isFull ? RESUME_BYTES : RESERVE_BYTES);
    return isFull;
  }

  /// Whether an error message says that the file system refused to grow. That can happen despite
  /// free space, under a quota or without free inodes.
  static boolean isOutOfSpace(String error) {
    return NoSpaceMessages.lookUp().stream().anyMatch(error::contains);
  }

  /// False after a failed snapshot, until the disk has gained space or the retry is due.
  boolean maySnapshot() {
    return clockMillis.getAsLong() >= nextSnapshotMillis
        || freeBytes.getAsLong() - freeBeforeSnapshot >= RESERVE_BYTES;
  }

  void onSnapshotStarted() {
    freeBeforeSnapshot = freeBytes.getAsLong();
    allowSnapshot();
  }

  void onSnapshotFailed() {
    nextSnapshotMillis = clockMillis.getAsLong() + SNAPSHOT_RETRY_MILLIS;
  }

  void allowSnapshot() {
    nextSnapshotMillis = Long.MIN_VALUE;
  }
}
