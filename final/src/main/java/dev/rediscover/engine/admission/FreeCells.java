package dev.rediscover.engine.admission;

import dev.rediscover.engine.admission.ManagedMemory.Counters;
import dev.rediscover.engine.admission.ManagedMemory.Reclaimer;
import dev.rediscover.store.CellEvacuation;
import org.jspecify.annotations.NullMarked;

/// Decides how the free space in pages counts against the ceiling, and when it is reclaimed.
///
/// Removing a key frees a cell, which only a value of the same size can use. The reserve covers a
/// share of such cells, so an eviction makes room at once. Near the ceiling, each write pays
/// for a part of a defragmentation pass, so that the pass ends before the share is used up.
///
/// Thread: engine.
@NullMarked
final class FreeCells {
  /// Takes about as long as one batch of evictions.
  private static final int STEPS = 8192;

  /// Bounds the pause of a large write. The periodic task continues a pass that has begun.
  private static final int PART_STEPS_MAX = 32 * STEPS;

  private final Counters memory;
  private final Reclaimer reclaimer;
  private long shareBytes;

  FreeCells(Counters memory, Reclaimer reclaimer) {
    this.memory = memory;
    this.reclaimer = reclaimer;
  }

  void setCeiling(MemoryCeiling ceiling) {
    shareBytes = ceiling.share(Share.FREE_CELLS);
  }

  /// Returns what counts against the ceiling. Space that no pass can reclaim, such as the ends of
  /// pages, has a second share of the same size.
  long countedBytes() {
    long stranded = strandedBytes();
    return beyondShare(stranded) + beyondShare(memory.freeCellBytes() - stranded);
  }

  /// Returns the part of [#countedBytes()] that defragmentation can reclaim.
  long reclaimableBytes() {
    return beyondShare(strandedBytes());
  }

  /// Takes the part of a pass that writes of this size owe.
  ///
  /// @param roomBytes what is left below the ceiling
  void keepPace(long writtenBytes, long roomBytes) {
    long room = Math.max(0, roomBytes);
    if (strandedBytes() > room) {
      double part = Math.min(1, writtenBytes / (room + shareBytes / 2.0 + 1));
      long steps = 1 + (long) (part * memory.arena().cells());
      reclaimer.defragment(Math.min(steps, PART_STEPS_MAX), shareBytes / 2);
    }
  }

  /// Takes a few steps for a write that has no room, and returns false if none would help.
  boolean reclaim() {
    return reclaimableBytes() > 0 && reclaimer.defragment(STEPS, shareBytes);
  }

  /// Returns 0 while there are too few free cells to matter, which saves adding them up.
  private long strandedBytes() {
    boolean areFew = memory.freeCellBytes() <= shareBytes / 2;
    return areFew ? 0 : CellEvacuation.strandedBytes(memory.arena());
  }

  private long beyondShare(long bytes) {
    return Math.max(0, bytes - shareBytes);
  }
}
