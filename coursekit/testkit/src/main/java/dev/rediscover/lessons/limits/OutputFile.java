package dev.rediscover.lessons.limits;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Saves what the tests print, up to a size limit. An I/O error does not fail the tests.
///
/// Thread: one at a time.
@NullMarked
final class OutputFile {
  static final int BYTES_MAX = 16 << 20;

  private final Path path;
  private final String name;
  private @Nullable OutputStream stream;
  private long size;
  private boolean hasFailed;

  /// The first write creates or replaces the file.
  ///
  /// @param name the path as the learner sees it
  OutputFile(Path path, String name) {
    this.path = path;
    this.name = name;
  }

  void write(byte[] bytes, int offset, int length) {
    long room = BYTES_MAX - size;
    size += length;
    if (room < 0 || hasFailed) {
      return;
    }
    try {
      if (stream == null) {
        Files.createDirectories(path.resolveSibling(""));
        stream = new BufferedOutputStream(Files.newOutputStream(path));
      }
      stream.write(bytes, offset, (int) Math.min(room, length));
      if (length > room) {
        stream.write("\n(truncated)\n".getBytes(UTF_8));
      }
    } catch (IOException e) {
      hasFailed = true;
    }
  }

  /// Flushes the file, and returns a phrase that says where the output is.
  String location() {
    try {
      if (stream != null) {
        stream.flush();
      }
    } catch (IOException e) {
      hasFailed = true;
    }
    if (hasFailed) {
      return "cannot write " + name;
    }
    return (size > BYTES_MAX ? "first " + (BYTES_MAX >> 20) + " MB in " : "see ") + name;
  }

  void close() {
    try {
      if (stream != null) {
        stream.close();
      }
    } catch (IOException e) {
      hasFailed = true;
    }
  }
}
