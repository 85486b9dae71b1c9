package dev.rediscover.server.migration;

import dev.rediscover.bytes.Slice;
import dev.rediscover.persistence.KeptValue;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.rdb.Codecs;
import dev.rediscover.store.Expiry;
import dev.rediscover.store.Value;
import dev.rediscover.types.encoding.ElementCommands;
import dev.rediscover.types.encoding.ValueCodec;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Turns a frozen collection into commands such as RPUSH, holding only a few pieces at a time.
///
/// The engine serializes the value in steps, as for a background save. The codec converts those
/// bytes as for an AOF rewrite, on a thread of its own because it blocks until they arrive.
///
/// Thread: engine.
@NullMarked
final class CollectionTransfer implements AutoCloseable {
  private static final long QUEUED_BYTES_MAX = 1 << 20;

  /// Complete commands, and their number.
  record Piece(Slice bytes, int commands) {}

  private final KeptValue value;
  private final FutureTask<Boolean> conversion;
  private final BlockingQueue<ByteBuffer> chunks = new LinkedBlockingQueue<>();
  private final Queue<Piece> pieces = new ConcurrentLinkedQueue<>();
  private final AtomicLong queuedBytes = new AtomicLong();
  private @Nullable RdbWriter out;
  private boolean isSerialized;

  /// Belongs to the converting thread.
  private ByteBuffer chunk = ByteBuffer.allocate(0);

  /// Takes over `frozen`, which is the current state of `live`.
  CollectionTransfer(Slice key, long deadlineMillis, Value live, KeptValue frozen) {
    value = frozen;
    ValueCodec<Value> codec = Codecs.of(live);
    int encoding = codec.encoding(live);
    conversion =
        new FutureTask<>(() -> {
          var commands = new ElementCommands(this::addPiece);
          commands.key(key);
          codec.rewrite(encoding, new RdbReader(this::read), commands);
          commands.end();
          if (deadlineMillis != Expiry.NO_DEADLINE) {
            commands.expireAt(deadlineMillis);
          }
          commands.flush();
          return true;
        });
  }

  /// Serializes a few elements, and returns false if there are none or the queues are full.
  boolean step() {
    if (isSerialized || queuedBytes.get() > QUEUED_BYTES_MAX) {
      return false;
    }
    if (out == null) {
      out = new RdbWriter(this::addChunk, false, false);
      Thread.ofPlatform().daemon().name("slot-export").start(conversion);
    }
    if (!value.writeSome(out)) {
      out.give();
      isSerialized = true;
    }
    return true;
  }

  /// Returns the next piece, or null if none is ready.
  @Nullable Piece poll() {
    Piece piece = pieces.poll();
    if (piece != null) {
      queuedBytes.addAndGet(-piece.bytes.length());
    }
    return piece;
  }

  /// Returns whether every piece has been polled.
  ///
  /// @throws IOException if the conversion has failed
  boolean isComplete() throws IOException {
    return switch (conversion.state()) {
      case FAILED -> throw new IOException(conversion.exceptionNow());
      case SUCCESS -> pieces.isEmpty();
      case RUNNING, CANCELLED -> false;
    };
  }

  /// Returns the memory of the queues, and of the elements that have changed since the freeze.
  long bytes() {
    return queuedBytes.get() + value.bytes();
  }

  private byte[] addChunk(byte[] bytes, int length) {
    queuedBytes.addAndGet(length);
    chunks.add(ByteBuffer.wrap(Arrays.copyOf(bytes, length)));
    return bytes;
  }

  private int read(byte[] into, int offset, int length) throws IOException {
    try {
      while (!chunk.hasRemaining()) {
        chunk = chunks.take();
      }
    } catch (InterruptedException _) {
      throw new InterruptedIOException();
    }
    int count = Math.min(length, chunk.remaining());
    chunk.get(into, offset, count);
    queuedBytes.addAndGet(-count);
    return count;
  }

  private void addPiece(byte[] bytes, int length, int commands) {
    queuedBytes.addAndGet(length);
    pieces.add(new Piece(Slice.of(Arrays.copyOf(bytes, length)), commands));
  }

  @Override
  public void close() {
    conversion.cancel(true);
    value.close();
  }
}
