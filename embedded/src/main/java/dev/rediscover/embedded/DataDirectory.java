package dev.rediscover.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;
import org.apache.commons.io.file.PathUtils;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The directory of all nodes: the user's, which is never deleted, or a temporary one.
///
/// Thread: one at a time.
@NullMarked
final class DataDirectory {
  private final Path root;
  private final boolean isTemporary;
  private final int nodes;
  private boolean isCreated;

  private DataDirectory(Path root, boolean isTemporary, int nodes) {
    this.root = root;
    this.isTemporary = isTemporary;
    this.nodes = nodes;
  }

  /// Chooses the paths. Nothing exists before [#create()].
  ///
  /// @param chosen null for a temporary directory
  static DataDirectory of(@Nullable Path chosen, int nodes) {
    if (chosen != null) {
      return new DataDirectory(chosen, false, nodes);
    }
    Path root = Path.of(System.getProperty("java.io.tmpdir"), "rediscover-" + UUID.randomUUID());
    return new DataDirectory(root.toAbsolutePath(), true, nodes);
  }

  boolean isTemporary() {
    return isTemporary;
  }

  Path ofNode(int node) {
    return nodes == 1 ? root : root.resolve("node-" + node);
  }

  void create() {
    try {
      if (!isTemporary) {
        Files.createDirectories(root);
      } else if (root.getFileSystem().supportedFileAttributeViews().contains("posix")) {
        var ownerOnly = PosixFilePermissions.fromString("rwx------");
        Files.createDirectory(root, PosixFilePermissions.asFileAttribute(ownerOnly));
      } else {
        Files.createDirectory(root);
      }
      isCreated = true;
      for (int node = 0; nodes > 1 && node < nodes; node++) {
        Files.createDirectories(ofNode(node));
      }
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot create the directory " + root, failed);
    }
  }

  /// Deletes the directory if it is temporary.
  void delete() {
    if (!isTemporary || !isCreated || Files.notExists(root)) {
      return;
    }
    try {
      PathUtils.deleteDirectory(root);
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot delete the directory " + root, failed);
    }
  }

  @Override
  public String toString() {
    return root.toString();
  }
}
