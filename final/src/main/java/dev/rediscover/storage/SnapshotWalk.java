package dev.rediscover.storage;

import dev.rediscover.engine.Engine;
import dev.rediscover.engine.SnapshotCosts;
import dev.rediscover.engine.admission.SnapshotCopies;
import dev.rediscover.persistence.SnapshotRun;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A snapshot that is written in the background: the walk through the store goes on for a while in each turn
/// of the event loop, and no faster than the disk. So clients hardly notice it, and it goes on however many
/// there are.
///
/// Thread: engine.
final class SnapshotWalk {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotWalk.class);
  private static final long WAIT_FOR_DISK_MILLIS = 1;

  /// Slices between two looks at how much memory it takes.
  private static final int SLICES = 32;

  /// The length of a slice that is written inside a command, to free memory.
  private static final long RELIEF_NANOS = 1_000_000;

  private final EngineLoop loop;
  private final SnapshotCopies copies;
  private final SnapshotCosts costs;
  private final ChunkFile chunks;
  private final BooleanSupplier isFull;
  private final Runnable end;
  private final TurnShare share = new TurnShare(System.nanoTime());
  private SnapshotRun run;
  private boolean isComplete;
  private int slices;
  private long bytesMax;
  private long keys;
  private long keysInAll;

  /// @param chunks where it goes
  /// @param isFull whether it has to wait
  /// @param end hears that all was handed over
  SnapshotWalk(
      Engine engine,
      EngineLoop loop,
      SnapshotRun run,
      ChunkFile chunks,
      BooleanSupplier isFull,
      Runnable end) {
    this.costs = engine.snapshotCosts();
    this.loop = loop;
    this.run = run;
    this.chunks = chunks;
    this.isFull = isFull;
    this.end = end;
    costs.begins();
    copies = engine.budget().snapshotCopies();
    copies.begin(run::keptBytes, this::relieve);
    loop.nextTurn(this::goOn);
  }

  private void goOn() {
    if (run == null) {
      return;
    }
    long startNanos = System.nanoTime();
    boolean more = !isComplete && step(share.begins(startNanos));
    long endNanos = System.nanoTime();
    share.ends(endNanos);
    costs.took(endNanos - startNanos);
    if (!more || slices++ % SLICES == 0) {
      costs.takes(run.keptBytes() + chunks.heapBytes());
    }
    if (!more) {
      cancel();
      end.run();
    } else if (isFull.getAsBoolean()) {
      loop.schedule(this::goOn, WAIT_FOR_DISK_MILLIS);
    } else {
      loop.nextTurn(this::goOn);
    }
  }

  /// Writes a slice while clients wait, because the old values of changed keys fill the memory.
  private boolean relieve() {
    if (isComplete) {
      return false;
    }
    if (isFull.getAsBoolean()) {
      LockSupport.parkNanos(RELIEF_NANOS);
    } else {
      isComplete = !step(RELIEF_NANOS);
    }
    if (isComplete) {
      // Flushed keyspaces can be freed only once the run has removed its guards.
      run.close();
    }
    return true;
  }

  private boolean step(long nanos) {
    try {
      return run.step(nanos);
    } catch (RuntimeException | AssertionError bug) {
      LOG.error("The snapshot was aborted", bug);
      chunks.fail(new IOException(bug.toString(), bug));
      return false;
    }
  }

  /// Ends the walk, whole or not.
  void cancel() {
    if (run != null) {
      keys = run.keys();
      keysInAll = run.keysInAll();
      bytesMax = costs.bytesMax();
      costs.ended();
      copies.end();
      run.close();
      run = null;
    }
  }

  /// The most bytes that it took at a time, besides what the node holds.
  long bytesMax() {
    return bytesMax;
  }

  /// Keys that were written.
  long keys() {
    return run == null ? keys : run.keys();
  }

  /// Keys that there were to write.
  long keysInAll() {
    return run == null ? keysInAll : run.keysInAll();
  }
}
