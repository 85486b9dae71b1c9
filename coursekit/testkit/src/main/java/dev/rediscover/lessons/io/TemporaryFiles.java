package dev.rediscover.lessons.io;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.file.DeleteOption;
import org.apache.commons.io.file.PathUtils;
import org.apache.commons.io.file.StandardDeleteOption;

/// Files that nobody needs afterwards.
///
/// Thread: any.
public final class TemporaryFiles {
  /// Windows refuses to delete a read-only file, and Git's objects are read-only. On Linux the
  /// override opens each file, which blocks forever on a named pipe.
  private static final DeleteOption[] OPTIONS =
      File.separatorChar == '\\'
          ? new DeleteOption[] {StandardDeleteOption.OVERRIDE_READ_ONLY}
          : PathUtils.EMPTY_DELETE_OPTION_ARRAY;

  private TemporaryFiles() {}

  /// Deletes a tree of them. What can't be deleted stays behind; the system removes it one day.
  public static void delete(Path tree) {
    try {
      // FileUtils.deleteQuietly would empty the target of a symbolic link.
      PathUtils.deleteDirectory(tree, PathUtils.noFollowLinkOptionArray(), OPTIONS);
    } catch (IOException | UncheckedIOException e) {
      return;
    }
  }
}
