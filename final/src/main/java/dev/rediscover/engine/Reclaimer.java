package dev.rediscover.engine;

import org.jspecify.annotations.NullMarked;

/// Frees deleted values and flushed keys for allocations that do not pass this engine's
/// [MemoryBudget]: those of a snapshot that is being loaded, and those of the other Raft shards in
/// the process. It works in slices, so that the event loop keeps running.
///
/// Thread: engine.
@NullMarked
public final class Reclaimer {
  private Reclaimer() {}

  /// Returns whether [#releaseSlice(Engine)] has anything to free.
  public static boolean canRelease(Engine engine) {
    return engine.keyspaces().canRelease();
  }

  /// Frees memory for a few milliseconds, and returns it to the ceiling.
  public static void releaseSlice(Engine engine) {
    engine.failStop().guard(engine.keyspaces()::releaseSlice);
    engine.budget().cron();
  }

  /// Takes one step toward freeing the old data set. A load calls this before each of its own
  /// steps, because the new data set may need the whole ceiling. A background snapshot that holds
  /// more of the old one than the reserve covers is completed first, or aborted if it goes to a
  /// socket.
  ///
  /// @return whether the load may continue; if not, the caller asks again
  public static boolean makeRoomForLoad(Engine engine) {
    SnapshotCopies snapshot = engine.budget().snapshotCopies();
    long heldBytes = engine.keyspaces().guardedBytes() + snapshot.bytes();
    if (heldBytes > engine.budget().ceiling().reserveBytes() / 8 && snapshot.relieve()) {
      return false;
    }
    if (canRelease(engine)) {
      releaseSlice(engine);
    }
    return !canRelease(engine);
  }

  /// Returns whether a second data set of this size fits under the ceiling beside the current one.
  public static boolean fitsBeside(Engine engine, long bytes) {
    engine.budget().cron();
    MemoryCeiling ceiling = engine.budget().ceiling();
    return bytes <= ceiling.bytes() - ceiling.usedBytes() + engine.keyspaces().lazyFreeBytes();
  }
}
