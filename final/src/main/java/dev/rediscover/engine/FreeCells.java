package dev.rediscover.engine;

import dev.rediscover.store.CellEvacuation;
import org.jspecify.annotations.NullMarked;

/// Decides how the free space in pages counts against the ceiling, and when it is reclaimed.
///
/// Removing a key frees a cell, which only a value of the same size can use. The reserve covers a
/// **margin** of such cells, so an eviction makes room at once. Near the ceiling, each write pays
/// for a part of a [Defragmenter] pass, so that the pass ends before the margin is used up.
///
/// Thread: engine.
@NullMarked
final class FreeCells {
  /// Takes about as long as one batch of evictions.
  private static final int STEPS = 8192;

  /// Bounds the pause of a large write. The periodic task continues a pass that has begun.
  private static final int SHARE_STEPS_MAX = 32 * STEPS;

  private final MemoryUse memory;
  private final Keyspaces keyspaces;
  private long marginBytes;

  FreeCells(MemoryUse memory, Keyspaces keyspaces) {
    this.memory = memory;
    this.keyspaces = keyspaces;
  }

  void setCeiling(MemoryCeiling ceiling) {
    marginBytes = ceiling.reserveBytes() / 8;
  }

  /// Returns what counts against the ceiling. Space that no pass can reclaim, such as the ends of
  /// pages, has a second margin of the same size.
  long countedBytes() {
    long stranded = strandedBytes();
    return beyondMargin(stranded) + beyondMargin(memory.freeCellBytes() - stranded);
  }

  /// Returns the part of [#countedBytes()] that defragmentation can reclaim.
  long reclaimableBytes() {
    return beyondMargin(strandedBytes());
  }

  /// Takes the share of a pass that writes of this size owe.
  ///
  /// @param roomBytes what is left below the ceiling
  void keepPace(long writtenBytes, long roomBytes) {
    long room = Math.max(0, roomBytes);
    if (strandedBytes() > room) {
      double share = Math.min(1, writtenBytes / (room + marginBytes / 2.0 + 1));
      long steps = 1 + (long) (share * memory.arena().cells());
      keyspaces.defragment(Math.min(steps, SHARE_STEPS_MAX), marginBytes / 2);
    }
  }

  /// Takes a few steps for a write that has no room, and returns false if none would help.
  boolean reclaim() {
    return reclaimableBytes() > 0 && keyspaces.defragment(STEPS, marginBytes);
  }

  /// Returns 0 while there are too few free cells to matter, which saves adding them up.
  private long strandedBytes() {
    boolean areFew = memory.freeCellBytes() <= marginBytes / 2;
    return areFew ? 0 : CellEvacuation.strandedBytes(memory.arena());
  }

  private long beyondMargin(long bytes) {
    return Math.max(0, bytes - marginBytes);
  }
}
