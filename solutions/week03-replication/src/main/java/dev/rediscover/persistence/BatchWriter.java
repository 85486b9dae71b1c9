package dev.rediscover.persistence;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// Writes batches to the AOF. This is the only part of the write path that blocks on the disk.
///
/// Thread: disk.
@NullMarked
final class BatchWriter {
  /// Whether the whole batch is in the file. The caller clears both flags before each batch.
  boolean written;

  /// Whether an fsync succeeded after the batch was written.
  boolean durable;

  /// Exercise 3.1: writes a batch, which may be empty, and then calls fsync if `fsync` is set. Even
  /// if this throws, [#written] and [#durable] say how far the batch got.
  void flush(AofOutput file, LogBuffer batch, boolean fsync) throws IOException {
    // exercise 3.1 begin: write the batch, fsync if requested, and record what succeeded
    file.write(batch.bytes(), batch.length());
    written = true;
    if (fsync) {
      file.sync();
      durable = true;
    }
    // exercise 3.1 end
  }

  /// Exercise 3.1: appends the first `length` bytes atomically. Afterwards the file holds its first
  /// `size` bytes, followed by the whole batch or, if a write failed, by nothing.
  ///
  /// @param size the end of the last complete batch; a failure may have left bytes after it
  /// @throws IOException the first error, even if the cleanup after it fails too
  static void append(DataFile file, long size, byte[] bytes, int length) throws IOException {
    if (file.size() > size) {
      file.truncate(size);
    }
    // exercise 3.1 begin: append the entire batch, or leave none of it in the file
    try {
      int offset = 0;
      while (offset < length) {
        offset += file.write(bytes, offset, length - offset);
      }
    } catch (IOException e) {
      undoPartialBatch(file, size, e);
      throw e;
    }
    // exercise 3.1 end
  }

  /// Truncates the file to `size` after a failed write. If that fails too, the next append does it.
  static void undoPartialBatch(DataFile file, long size, IOException writeError) {
    try {
      file.truncate(size);
    } catch (IOException cleanup) {
      writeError.addSuppressed(cleanup);
    }
  }
}
