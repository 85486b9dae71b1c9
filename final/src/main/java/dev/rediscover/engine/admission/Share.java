package dev.rediscover.engine.admission;

import org.jspecify.annotations.NullMarked;

/// The shares of the reserve: how much each kind of memory may take above the ceiling.
///
/// Thread: any.
@NullMarked
public enum Share {
  /// Lets a transaction or script finish, and admits the writes that Redis also allows above
  /// `maxmemory`, such as EXPIRE. Half of it may be debt.
  OVERDRAFT(4),
  /// Free cells in partly used pages. Space that defragmentation cannot reclaim has a second share.
  FREE_CELLS(8),
  /// Old values and flushed keys that a running snapshot holds.
  SNAPSHOT(8),
  /// The usual contents of the logs' buffers.
  LOG_BUFFERS(8),
  /// The copies of the largest value that saving and loading make.
  SAVING(4),
  /// Temporary copies of writes. What the overdraft, free cells, the snapshot and the logs use is
  /// deducted from this share, and it never takes the fixed part of the reserve.
  TEMPORARY(2),
  /// The DELs of evicted keys in the logs' buffers, unless [#TEMPORARY] is larger.
  EVICTION_LOG(4),
  /// What stays free behind an admitted request.
  HEADROOM(8),
  /// The replies of reads for which the direct memory has no room.
  READ_REPLIES(8),
  /// The most that an allocation, a snapshot or an eviction adds before it is checked.
  UNCHECKED(16),
  /// Bytes that wait for the disk at the ceiling.
  DISK_QUEUE(16),
  /// What a replica keeps for its own lagging replicas.
  REPLICA_LAG(4),
  /// The part of an arriving transaction that a replica or Raft follower keeps in memory.
  SPOOL(32),
  /// A segment of the Raft log, and the unit of the other buffers between Ratis and the engine.
  LOG_SEGMENT(16);

  /// Covers the objects of an empty server and the buffers of the AOF and of a snapshot.
  static final long FIXED_RESERVE_BYTES = 20L << 20;

  private final int divisor;

  Share(int divisor) {
    this.divisor = divisor;
  }

  static long reserveFor(long capacityBytes) {
    return Math.min(FIXED_RESERVE_BYTES + capacityBytes / 6, capacityBytes / 3 * 2);
  }

  long of(long reserveBytes) {
    long bytes = reserveBytes / divisor;
    return switch (this) {
      case TEMPORARY -> Math.max(0, Math.min(bytes, reserveBytes - FIXED_RESERVE_BYTES));
      case HEADROOM -> Math.min(bytes, 32 << 20);
      case LOG_SEGMENT -> Math.clamp(bytes, 2 << 20, 16 << 20);
      default -> bytes;
    };
  }
}
