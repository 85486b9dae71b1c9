package dev.rediscover.storage;

import dev.rediscover.bytes.Slice;
import dev.rediscover.persistence.AppendLog;
import dev.rediscover.persistence.BackgroundFsync;
import dev.rediscover.persistence.DiskWork;
import dev.rediscover.persistence.FsyncPolicy;
import dev.rediscover.persistence.LogThread;
import java.io.IOException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out the batches of an append log. The engine writes a batch itself, unless that could
/// block: a batch with an fsync, or during one, goes to the disk thread.
///
/// Thread: engine.
final class LogWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);

  private final AppendLog log;
  private final EngineLoop loop;
  private final LongSupplier uptimeMillis;
  private final Runnable workDone;
  private final GroupCommit group = new GroupCommit();
  private final BackgroundFsync fsync;
  private boolean isDelayed;
  private LogThread thread;
  private long nowMillis;
  private DiskWork work;
  private long writeNanos;
  private long syncNanos;

  /// Entries so far.
  private long entries;

  /// Whether [#step()] comes again by itself when [#group] has waited for long enough.
  private boolean isTimed;

  /// Counts the threads: what one that was ended still reports, nobody needs to hear.
  private int life;

  /// @param uptimeMillis a clock that never goes back
  /// @param workDone hears that the disk has come further, or has failed
  LogWriter(AppendLog log, EngineLoop loop, LongSupplier uptimeMillis, Runnable workDone) {
    this.log = log;
    this.loop = loop;
    this.uptimeMillis = uptimeMillis;
    this.workDone = workDone;
    fsync = new BackgroundFsync(log, () -> loop.execute(this::reportFsync));
    startThread();
  }

  private void startThread() {
    int itsLife = ++life;
    thread = new LogThread(loop::execute, () -> report(itsLife));
  }

  AppendLog log() {
    return log;
  }

  /// Takes a change.
  void append(int database, Slice resp) {
    log.append(database, resp);
    entries++;
  }

  /// Starts the next batch, if one is due.
  void step() {
    nowMillis = uptimeMillis.getAsLong();
    if (waitsForOthers()) {
      return;
    }
    DiskWork next = fsync.step(nowMillis);
    if (next == null) {
      return;
    }
    group.begins(entries);
    work = next;
    if (next.isSynced() || fsync.isRunning() || log.policy() == FsyncPolicy.ALWAYS || isDelayed) {
      thread.carryOut(next, false);
    } else {
      next.carryOut();
      endBatch();
      workDone.run();
    }
  }

  /// Writes the pending entries now, even in the middle of a transaction, and waits for the disk.
  void drain() {
    if (log.isUnderWay()) {
      thread.close();
      startThread();
      endBatch();
    }
    nowMillis = uptimeMillis.getAsLong();
    if (log.isSwitching()) {
      fsync.await(nowMillis);
      carryOut(fsync.step(nowMillis));
    }
    if (!log.isSwitching() && !log.refusesWrites()) {
      carryOut(fsync.stepInTransaction(nowMillis));
    }
    // Not now, because the listener may resume clients.
    int itsLife = life;
    loop.execute(() -> {
      if (itsLife == life) {
        workDone.run();
      }
    });
  }

  private void carryOut(DiskWork next) {
    if (next != null) {
      work = next;
      next.carryOut();
      endBatch();
    }
  }

  /// Whether a batch or an fsync is in flight.
  boolean isUnderWay() {
    return log.isUnderWay() || fsync.isRunning();
  }

  private void reportFsync() {
    if (fsync.hasEnded()) {
      fsync.await(uptimeMillis.getAsLong());
      writeNanos = 0;
      workDone.run();
    }
  }

  private boolean waitsForOthers() {
    if (log.policy() != FsyncPolicy.ALWAYS || log.isUnderWay()) {
      return false;
    }
    long left = group.patienceNanos(entries, System.nanoTime());
    if (left > 0 && !isTimed) {
      isTimed = true;
      loop.wakeIn(left);
    }
    return left > 0;
  }

  private void report(int itsLife) {
    if (itsLife == life) {
      endBatch();
      if (log.policy() == FsyncPolicy.ALWAYS) {
        step();
      }
      workDone.run();
    }
  }

  private void endBatch() {
    fsync.done(uptimeMillis.getAsLong());
    writeNanos = work.writeNanos();
    syncNanos = work.syncNanos();
    group.ends(entries, System.nanoTime(), writeNanos + syncNanos);
    isTimed = false;
  }

  /// How long the last work took to write.
  long writeNanos() {
    return writeNanos;
  }

  /// How long it took until that was safe.
  long syncNanos() {
    return syncNanos;
  }

  /// Lets each work take longer.
  void delayMicros(long micros) {
    isDelayed = micros > 0;
    thread.delayMicros(micros);
  }

  /// Whether clients had to wait at the last step, because the disk does not follow. Whose writes are refused need not.
  boolean isBehind() {
    return !log.refusesWrites() && log.isBehind(nowMillis);
  }

  /// Writes all that there is, and waits until it is safe. If the disk fails it is not: see
  /// [AppendLog#failure()].
  void settle() {
    finish();
    startThread();
  }

  private void finish() {
    thread.close();
    life++;
    if (log.isUnderWay()) {
      fsync.done(uptimeMillis.getAsLong());
    }
    fsync.await(uptimeMillis.getAsLong());
    DiskWork rest = log.finish(uptimeMillis.getAsLong());
    while (rest != null) {
      rest.carryOut();
      log.done(uptimeMillis.getAsLong());
      rest = log.refusesWrites() ? null : log.finish(uptimeMillis.getAsLong());
    }
  }

  /// Writes all that there is, makes it safe and closes the file.
  @Override
  public void close() {
    finish();
    fsync.close();
    try {
      log.file().close();
    } catch (IOException failed) {
      LOG.warn("Closing {}: {}", log.file().name(), failed.getMessage());
    }
  }
}
