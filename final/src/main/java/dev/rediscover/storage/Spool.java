package dev.rediscover.storage;

import dev.rediscover.bytes.Slice;
import dev.rediscover.engine.admission.MemoryBudget;
import dev.rediscover.engine.admission.Share;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds a transaction from another node until all of it has arrived. What exceeds a fixed amount
/// of memory goes to a temporary file, or stays in memory if that cannot be written.
///
/// Even one copy on the heap can be too much: the sender may have deleted or evicted keys during
/// the transaction to make room for it, and the receiver still has those keys.
///
/// Thread: engine.
@NullMarked
public final class Spool {
  private static final Logger LOG = LoggerFactory.getLogger(Spool.class);
  private static final int BLOCK_BYTES = 64 << 10;

  private final Supplier<Path> folder;
  private final LongSupplier memoryBytesMax;

  /// A block that is null is in the file, at the same position.
  private final List<byte @Nullable []> blocks = new ArrayList<>();

  private byte[] last = new byte[0];
  private long size;
  private @Nullable FileChannel file;
  private boolean hasFailed;

  /// A spool whose memory comes out of the reserve.
  public Spool(Supplier<Path> folder, MemoryBudget budget) {
    this(folder, () -> budget.ceiling().share(Share.SPOOL));
  }

  public Spool(Supplier<Path> folder, LongSupplier memoryBytesMax) {
    this.folder = folder;
    this.memoryBytesMax = memoryBytesMax;
  }

  long size() {
    return size;
  }

  void append(Slice bytes) {
    for (int done = 0; done < bytes.length(); ) {
      int at = (int) (size % BLOCK_BYTES);
      if (at == 0) {
        startBlock();
      }
      int length = Math.min(BLOCK_BYTES - at, bytes.length() - done);
      System.arraycopy(bytes.array(), bytes.offset() + done, last, at, length);
      done += length;
      size += length;
    }
  }

  private void startBlock() {
    if (size > memoryBytesMax.getAsLong() && !hasFailed && spillLast()) {
      blocks.set(blocks.size() - 1, null);
    } else {
      last = new byte[BLOCK_BYTES];
    }
    blocks.add(last);
  }

  private boolean spillLast() {
    try {
      if (file == null) {
        file =
            FileChannel.open(
                Files.createTempFile(folder.get(), "temp-", ".spool"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
      }
      for (ByteBuffer left = ByteBuffer.wrap(last); left.hasRemaining(); ) {
        file.write(left, size - left.remaining());
      }
      return true;
    } catch (IOException failure) {
      hasFailed = true;
      LOG.warn("Cannot spill a large transaction, so it stays in memory: {}", failure.toString());
      return false;
    }
  }

  /// Copies bytes from `position` on into an array.
  ///
  /// @throws UncheckedIOException if the file cannot be read
  void read(long position, byte[] into, int offset, int length) {
    Objects.checkFromIndexSize(position, length, size);
    for (int done = 0; done < length; ) {
      long from = position + done;
      int at = (int) (from % BLOCK_BYTES);
      int part = Math.min(BLOCK_BYTES - at, length - done);
      byte[] block = blocks.get((int) (from / BLOCK_BYTES));
      if (block == null) {
        done += readFile(from, ByteBuffer.wrap(into, offset + done, part));
      } else {
        System.arraycopy(block, at, into, offset + done, part);
        done += part;
      }
    }
  }

  private int readFile(long position, ByteBuffer into) {
    try {
      int read = Objects.requireNonNull(file).read(into, position);
      if (read < 0) {
        throw new IOException("the temporary file of a large transaction was truncated");
      }
      return read;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /// Discards all bytes, and deletes the file.
  void clear() {
    blocks.clear();
    last = new byte[0];
    size = 0;
    hasFailed = false;
    if (file != null) {
      try {
        file.close();
      } catch (IOException failure) {
        LOG.debug("Closing the temporary file of a large transaction failed", failure);
      }
      file = null;
    }
  }
}
