package dev.rediscover.server.persistence;

import dev.rediscover.config.Config;
import dev.rediscover.config.Setting;
import dev.rediscover.storage.LockFile;
import dev.rediscover.storage.RdbTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps two servers from overwriting each other's RDB file. A server holds the lock whenever it
/// has save points, and otherwise from its first save.
///
/// Thread: engine.
@NullMarked
public final class RdbFileLock implements RdbTarget.Guard {
  private static final Logger LOG = LoggerFactory.getLogger(RdbFileLock.class);

  private final Config config;
  private @Nullable LockFile lock;
  private @Nullable Path lockedFile;

  /// Creates a lock that is not held yet.
  public RdbFileLock(Config config) {
    this.config = config;
  }

  /// Locks an RDB file, or returns null if another server has locked it.
  static @Nullable LockFile tryAcquire(Path file) throws IOException {
    return LockFile.tryAcquire(file.resolveSibling(file.getFileName() + ".lock"));
  }

  /// Locks the configured file if the server has save points. A directory that cannot be written is
  /// only logged, because the server can still load its data.
  ///
  /// @throws IOException if another server has locked the file
  void update() throws IOException {
    if (config.snapshots.save.get().points().isEmpty()) {
      if (!file().equals(lockedFile)) {
        release();
      }
      return;
    }
    try {
      if (tryLock()) {
        return;
      }
    } catch (IOException unwritable) {
      LOG.warn("Saving will fail: {}", unwritable.toString());
      return;
    }
    throw inUse();
  }

  /// Runs [#update()] now and at each CONFIG SET that affects it, which fails if it does.
  void followSettings() throws IOException {
    update();
    for (Setting<?> setting :
        List.of(config.general.dir, config.snapshots.dbfilename, config.snapshots.save)) {
      setting.whenSet(_ -> {
        try {
          update();
        } catch (IOException inUse) {
          throw new IllegalArgumentException(inUse.getMessage(), inUse);
        }
      });
    }
  }

  @Override
  public void claim() throws IOException {
    if (!tryLock()) {
      throw inUse();
    }
  }

  private IOException inUse() throws IOException {
    return new IOException(
        file()
            + " is in use by another server. Wait until that server has exited, or give each"
            + " server its own dir or dbfilename");
  }

  /// The previous file stays locked if this fails.
  private boolean tryLock() throws IOException {
    Path file = file();
    if (lock == null || !lock.isValid() || !file.equals(lockedFile)) {
      LockFile acquired = tryAcquire(file);
      if (acquired == null) {
        return false;
      }
      release();
      lock = acquired;
      lockedFile = file;
    }
    return true;
  }

  /// Links are resolved, so that the server does not take its own lock for another server's.
  private Path file() throws IOException {
    Path dir = config.general.dir.get().toFile().getCanonicalFile().toPath();
    return dir.resolve(config.snapshots.dbfilename.get());
  }

  @Override
  public void release() {
    if (lock != null) {
      lock.close();
      lock = null;
    }
  }
}
