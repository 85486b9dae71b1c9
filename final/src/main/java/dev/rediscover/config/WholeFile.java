package dev.rediscover.config;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// Replaces files as a whole: each is written aside, synced and renamed. So whoever reads one finds what was there
/// before or what is new, also after a loss of power.
public final class WholeFile {
  private WholeFile() {}

  /// Returns when it is safe. Whoever could not read the file before still can't: there may be passwords in it.
  public static void write(Path file, byte[] bytes) throws IOException {
    // Not a name such as redis.conf.new, which may be the operator's own file.
    Path fresh = file.resolveSibling(file.getFileName() + ".rediscover-tmp");
    Files.deleteIfExists(fresh);
    try {
      create(fresh, bytes, rightsOf(file));
      Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException failed) {
      try {
        Files.deleteIfExists(fresh);
      } catch (IOException stays) {
        failed.addSuppressed(stays);
      }
      throw failed;
    }
    sync(file.toAbsolutePath().getParent());
  }

  /// Flushes a file or a directory to disk. POSIX systems can do that without write access, and the
  /// others can't do it for a directory.
  public static void sync(Path path) throws IOException {
    if (isPosix(path) || !Files.isDirectory(path)) {
      var access = isPosix(path) ? StandardOpenOption.READ : StandardOpenOption.WRITE;
      try (FileChannel channel = FileChannel.open(path, access)) {
        channel.force(true);
      }
    }
  }

  private static void create(Path file, byte[] bytes, FileAttribute<?>[] rights)
      throws IOException {
    Set<StandardOpenOption> options =
        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    try (FileChannel channel = FileChannel.open(file, options, rights)) {
      ByteBuffer left = ByteBuffer.wrap(bytes);
      while (left.hasRemaining()) {
        channel.write(left);
      }
      channel.force(true);
    }
  }

  private static FileAttribute<?>[] rightsOf(Path file) throws IOException {
    return isPosix(file) && Files.exists(file)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(file))
        }
        : new FileAttribute<?>[0];
  }

  private static boolean isPosix(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
