package dev.rediscover.lessons.io;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/// Files that nobody needs afterwards.
///
/// Thread: any.
public final class TemporaryFiles {
  private TemporaryFiles() {}

  /// Deletes a tree of them. What can't be deleted stays behind; the system removes it one day.
  public static void delete(Path tree) {
    try (Stream<Path> all = Files.walk(tree)) {
      all.sorted(Comparator.reverseOrder()).forEach(TemporaryFiles::deleteOne);
    } catch (IOException | UncheckedIOException e) {
      return;
    }
  }

  /// Windows refuses to delete a read-only file, and Git's objects are read-only.
  private static void deleteOne(Path path) {
    File file = path.toFile();
    if (!file.delete() && !Files.isSymbolicLink(path) && file.setWritable(true)) {
      file.delete();
    }
  }
}
