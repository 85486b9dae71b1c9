package dev.rediscover.server.raft.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.FileVisitOption.FOLLOW_LINKS;

import dev.rediscover.config.WholeFile;
import dev.rediscover.storage.LockFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exclusive use of a member's Raft folder, and the marker file that says that the member may have
/// lost entries (see `CatchUpGuard`).
///
/// Thread: any.
@NullMarked
public final class RaftFolder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RaftFolder.class);
  private static final String MARKER_TEXT =
      "This member's log may be incomplete, so its vote is restricted until it has caught up.\n";

  private final Path folder;
  private final LockFile lock;

  private RaftFolder(Path folder, LockFile lock) {
    this.folder = folder;
    this.lock = lock;
  }

  /// Creates the folder if necessary and locks it.
  ///
  /// @throws IOException if another server uses it
  public static RaftFolder lock(Path path) throws IOException {
    Path folder = Files.createDirectories(path).toRealPath();
    LockFile lock = LockFile.tryAcquire(folder.resolve("lock"));
    if (lock == null) {
      throw new IOException(
          "another server is using " + folder + ". Give each member its own 'dir'");
    }
    return new RaftFolder(folder, lock);
  }

  /// Whether a server's `dir` holds the log or a snapshot of a group. This does not need Ratis.
  public static boolean existsIn(Path dir) throws IOException {
    Path folder = dir.resolve("raft");
    for (Path group : Files.isDirectory(folder) ? groups(folder) : List.<Path>of()) {
      try (Stream<Path> all = Files.walk(group, 2, FOLLOW_LINKS)) {
        if (all.anyMatch(file -> file.getFileName().toString().matches("log_.*|snapshot\\..*"))) {
          return true;
        }
      }
    }
    return false;
  }

  /// Ratis names a group's directory by its UUID.
  private static List<Path> groups(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(Files::isDirectory)
          .filter(path -> path.getFileName().toString().matches("[0-9a-f-]{36}"))
          .toList();
    }
  }

  /// Verifies the files and repairs what a crash can leave behind.
  ///
  /// @param listedMembers the size of the group according to the settings; 0 if it is unknown
  /// @throws IOException for other damage, with instructions; no data has been changed then
  public void recover(int listedMembers) throws IOException {
    boolean hasData = false;
    for (Path group : groups(folder)) {
      var recovery = RaftRecovery.plan(group, isCatchingUp(), listedMembers);
      if (recovery.losesState()) {
        markCatchingUp();
        LOG.warn("This member restricts its vote until it has caught up with a leader");
      }
      recovery.run();
      syncAll(group);
      hasData |= recovery.hasData();
    }
    if (!hasData) {
      markCatchingUp();
    }
  }

  /// A process that was killed may have left writes in the page cache, and Ratis takes everything
  /// that it finds in the files for durable.
  private static void syncAll(Path group) throws IOException {
    try (Stream<Path> all = Files.walk(group)) {
      for (Path path : all.toList()) {
        WholeFile.sync(path);
      }
    }
  }

  private void markCatchingUp() throws IOException {
    WholeFile.write(marker(), MARKER_TEXT.getBytes(UTF_8));
  }

  public boolean isCatchingUp() {
    return Files.exists(marker());
  }

  public void caughtUp() {
    try {
      Files.deleteIfExists(marker());
    } catch (IOException failed) {
      LOG.warn("Can't delete {}: {}", marker(), failed.toString());
    }
  }

  private Path marker() {
    return folder.resolve("catching-up");
  }

  @Override
  public void close() {
    lock.close();
  }
}
