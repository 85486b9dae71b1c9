package dev.rediscover.server.raft;

import dev.rediscover.bytes.Slice;
import dev.rediscover.storage.CommandSpool;
import dev.rediscover.storage.Spool;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The format of a batch of writes in the Raft log. A batch is split into chunks of at most 1 MiB,
/// each of them one log entry, and takes effect when its last chunk is committed.
///
/// ```
///   author (8 bytes) │ batch number (8 bytes; negative if more chunks follow) │ RESP commands
/// ```
///
/// The author is a fixed tag followed by the term in which the leader executed the commands. Logs
/// of format version 1 have a random number there, which names no term.
///
/// Thread: engine.
@NullMarked
final class EntryChunks {
  static final int HEADER_BYTES = 16;
  static final int PAYLOAD_BYTES = 1 << 20;

  private static final int CHUNK_BYTES = HEADER_BYTES + PAYLOAD_BYTES;
  private static final int TERM_TAG = 0x7465726d;
  private static final byte[] BLANK_HEADER = new byte[HEADER_BYTES];

  private EntryChunks() {}

  static long author(byte[] chunk) {
    return ByteBuffer.wrap(chunk).getLong(0);
  }

  /// The author field that the leader of this term writes.
  static long authorOf(long term) {
    return ((long) TERM_TAG << Integer.SIZE) | Integer.toUnsignedLong((int) term);
  }

  static long batchNumber(byte[] chunk) {
    return ByteBuffer.wrap(chunk).getLong(Long.BYTES);
  }

  /// Whether the chunk was computed in one term but appended in a later one. Other leaders may have
  /// committed writes in between, so no member applies it.
  static boolean isFenced(byte[] chunk, long logTerm) {
    long author = author(chunk);
    return (int) (author >>> Integer.SIZE) == TERM_TAG && author != authorOf(logTerm);
  }

  /// Collects the bytes of one batch.
  static final class Writer {
    private final List<byte[]> full = new ArrayList<>();
    private final ByteArrayOutputStream open = new ByteArrayOutputStream();

    void write(byte[] bytes, int offset, int length) {
      for (int done = 0; done < length; ) {
        if (open.size() == CHUNK_BYTES) {
          seal();
        }
        if (open.size() == 0) {
          open.writeBytes(BLANK_HEADER);
        }
        int part = Math.min(length - done, CHUNK_BYTES - open.size());
        open.write(bytes, offset + done, part);
        done += part;
      }
    }

    private void seal() {
      full.add(open.toByteArray());
      open.reset();
    }

    boolean isEmpty() {
      return open.size() == 0;
    }

    long size() {
      return (long) full.size() * CHUNK_BYTES + open.size();
    }

    /// Returns the batch, which must not be empty, and starts the next one.
    List<byte[]> take(long author, long number) {
      seal();
      List<byte[]> chunks = List.copyOf(full);
      full.clear();
      for (int i = 0; i < chunks.size(); i++) {
        boolean isLast = i == chunks.size() - 1;
        ByteBuffer.wrap(chunks.get(i)).putLong(author).putLong(isLast ? number : -number);
      }
      return chunks;
    }
  }

  /// Reassembles batches from committed entries. A batch of several chunks waits in a [Spool].
  static final class Assembler {
    private final CommandSpool spool;
    private long author;
    private boolean isComplete;

    Assembler(Spool spool) {
      this.spool = new CommandSpool(spool);
    }

    /// Adds a chunk. The incomplete batch of a deposed leader is dropped.
    ///
    /// @return a complete batch, or null if more chunks follow. It is valid until the next call,
    ///     and is divided again into chunks of whole commands, whose headers may be blank
    @Nullable List<byte[]> add(byte[] chunk) {
      if (isComplete || author != author(chunk)) {
        clear();
      }
      author = author(chunk);
      isComplete = batchNumber(chunk) >= 0;
      if (isComplete && spool.size() == 0) {
        return List.of(chunk);
      }
      Slice commands = Slice.of(chunk, HEADER_BYTES, chunk.length - HEADER_BYTES);
      while (!commands.isEmpty()) {
        spool.append(commands);
      }
      return isComplete ? new SpooledChunks() : null;
    }

    void clear() {
      spool.clear();
    }

    private final class SpooledChunks extends AbstractList<byte[]> {
      @Override
      public int size() {
        return spool.segmentCount();
      }

      @Override
      public byte[] get(int index) {
        return spool.segment(index, HEADER_BYTES);
      }
    }
  }
}
