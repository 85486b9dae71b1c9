package dev.rediscover.consensus;

import static org.apache.ratis.statemachine.impl.SimpleStateMachineStorage.SNAPSHOT_REGEX;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Crash-safe access to the files of a [SimpleStateMachineStorage]. A snapshot is a file named
/// `snapshot.TERM_INDEX`, with its MD5 checksum in a second file.
@NullMarked
final class SnapshotFiles {
  private SnapshotFiles() {}

  /// Stores `content` durably as the snapshot through `last`, and records it in `storage`.
  static void write(SimpleStateMachineStorage storage, TermIndex last, byte[] content)
      throws IOException {
    register(storage, Files.write(temporary(storage), content), last);
  }

  /// The file that holds a snapshot until [#register] publishes it.
  static Path temporary(SimpleStateMachineStorage storage) {
    return directory(storage).resolve("next");
  }

  /// Returns the content of a snapshot.
  ///
  /// @throws IOException if the file does not match its checksum
  static byte[] read(SingleFileSnapshotInfo snapshot) throws IOException {
    Path file = snapshot.getFile().getPath();
    MD5FileUtil.verifySavedMD5(file.toFile(), md5(file));
    return Files.readAllBytes(file);
  }

  /// Scans the directory for the newest snapshot, and records it in `storage`.
  ///
  /// @return null if there is no snapshot
  /// @throws IOException if a checksum cannot be read. Ratis would report that there is no
  ///     snapshot, and the server would wait forever for entries that have been purged.
  static @Nullable SingleFileSnapshotInfo findLatest(SimpleStateMachineStorage storage)
      throws IOException {
    SingleFileSnapshotInfo latest = storage.loadLatestSnapshot();
    Path directory = directory(storage);
    try (Stream<Path> all = Files.list(directory)) {
      Stream<String> names = all.map(file -> file.getFileName().toString());
      if (latest == null && names.anyMatch(SNAPSHOT_REGEX.asMatchPredicate())) {
        throw new IOException("cannot read the checksum of the newest snapshot in " + directory);
      }
    }
    return latest;
  }

  /// Turns a complete temporary file into the newest snapshot. The checksum is written first, so
  /// the previous snapshot stays the newest if the disk has no room for it.
  static void register(SimpleStateMachineStorage storage, Path temporary, TermIndex last)
      throws IOException {
    SingleFileSnapshotInfo latest = storage.getLatestSnapshot();
    if (latest != null && latest.getIndex() == last.getIndex()) {
      // Ratis keeps the first checksum of an index, so followers would reject a replaced file.
      Files.delete(temporary);
      return;
    }
    File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
    MD5Hash checksum = md5(temporary);
    sync(temporary);
    MD5FileUtil.saveMD5File(file, checksum);
    MD5FileUtil.verifySavedMD5(file, checksum);
    Files.move(temporary, file.toPath(), StandardCopyOption.REPLACE_EXISTING);
    // The log may be purged from here on.
    sync(directory(storage));
    storage.updateLatestSnapshot(
        new SingleFileSnapshotInfo(new FileInfo(file.toPath(), checksum), last));
  }

  /// Flushes a snapshot that has arrived from the leader. Ratis deletes the old snapshot and the
  /// log next, without flushing it.
  static void syncReceived(SimpleStateMachineStorage storage) {
    Path received = directory(storage).resolveSibling(RaftStorageDirectory.TMP_DIR_NAME);
    if (!Files.isDirectory(received)) {
      return;
    }
    try (Stream<Path> all = Files.walk(received)) {
      for (Path path : all.toList()) {
        sync(path);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /// Flushes the rename by which Ratis has moved a received snapshot into place.
  static void syncInstalled(SimpleStateMachineStorage storage) throws IOException {
    sync(directory(storage).resolveSibling("."));
  }

  private static Path directory(SimpleStateMachineStorage storage) {
    return Objects.requireNonNull(storage.getSnapshotFile(0, 0).toPath().getParent());
  }

  /// Flushes a file or a directory to disk. Only POSIX systems can do that for a directory.
  private static void sync(Path path) throws IOException {
    boolean isDirectory = Files.isDirectory(path);
    if (isDirectory && !path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return;
    }
    var mode = isDirectory ? StandardOpenOption.READ : StandardOpenOption.WRITE;
    try (FileChannel channel = FileChannel.open(path, mode)) {
      channel.force(true);
    }
  }

  /// The MD5 of a file. Ratis' own method overflows at 2 GB.
  private static MD5Hash md5(Path file) throws IOException {
    try (var in = new DigestInputStream(Files.newInputStream(file), MD5FileUtil.newMD5())) {
      in.transferTo(OutputStream.nullOutputStream());
      return MD5Hash.newInstance(in.getMessageDigest().digest());
    }
  }
}
