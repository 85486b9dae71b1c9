package dev.rediscover.connection.handler;

import dev.rediscover.connection.HeapSocket;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import java.nio.ByteBuffer;

/// One buffer that all connections are read into, one after the other. It belongs to one read until
/// that read's handler releases it, and any read in the meantime gets a buffer of its own. So a
/// connection sees only its own bytes, even if a busy script polls the sockets.
///
/// A buffer for each read would have to be found and given back, and would be of a size that is guessed:
/// a read that fills it is followed by another one, which finds nothing.
///
/// Thread: the one that reads these connections.
public final class SharedReadBuffer extends DefaultMaxMessagesRecvByteBufAllocator {
  private static final int BYTES = 1 << 16;

  /// For a connection that sends large values, so that most of them arrive in one read. A pipeline
  /// of small commands is read in smaller parts, because other clients wait while it runs.
  private static final int WIDE_BYTES = 1 << 18;

  /// The JDK's own direct memory: it goes with the server, nobody has to let it go.
  /// Allocated by the first read, because a port may never be opened.
  private ByteBuf buffer;

  private final int bytes;

  /// The buffer of the other size; null until it is needed.
  private SharedReadBuffer other;

  /// Null until it is needed.
  private HeapInput heapInput;

  public SharedReadBuffer() {
    this(BYTES, null);
  }

  private SharedReadBuffer(int bytes, SharedReadBuffer other) {
    this.bytes = bytes;
    this.other = other;
  }

  /// Sets the size of a connection's next reads, if it uses a shared buffer.
  static void setWide(Channel channel, boolean isWide) {
    if (channel.config().getRecvByteBufAllocator() instanceof SharedReadBuffer current
        && isWide != current.isWide()) {
      if (current.other == null) {
        current.other = new SharedReadBuffer(WIDE_BYTES, current);
      }
      channel.config().setRecvByteBufAllocator(current.other);
    }
  }

  /// Reads once from a connection that sends large values, and passes the bytes to its pipeline.
  ///
  /// @param socket the channel's file descriptor, on Linux
  /// @return false if nothing was read, which leaves errors and the end of the input to Netty
  public static boolean readIntoHeap(Channel channel, int socket) {
    if (!(channel.config().getRecvByteBufAllocator() instanceof SharedReadBuffer shared)
        || !shared.isWide()
        || !channel.config().isAutoRead()
        || !channel.isActive()) {
      return false;
    }
    HeapInput input = shared.heapInput();
    // A busy script polls the sockets while the commands that follow it are still in the buffer.
    if (input.refCnt() > 1) {
      return false;
    }
    int length = HeapSocket.receive(socket, input.array());
    if (length <= 0) {
      return false;
    }
    channel.pipeline().fireChannelRead(input.setIndex(0, length).retain());
    channel.pipeline().fireChannelReadComplete();
    return true;
  }

  private boolean isWide() {
    return bytes == WIDE_BYTES;
  }

  /// A buffer of the same size on the heap.
  private HeapInput heapInput() {
    if (heapInput == null) {
      heapInput = new HeapInput(bytes);
    }
    return heapInput;
  }

  @Override
  @SuppressWarnings("deprecation") // only the type of the answer is; Netty asks for it
  public Handle newHandle() {
    return new MaxMessageHandle() {
      private SharedReadBuffer next = SharedReadBuffer.this;

      /// A channel keeps its first handle, so the handle follows the channel's allocator.
      @Override
      public void reset(ChannelConfig config) {
        super.reset(config);
        if (config.getRecvByteBufAllocator() instanceof SharedReadBuffer current) {
          next = current;
        }
      }

      @Override
      public int guess() {
        return next.bytes;
      }

      @Override
      public ByteBuf allocate(ByteBufAllocator allocator) {
        if (next.buffer == null) {
          next.buffer = Unpooled.wrappedBuffer(ByteBuffer.allocateDirect(next.bytes));
        }
        return next.buffer.refCnt() == 1
            ? next.buffer.clear().retain()
            : allocator.ioBuffer(next.bytes);
      }
    };
  }
}
