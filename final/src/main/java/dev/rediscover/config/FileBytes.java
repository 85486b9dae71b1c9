package dev.rediscover.config;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// Reads a file that a user has named.
final class FileBytes {
  private FileBytes() {}

  /// @throws IllegalArgumentException if it can't be read: the message is one sentence for the user
  static byte[] of(Path file) {
    if (Files.isDirectory(file)) {
      throw new IllegalArgumentException(file + ": is a directory, not a file");
    }
    try {
      return Files.readAllBytes(file);
    } catch (NoSuchFileException missing) {
      throw new IllegalArgumentException(file + ": no such file", missing);
    } catch (AccessDeniedException denied) {
      throw new IllegalArgumentException(file + ": permission denied", denied);
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(file + ": " + unreadable.getMessage(), unreadable);
    }
  }
}
