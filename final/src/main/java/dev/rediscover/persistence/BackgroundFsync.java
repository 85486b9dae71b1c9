package dev.rediscover.persistence;

import static dev.rediscover.persistence.AppendLog.NEVER;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Takes the fsync of `appendfsync everysec` out of its batch and runs it on another thread, so
/// that later batches, and the replies that wait for them, do not wait for the fsync.
///
/// A checksum line may only follow durable bytes. If writes overlap every fsync, there is never
/// such a moment, so an occasional short fsync stays in its batch.
///
/// Thread: engine.
@NullMarked
public final class BackgroundFsync implements AutoCloseable {
  /// The number of overlapped fsyncs in a row after which one stays in its batch.
  private static final int OVERLAPS_MAX = 10;

  private record Fsync(
      long startMillis, long offset, CompletableFuture<@Nullable IOException> error) {}

  private final AppendLog log;
  private final Runnable onEnd;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("append-fsync").factory());

  private @Nullable Fsync running;
  private boolean isOwed;
  private int overlaps;

  /// Creates an idle instance. After each fsync, `onEnd` runs on the fsync's thread.
  public BackgroundFsync(AppendLog log, Runnable onEnd) {
    this.log = log;
    this.onEnd = onEnd;
  }

  /// Returns whether an fsync has started whose outcome is not recorded yet.
  public boolean isRunning() {
    return running != null;
  }

  /// Returns whether [#await(long)] would record an outcome without blocking.
  public boolean hasEnded() {
    return running != null && running.error.isDone();
  }

  /// Replaces [AppendLog#step(long)].
  public @Nullable DiskWork step(long nowMillis) {
    boolean needsOwnFsync = log.policy() == FsyncPolicy.ALWAYS || log.isSwitching();
    if (running != null) {
      // Two fsyncs must not overlap, because the kernel reports an error to only one of them.
      log.committer.lastFsyncMillis = nowMillis;
      return needsOwnFsync ? null : log.step(nowMillis);
    }
    DiskWork work = log.step(nowMillis);
    if (work != null && work.isSynced()) {
      if (needsOwnFsync || overlaps >= OVERLAPS_MAX) {
        overlaps = 0;
      } else {
        isOwed = true;
        work.plan(log.file(), work.isSummed(), false, false);
      }
    }
    return work;
  }

  /// Returns a batch that only writes what is pending, which may end inside a transaction. No
  /// batch may be in flight, and no file switch in progress.
  public DiskWork stepInTransaction(long nowMillis) {
    log.committer.start(nowMillis, false);
    log.work.plan(log.file(), false, false, false);
    return log.work;
  }

  /// Replaces [AppendLog#done(long)], and starts the fsync that was taken out of the batch.
  public void done(long nowMillis) {
    log.done(nowMillis);
    if (isOwed) {
      isOwed = false;
      LogFile file = log.file();
      var fsync =
          new Fsync(log.committer.lastFsyncMillis, log.written(), new CompletableFuture<>());
      thread.execute(() -> {
        fsync.error.complete(sync(file));
        onEnd.run();
      });
      running = fsync;
    }
  }

  private static @Nullable IOException sync(LogFile file) {
    try {
      file.sync();
      return null;
    } catch (IOException failed) {
      return failed;
    } catch (RuntimeException | Error bug) {
      return new IOException(bug.toString(), bug);
    }
  }

  /// Waits for the running fsync, if there is one, and records its outcome in the log.
  public void await(long nowMillis) {
    Fsync fsync = running;
    if (fsync == null) {
      return;
    }
    running = null;
    IOException error = fsync.error.join();
    AofBuffer buffer = log.buffer;
    if (error == null) {
      buffer.durable = Math.max(buffer.durable, fsync.offset);
      log.unsafeSinceMillis = buffer.durable == buffer.appended ? NEVER : fsync.startMillis;
    } else {
      log.committer.failure = error;
      log.committer.failureMillis = nowMillis;
      // The error may also concern bytes that were written during the fsync.
      log.committer.failedFsyncOffset = buffer.taken;
    }
    overlaps = buffer.taken == fsync.offset ? 0 : overlaps + 1;
    // An fsync that stays in its batch follows at once, while it has the least to do.
    log.committer.lastFsyncMillis = overlaps >= OVERLAPS_MAX ? NEVER : fsync.startMillis;
  }

  @Override
  public void close() {
    thread.close();
  }
}
