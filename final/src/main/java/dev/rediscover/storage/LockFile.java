package dev.rediscover.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An exclusive operating system lock on an empty file, which keeps a second server away from the
/// data that the file stands for. The system releases the lock when the process dies, so a file
/// left by a crash is harmless.
///
/// POSIX drops a process's lock when the process closes any descriptor of the file. Locks held in
/// this JVM are therefore looked up in a table, without opening the file again.
///
/// Thread: any.
@NullMarked
public final class LockFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LockFile.class);
  private static final int ATTEMPTS = 4;
  private static final Map<Path, LockFile> HELD = new HashMap<>();

  private final Path path;
  private final FileChannel channel;
  private final @Nullable Object identity;

  private LockFile(Path path, FileChannel channel, @Nullable Object identity) {
    this.path = path;
    this.channel = channel;
    this.identity = identity;
  }

  /// Creates the file if necessary and locks it.
  ///
  /// @return the lock, or null if another server holds it
  /// @throws IOException if the file cannot be created
  public static @Nullable LockFile tryAcquire(Path file) throws IOException {
    Path path = canonical(file);
    synchronized (HELD) {
      if (isHeldHere(path)) {
        return null;
      }
      // The previous holder deletes the file, so the one that was opened may have no name by now.
      for (int i = 0; i < ATTEMPTS; i++) {
        Object identity = identity(path);
        FileChannel channel =
            FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        boolean isHeld = false;
        try {
          if (!tryLock(channel, path)) {
            return null;
          }
          LockFile lock = new LockFile(path, channel, identity);
          if (lock.isValid()) {
            HELD.put(path, lock);
            isHeld = true;
            return lock;
          }
        } finally {
          if (!isHeld) {
            channel.close();
          }
        }
      }
      return null;
    }
  }

  /// Whether a server holds the lock. The file is neither created nor deleted.
  static boolean isHeld(Path file) throws IOException {
    Path path = canonical(file);
    synchronized (HELD) {
      if (isHeldHere(path)) {
        return true;
      }
      try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
        return channel.tryLock(0, Long.MAX_VALUE, true) == null;
      } catch (OverlappingFileLockException heldInThisJvm) {
        return true;
      } catch (IOException missingOrUnsupported) {
        return false;
      }
    }
  }

  private static boolean isHeldHere(Path path) {
    LockFile holder = HELD.get(path);
    return holder != null && holder.isValid();
  }

  private static Path canonical(Path file) throws IOException {
    return file.toAbsolutePath().resolveSibling(".").toRealPath().resolve(file.getFileName());
  }

  private static boolean tryLock(FileChannel channel, Path path) {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException heldInThisJvm) {
      return false;
    } catch (IOException unsupported) {
      LOG.warn("Cannot lock {}, so a second server would go unnoticed: {}", path, unsupported + "");
      return true;
    }
  }

  /// The file's inode, its path on a system without inodes, or null if there is no such file.
  private static @Nullable Object identity(Path path) {
    try {
      Object key = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
      return Objects.requireNonNullElse(key, path);
    } catch (IOException missing) {
      return null;
    }
  }

  /// Whether the lock still excludes other servers: it is held, and its file was not deleted.
  public boolean isValid() {
    return channel.isOpen() && identity != null && identity.equals(identity(path));
  }

  /// Deletes the file and releases the lock.
  @Override
  public void close() {
    synchronized (HELD) {
      try (channel) {
        if (isValid()) {
          Files.delete(path);
        }
      } catch (IOException failed) {
        LOG.debug("Cannot delete {}", path, failed);
      }
      HELD.remove(path, this);
    }
  }
}
