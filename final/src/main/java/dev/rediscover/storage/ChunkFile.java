package dev.rediscover.storage;

import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.persistence.ChunkSink;
import dev.rediscover.persistence.DataFile;
import dev.rediscover.persistence.RdbWriter;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/// A file that a snapshot goes into: the engine hands over chunks, another thread writes them.
///
/// Thread: engine, but for what is marked as the disk's.
/// Invariant: what the disk's thread does, it does in the order in which it was handed over.
final class ChunkFile implements ChunkSink {
  /// Chunks that may wait for the disk before the walk has to wait.
  private static final int WAITING_MAX = 16;

  /// Chunks that were written, to be filled again: by this snapshot, or by the next one. Arrays of their size
  /// live where garbage is collected seldom, and everybody waits while it is.
  private static final Queue<byte[]> FREE = new ConcurrentLinkedQueue<>();

  /// So many bytes are made safe at a time, if the settings say so: all at once at the end would keep the
  /// disk busy for long, and the log waits for the same disk.
  private static final long SYNC_BYTES = 4 << 20;

  private static final long WAIT_NANOS = 50_000;

  private final Executor disk;
  private final MemoryCeiling ceiling;
  private final boolean syncsOften;
  private final AtomicInteger waiting = new AtomicInteger();
  private boolean waits;

  // The disk thread's.
  private DataFile file;
  private IOException failure;
  private long unsafe;

  /// Something that the disk does.
  interface Step {
    void run() throws IOException;

    /// Runs the step, and returns its failure or null.
    default IOException attempt() {
      try {
        run();
        return null;
      } catch (IOException failed) {
        return failed;
      } catch (RuntimeException | OutOfMemoryError bug) {
        // The engine waits for the outcome, so a bug must be reported too.
        return new IOException(bug.toString(), bug);
      }
    }
  }

  /// Opens the file.
  interface Opening {
    DataFile open() throws IOException;
  }

  /// @param disk runs what it gets in one thread, in order
  /// @param syncsOften whether the disk is not left to write all at the end
  ChunkFile(Executor disk, MemoryCeiling ceiling, boolean syncsOften, Opening opening) {
    this.disk = disk;
    this.ceiling = ceiling;
    this.syncsOften = syncsOften;
    disk.execute(() -> attempt(() -> file = opening.open()));
  }

  /// Lets whoever hands over too many chunks wait from now on, not somebody who asks [#isFull()].
  void waits() {
    waits = true;
  }

  /// After a failure nothing more is tried.
  private void attempt(Step step) {
    IOException failed = failure == null ? step.attempt() : null;
    if (failed != null) {
      failure = failed;
    }
  }

  @Override
  public byte[] take(byte[] chunk, int length) {
    while (isFull() && (waits || isOutOfBuffer())) {
      LockSupport.parkNanos(this, WAIT_NANOS);
    }
    waiting.incrementAndGet();
    disk.execute(() -> {
      attempt(() -> write(chunk, length));
      if (FREE.size() < 2 * WAITING_MAX) {
        FREE.add(chunk);
      }
      waiting.decrementAndGet();
    });
    byte[] next = FREE.poll();
    return next == null ? new byte[RdbWriter.CHUNK_BYTES] : next;
  }

  /// Bytes that it takes on the heap: the chunks that wait, and the one that is being filled.
  long heapBytes() {
    return (waiting.get() + 1L) * RdbWriter.CHUNK_BYTES;
  }

  /// A key that changes before the walk reaches it is written at once, whether the disk keeps up or
  /// not. Near the memory ceiling the engine has to wait instead.
  private boolean isOutOfBuffer() {
    return heapBytes() > ceiling.diskQueueBytesMax();
  }

  private void write(byte[] chunk, int length) throws IOException {
    int done = file.write(chunk, 0, length);
    if (done < length) {
      // What is missing may still fit: if not, this says why.
      done += file.write(chunk, done, length - done);
    }
    if (done < length) {
      throw new IOException("No space left on device");
    }
    unsafe += length;
    if (syncsOften && unsafe >= SYNC_BYTES) {
      file.sync();
      unsafe = 0;
    }
  }

  /// Whether the disk is so far behind that the walk should wait.
  boolean isFull() {
    return waiting.get() >= WAITING_MAX;
  }

  /// What comes is of no use: from here on nothing more is written, and the end hears why.
  void fail(IOException why) {
    disk.execute(() ->
        attempt(() -> {
          throw why;
        }));
  }

  /// That were all chunks. What is left to do comes now, unless something has failed.
  ///
  /// @param end is called on the disk thread, with the failure or null
  void end(Step last, Consumer<IOException> end) {
    disk.execute(() -> {
      attempt(last);
      end.accept(failure);
    });
  }

  /// Makes what was written safe, and closes the file.
  ///
  /// Thread: disk.
  void seal() throws IOException {
    file.sync();
    file.close();
  }

  /// Closes the file as it is, if it was opened.
  ///
  /// Thread: disk.
  void close() {
    if (file != null) {
      try {
        file.close();
      } catch (IOException failed) {
        failure = failure == null ? failed : failure;
      }
    }
  }
}
