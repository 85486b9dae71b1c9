package dev.rediscover.server.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The front of a channel's output, shared with an I/O thread while it is being written. The bytes
/// stay in the channel's buffer until [#remove], so they count for the output buffer limits.
///
/// Thread: engine.
@NullMarked
final class WriteBatch implements ChannelOutboundBuffer.MessageProcessor {
  private final List<Object> messages = new ArrayList<>(1);
  private final int bytesMax;
  private final boolean isAtFront;
  private int bytesToSkip;
  private int bytes;
  private boolean isFile;

  private WriteBatch(int bytesToSkip, int bytesMax) {
    this.isAtFront = bytesToSkip == 0;
    this.bytesToSkip = bytesToSkip;
    this.bytesMax = bytesMax;
  }

  /// Takes either flushed bytes up to the next file, or that file.
  static WriteBatch of(ChannelOutboundBuffer output, int bytesToSkip, int bytesMax) {
    WriteBatch batch = new WriteBatch(bytesToSkip, bytesMax);
    try {
      output.forEachFlushedMessage(batch);
    } catch (Exception undeclared) {
      throw new IllegalStateException(undeclared);
    }
    return batch;
  }

  @Override
  public boolean processMessage(Object message) {
    if (!(message instanceof ByteBuf buffer)) {
      isFile = isAtFront && messages.isEmpty();
      if (isFile) {
        messages.add(ReferenceCountUtil.retain(message));
      }
      return false;
    }
    int skipped = Math.min(bytesToSkip, buffer.readableBytes());
    int length = Math.min(buffer.readableBytes() - skipped, bytesMax - bytes);
    if (length > 0 || isAtFront) {
      messages.add(buffer.slice(buffer.readerIndex() + skipped, length).retain());
    }
    bytesToSkip -= skipped;
    bytes += length;
    return bytes < bytesMax;
  }

  /// The receiver releases them.
  List<Object> messages() {
    return messages;
  }

  int bytes() {
    return bytes;
  }

  boolean isFile() {
    return isFile;
  }

  /// Removes the batch from the channel's buffer, which completes the promises of its writes.
  void remove(ChannelOutboundBuffer output) {
    if (isFile) {
      output.remove();
    } else {
      output.removeBytes(bytes);
    }
  }
}
