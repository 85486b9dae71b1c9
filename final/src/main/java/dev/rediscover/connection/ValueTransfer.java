package dev.rediscover.connection;

import io.netty.buffer.ByteBuf;
import io.netty.channel.DefaultMessageSizeEstimator;
import io.netty.channel.FileRegion;
import io.netty.channel.MessageSizeEstimator;
import io.netty.util.AbstractReferenceCounted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.NullMarked;

/// Sends a [LentValue] and the reply chunks around it. It is a `FileRegion` because that is the
/// only kind of message that Netty queues in order but lets write itself.
///
/// A long transfer sends one slice per event-loop iteration, so other clients are served between
/// the slices.
///
/// Thread: engine.
@NullMarked
final class ValueTransfer extends AbstractReferenceCounted implements FileRegion {
  private static final MessageSizeEstimator.Handle OTHER_SIZES =
      DefaultMessageSizeEstimator.DEFAULT.newHandle();

  /// Counts a transfer's bytes as pending output. Netty's default counts a region as empty.
  static final MessageSizeEstimator SIZES =
      () ->
          message ->
              message instanceof ValueTransfer transfer
                  ? (int) transfer.count
                  : OTHER_SIZES.size(message);

  private static final int SLICE_BYTES = 1 << 18;

  private final int socket;
  private final Deque<ByteBuf> parts = new ArrayDeque<>();
  private long count;
  private long transferred;
  private boolean yields;

  ValueTransfer(int socket) {
    this.socket = socket;
  }

  /// Appends a part, which is released once it has been sent.
  void add(ByteBuf part) {
    parts.add(part);
    count += part.readableBytes();
  }

  boolean isOneSlice() {
    return count <= SLICE_BYTES;
  }

  /// The parts that are not sent yet.
  Iterable<ByteBuf> parts() {
    return parts;
  }

  /// Whether a value cannot be sent any more: see [LentValue#isLost()].
  boolean isLost() {
    for (ByteBuf part : parts) {
      if (part instanceof LentValue value && value.isLost()) {
        return true;
      }
    }
    return false;
  }

  @Override
  public long transferTo(WritableByteChannel target, long position) throws IOException {
    if (yields) {
      // Netty takes 0 for a full socket, and calls again after its next poll.
      yields = false;
      return 0;
    }
    int budget = SLICE_BYTES;
    boolean isFull = false;
    while (budget > 0 && !isFull && !parts.isEmpty()) {
      ByteBuf part = parts.getFirst();
      int length = Math.min(budget, part.readableBytes());
      int sent = length == 0 ? 0 : send(part, length, length < budget, target);
      part.skipBytes(sent);
      budget -= sent;
      isFull = sent < length;
      if (!part.isReadable()) {
        parts.removeFirst().release();
      }
    }
    int total = SLICE_BYTES - budget;
    transferred += total;
    yields = total > 0;
    return total;
  }

  private int send(ByteBuf part, int length, boolean hasBudget, WritableByteChannel target)
      throws IOException {
    if (part instanceof LentValue value && value.isLost()) {
      throw new IOException("not enough memory to keep a reply whose value has changed");
    }
    int total = 0;
    for (ByteBuffer bytes : part.nioBuffers(part.readerIndex(), length)) {
      int wanted = bytes.remaining();
      boolean hasMore = total + wanted < length || (hasBudget && parts.size() > 1);
      int sent = HeapSocket.send(socket, bytes, hasMore);
      if (sent < 0) {
        // Netty's own write tells a full socket from a broken one.
        sent = target.write(bytes.slice(bytes.position(), Math.min(wanted, ReplyChunks.BYTES)));
      }
      total += sent;
      if (sent < wanted) {
        break;
      }
    }
    return total;
  }

  @Override
  public long position() {
    return 0;
  }

  @Override
  public long count() {
    return count;
  }

  @Override
  public long transferred() {
    return transferred;
  }

  @Override
  @SuppressWarnings({"deprecation", "InlineMeSuggester"}) // Netty still requires the misspelling.
  public long transfered() {
    return transferred;
  }

  @Override
  public FileRegion retain() {
    return retain(1);
  }

  @Override
  public FileRegion retain(int increment) {
    super.retain(increment);
    return this;
  }

  @Override
  public FileRegion touch() {
    return this;
  }

  @Override
  public FileRegion touch(Object hint) {
    return this;
  }

  @Override
  protected void deallocate() {
    parts.forEach(ByteBuf::release);
    parts.clear();
  }
}
