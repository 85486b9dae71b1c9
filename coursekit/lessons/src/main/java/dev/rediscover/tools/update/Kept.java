package dev.rediscover.tools.update;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// Copies of what a learner wrote, from before a command replaced it: `kept/2026-12-23-191502/…`, with the
/// same paths below it as in the repository. Git leaves the folder alone, and no build looks into it.
public final class Kept {
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss", Locale.ROOT);

  private final Path root;
  private final Path folder;

  /// @param root the repository
  public Kept(Path root, LocalDateTime now) {
    this.root = root;
    Path free = root.resolve("kept").resolve(NAME.format(now));
    for (int again = 2; Files.exists(free); again++) {
      free = root.resolve("kept").resolve(NAME.format(now) + "-" + again);
    }
    folder = free;
  }

  /// Keeps a copy of a file, and says where.
  public Path keep(Path file) {
    try {
      return keep(root.relativize(file), Files.readAllBytes(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Keeps what a file held, by its path in the repository.
  Path keep(Path path, byte[] content) {
    try {
      Path copy = folder.resolve(path);
      Files.createDirectories(copy.getParent());
      Files.write(copy, content);
      return copy;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Where the copies are, from the repository on.
  public String name() {
    return root.relativize(folder).toString().replace('\\', '/');
  }
}
