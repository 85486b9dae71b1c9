package dev.rediscover.storage;

import dev.rediscover.engine.Engine;
import dev.rediscover.persistence.AppendLog;
import dev.rediscover.persistence.CommandBase;
import dev.rediscover.persistence.Directory;
import dev.rediscover.persistence.FileDirectory;
import dev.rediscover.persistence.LogFile;
import dev.rediscover.persistence.LogFolder;
import dev.rediscover.persistence.LogRewrite;
import dev.rediscover.persistence.RdbBase;
import dev.rediscover.persistence.ValueFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The append log's folder: what is in it, and what becomes of it.
///
/// Thread: engine. The folder itself is the disk thread's, once the node has started.
final class LogFiles {
  private static final Logger LOG = LoggerFactory.getLogger(LogFiles.class);

  private final Engine engine;
  private final ValueFormat format;
  private final Disk disk;
  private final Executor diskThread;
  private final AofLocks locks;

  /// Where the log is, or null.
  private AofDirectory current;

  /// Where the latest rewrite writes, or null.
  private AofDirectory rewritten;

  /// @param format of values that are not byte strings
  /// @param diskThread runs what it gets in one thread, in order
  LogFiles(Engine engine, ValueFormat format, Disk disk, Executor diskThread) {
    this.engine = engine;
    this.format = format;
    this.disk = disk;
    this.diskThread = diskThread;
    this.locks = new AofLocks(disk, diskThread);
  }

  /// Makes sure that there is a folder, and locks it.
  ///
  /// @throws IOException if there can't be one, or another server uses it
  void check(LogSettings settings) throws IOException {
    current = locks.acquire(settings);
  }

  /// As [#check], but the log stays where it is. Returns whether the directory can be used.
  boolean tryLock(LogSettings settings) {
    try {
      locks.acquire(settings);
      return true;
    } catch (IOException unusable) {
      return false;
    }
  }

  /// Opens the folder when the node starts. A log of one file, as Redis had it until 6, is taken over.
  ///
  /// @return what there is to load, or null if there is nothing
  /// @throws IOException if the node must not start; the message says why
  LogFilesLoad open(LogSettings settings) throws IOException {
    check(settings);
    LogFolder folder = current.folder();
    if (current.directory() instanceof FileDirectory files
        && folder.adopt(settings.folder().resolve(settings.name()), files)) {
      LOG.info("Upgraded {} to the base file of a multi-part AOF", settings.name());
    }
    if (folder.manifest().isEmpty()) {
      AofSideFiles.keepOrphans(current.directory(), settings.name());
      return null;
    }
    return load(folder, settings);
  }

  /// Opens the last file, to go on behind what was loaded.
  LogFile openLast(List<LogFolder.Loaded> loaded) throws IOException {
    for (LogFolder.Loaded file : loaded) {
      if (file.end().isTorn()) {
        AofSideFiles.keepTail(current.directory(), file.end());
      }
    }
    return current.folder().openLast(loaded);
  }

  /// What the folder holds now, to be loaded again.
  ///
  /// @throws IOException if there is nothing, or it can't be read
  LogFilesLoad reload(LogSettings settings) throws IOException {
    Directory directory = current == null ? disk.folder(settings.path()) : current.directory();
    LogFolder now = new LogFolder(directory, settings.name());
    if (now.manifest().isEmpty()) {
      throw new IOException("no AOF exists");
    }
    return load(now, settings);
  }

  private LogFilesLoad load(LogFolder from, LogSettings settings) throws IOException {
    return new LogFilesLoad(
        engine,
        from.begin(settings.keepsTorn()),
        from.size(),
        settings.policy(),
        format,
        diskThread);
  }

  /// Prepares a rewrite in the folder that the settings name. If that folder cannot be used, the
  /// rewrite fails when it opens.
  ///
  /// @param log whose entries go on behind the new base, or null if none is kept yet
  /// @param beginsLog whether one begins with the base
  RewriteRun.Opening rewrite(LogSettings settings, AppendLog log, boolean beginsLog) {
    AofDirectory target;
    rewritten = null;
    try {
      target = locks.acquire(settings);
    } catch (IOException unusable) {
      return () -> {
        throw unusable;
      };
    }
    rewritten = target;
    String base = settings.asSnapshot() ? RdbBase.FORMAT : CommandBase.FORMAT;
    if (log == null) {
      current = target;
      return () -> new LogRewrite(target.folder(), beginsLog, base);
    }
    return target == current
        ? () -> new LogRewrite(target.folder(), log, base)
        : new AofMove(current, target, base);
  }

  /// Deletes the temporary manifest that a failed rewrite may have left.
  void cleanUpRewrite() {
    if (rewritten != null) {
      diskThread.execute(rewritten::deleteTemporaryManifest);
    }
  }

  /// The log has moved to another folder.
  void moved(AofMove move) {
    current = move.target();
  }

  /// Whether the settings name another folder than the one that the log is in.
  boolean isElsewhere(LogSettings settings) {
    return !current.isAt(settings.path());
  }

  /// Where the log is.
  Path path() {
    return current.path();
  }

  /// See [AofDirectory#isLost(boolean)].
  boolean isLost(boolean checksParts) {
    return current.isLost(checksParts);
  }

  /// Releases the locks that are no longer needed. No rewrite may be under way.
  ///
  /// @param isKept whether a log is kept
  void releaseUnused(boolean isKept) {
    current = isKept ? current : null;
    locks.releaseExcept(current);
  }

  /// Deletes the AOF after the disk thread's queued work, and waits for that.
  void delete(LogSettings settings) throws IOException {
    ChunkFile.Step deletion = locks.acquire(settings)::delete;
    IOException failure = CompletableFuture.supplyAsync(deletion::attempt, diskThread).join();
    if (failure != null) {
      throw failure;
    }
  }

  /// Releases all locks.
  void close() {
    current = null;
    locks.close();
  }

  /// What a new base is to hold.
  ///
  /// @param nowSeconds since 1970
  BaseForm form(LogSettings settings, long nowSeconds) {
    return settings.asSnapshot()
        ? BaseForm.SNAPSHOT
        : new CommandForm(
            disk,
            settings.path(),
            settings.stampsTime() ? LogOutput.timeNote(nowSeconds) : "",
            settings.syncsOften());
  }

  /// Deletes the files that are of no use any more, soon. No rewrite may be under way.
  void deleteHistory() {
    AofDirectory directory = current;
    if (directory == null) {
      return;
    }
    diskThread.execute(() -> {
      try {
        LogFolder folder = directory.folder();
        if (!folder.manifest().history().isEmpty()) {
          LogRewrite.deleteHistory(folder);
        }
      } catch (IOException stays) {
        LOG.warn("Cannot delete obsolete AOF files: {}", stays.getMessage());
        directory.deleteTemporaryManifest();
      }
    });
  }
}
