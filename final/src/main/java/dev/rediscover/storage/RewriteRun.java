package dev.rediscover.storage;

import dev.rediscover.engine.Engine;
import dev.rediscover.persistence.DataFile;
import dev.rediscover.persistence.LogRewrite;
import dev.rediscover.persistence.RdbInfo;
import dev.rediscover.persistence.RdbSave;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.persistence.SnapshotRun;
import dev.rediscover.persistence.ValueFormat;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/// A rewrite of the append log under way: takes the steps of a [LogRewrite], each in its thread.
///
/// Thread: engine, but for what is handed to the disk's.
/// Invariant: after [Owner#published(long)], [Owner#failed(IOException)] or [#cancel()] nothing more is told.
final class RewriteRun {
  private static final long POLL_MILLIS = 2;

  private final Engine engine;
  private final EngineLoop loop;
  private final ValueFormat format;
  private final String version;
  private final Executor diskThread;
  private final BaseForm form;
  private final boolean syncsOften;
  private final Pace pace;
  private final Owner owner;

  /// The disk thread's until it is open.
  private LogRewrite rewrite;

  private Opening opening;
  private DataFile base;
  private ChunkFile chunks;
  private SnapshotWalk walk;
  private long baseBytes;
  private boolean isOver;

  /// Whose log it is.
  interface Owner {
    /// The snapshot's point in time is now: what is logged from here on comes behind it.
    void begins(LogRewrite rewrite);

    /// The new base counts.
    ///
    /// @param baseBytes how large it is
    void published(long baseBytes);

    /// It has failed. What the log was before it still is.
    void failed(IOException why);
  }

  /// Makes a rewrite, with what its folder holds now.
  ///
  /// Thread: disk.
  interface Opening {
    LogRewrite open() throws IOException;

    /// Called when the rewrite has created its files.
    default void opened(LogRewrite rewrite) throws IOException {}

    /// Makes the new base part of the AOF.
    default void publish(LogRewrite rewrite) throws IOException {
      rewrite.publish();
    }

    /// Called when the rewrite has failed or was cancelled.
    default void abandon() {}
  }

  /// @param format of values that are not byte strings
  /// @param version what the base says about who wrote it
  /// @param form of the base
  /// @param syncsOften whether the disk gets the base piece by piece
  /// @param pace how long each key takes at least
  RewriteRun(
      Engine engine,
      EngineLoop loop,
      ValueFormat format,
      String version,
      Executor diskThread,
      BaseForm form,
      boolean syncsOften,
      Pace pace,
      Owner owner) {
    this.engine = engine;
    this.loop = loop;
    this.format = format;
    this.version = version;
    this.diskThread = diskThread;
    this.form = form;
    this.syncsOften = syncsOften;
    this.pace = pace;
    this.owner = owner;
  }

  /// Begins.
  void begin(Opening newOpening) {
    opening = newOpening;
    onDisk(
        () -> {
          rewrite = opening.open();
          rewrite.open();
          opening.opened(rewrite);
        },
        this::opened);
  }

  /// Lets the disk do something; then the engine goes on.
  private void onDisk(ChunkFile.Step step, Runnable next) {
    diskThread.execute(() -> tell(step.attempt(), next));
  }

  private void tell(IOException failure, Runnable next) {
    loop.execute(() -> {
      if (isOver) {
        return;
      }
      engine.readClock();
      if (failure == null) {
        next.run();
      } else {
        owner.failed(failure);
        cancel();
      }
    });
  }

  private void opened() {
    base = rewrite.begin();
    owner.begins(rewrite);
    chunks =
        new ChunkFile(diskThread, engine.budget().ceiling(), syncsOften, () -> form.snapshot(base));
    RdbWriter out = new RdbWriter(chunks);
    RdbInfo info =
        new RdbInfo(version, engine.nowMillis() / 1000, engine.memory().usedBytes(), true, null);
    BooleanSupplier isFull = () -> chunks.isFull() || pace.mustWait(keys());
    SnapshotRun run =
        new SnapshotRun(engine.databases(), out, format, RdbSave.Uses.NONE, info, isFull);
    walk = new SnapshotWalk(engine, loop, run, chunks, isFull, this::walked);
  }

  private void walked() {
    chunks.end(this::finishBase, failure -> tell(failure, this::publish));
  }

  private void finishBase() throws IOException {
    form.finish(base);
    baseBytes = base.size();
    form.close();
  }

  /// Entries of before the snapshot may still be on their way into the old increment.
  private void publish() {
    if (isOver) {
      return;
    }
    if (rewrite.mayPublish()) {
      onDisk(() -> opening.publish(rewrite), this::published);
    } else {
      loop.schedule(this::publish, POLL_MILLIS);
    }
  }

  private void published() {
    rewrite.published();
    isOver = true;
    owner.published(baseBytes);
  }

  /// Gives it up. Nobody may write to an increment that was to begin a log.
  void cancel() {
    isOver = true;
    if (walk != null) {
      walk.cancel();
    }
    diskThread.execute(() -> {
      form.close();
      opening.abandon();
      if (rewrite != null) {
        rewrite.abandon();
      }
    });
  }

  /// Keys that were written.
  long keys() {
    return walk == null ? 0 : walk.keys();
  }

  /// The most memory that its snapshot took at a time.
  long bytesMax() {
    return walk == null ? 0 : walk.bytesMax();
  }

  /// Keys that there are to write, about.
  long keysInAll() {
    return walk == null ? 0 : walk.keysInAll();
  }
}
