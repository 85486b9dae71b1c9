package dev.rediscover.server.persistence;

import dev.rediscover.config.Config;
import dev.rediscover.persistence.FileDirectory;
import dev.rediscover.storage.LockFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Migrates a file such as `dump.port-6379.rdb`, to which a server of version 1 switched if
/// `dump.rdb` was locked.
///
/// The `dump.rdb` beside it may be stale, a restored backup or another server's data. It is
/// therefore never deleted, and the start is refused if it is the newer file.
///
/// Thread: engine, during start-up.
@NullMarked
final class PortFileMigration {
  private static final Logger LOG = LoggerFactory.getLogger(PortFileMigration.class);
  private static final String KEPT = ".before-port-";

  private PortFileMigration() {}

  /// Leaves this server's data in the file that `dbfilename` names.
  ///
  /// @throws IOException if the operator has to choose a file
  static void run(Config config, int port) throws IOException {
    Path dir = config.general.dir.get();
    String name = config.snapshots.dbfilename.get();
    String portName = SharedDataDirectory.nameFor(name, port);
    Path file = dir.resolve(name);
    Path portFile = dir.resolve(portName);
    Path kept = dir.resolve(name + KEPT + port);
    if (portName.equals(name) || !Files.exists(portFile)) {
      refuseIfReplaced(file, kept);
    } else if (!tryRename(portFile, file, kept)) {
      LOG.warn("Using {}, because it cannot be renamed to {}", portFile, name);
      config.snapshots.dbfilename.set(portName);
    }
  }

  /// Returns false if another server uses either file, or the directory is read-only.
  private static boolean tryRename(Path portFile, Path file, Path kept) throws IOException {
    try (LockFile source = RdbFileLock.tryAcquire(portFile);
        LockFile target = RdbFileLock.tryAcquire(file)) {
      if (source == null || target == null) {
        return false;
      }
      if (Files.exists(file)) {
        refuseIfNewer(file, portFile);
        Files.move(file, kept);
        LOG.warn("{} is older than {}, and is kept as {}", file, portFile, kept);
      }
      Files.move(portFile, file);
    } catch (FileSystemException unwritable) {
      return false;
    }
    FileDirectory.of(file.resolveSibling(".")).sync();
    LOG.warn("Renamed {} to {}", portFile, file);
    return true;
  }

  private static void refuseIfNewer(Path file, Path portFile) throws IOException {
    if (Files.getLastModifiedTime(file).compareTo(Files.getLastModifiedTime(portFile)) > 0) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "This port last saved to %1$s, but %2$s is newer. To load %2$s, move %3$s out of the"
                  + " directory. To load %3$s, set dbfilename to that name",
              portFile,
              file.getFileName(),
              portFile.getFileName()));
    }
  }

  /// Keeps the earlier owner of `file` from loading the data of the server that has replaced it.
  private static void refuseIfReplaced(Path file, Path keptByThisPort) throws IOException {
    String prefix = file.getFileName() + KEPT;
    String[] names = file.resolveSibling(".").toFile().list((_, name) -> name.startsWith(prefix));
    if (names != null && names.length > 0 && !Files.exists(keptByThisPort)) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "A server on another port has replaced %1$s, and kept the earlier file as %2$s. To"
                  + " load that file, set dbfilename to its name. To load %3$s, move %2$s out of"
                  + " the directory",
              file,
              names[0],
              file.getFileName()));
    }
  }
}
