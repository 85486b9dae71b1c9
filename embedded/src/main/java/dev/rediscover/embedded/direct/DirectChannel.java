package dev.rediscover.embedded.direct;

import dev.rediscover.connection.handler.ClientHandler;
import dev.rediscover.server.transport.SocketlessChannel;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The server's end of a [DirectConnection]: a Netty channel without a socket, so that the server
/// treats the connection like any other client.
///
/// Requests and replies bypass the pipeline, which would pass them from a borrowing thread to the
/// engine thread.
///
/// Thread: the one that holds the engine, unless a method says otherwise.
@NullMarked
final class DirectChannel extends SocketlessChannel {
  /// The server checks its limits between reads, so a large request arrives in parts, as over TCP.
  private static final int READ_BYTES = 1 << 16;

  private final EngineLender engine;
  private final Queue<byte[]> replies;
  private final ChannelConfig config = new DefaultChannelConfig(this);
  private final List<ByteBuf> written = new ArrayList<>();
  private final Runnable delivery = this::deliver;
  private @Nullable ChannelHandlerContext client;
  private boolean isInputShutdown;
  private volatile boolean isOpen = true;

  /// @param replies receives each complete reply, and an empty array when the channel closes
  DirectChannel(EngineLender engine, Queue<byte[]> replies) {
    super(null);
    this.engine = engine;
    this.replies = replies;
    config.setAllocator(ReplyAllocator.INSTANCE);
  }

  /// Looks up the handler that the server has added, unless it has refused the connection.
  void findClient() {
    client = pipeline().context(ClientHandler.class);
  }

  /// Passes a request to the server.
  void receive(byte[] request) {
    ChannelHandlerContext context = client;
    if (context == null) {
      return;
    }
    ClientHandler handler = (ClientHandler) context.handler();
    for (int from = 0; from < request.length && isOpen; from += READ_BYTES) {
      int length = Math.min(READ_BYTES, request.length - from);
      handler.channelRead(context, Unpooled.wrappedBuffer(request, from, length));
    }
  }

  @Override
  public ChannelFuture write(Object message, ChannelPromise promise) {
    collect((ByteBuf) message);
    promise.trySuccess();
    return promise;
  }

  /// Only the refusal of a connection is written through the pipeline.
  @Override
  protected void doWrite(ChannelOutboundBuffer buffer) {
    for (Object message = buffer.current(); message != null; message = buffer.current()) {
      collect(((ByteBuf) message).retainedDuplicate());
      buffer.remove();
    }
  }

  private void collect(ByteBuf part) {
    if (written.isEmpty()) {
      engine.deliverLater(delivery);
    }
    written.add(part);
  }

  private void deliver() {
    deliver(isOpen);
  }

  private void deliver(boolean wasOpen) {
    try {
      if (wasOpen && !written.isEmpty()) {
        replies.add(joinWritten());
      }
    } catch (OutOfMemoryError | ArithmeticException tooLarge) {
      releaseWritten();
      shutdownOutput();
    } finally {
      releaseWritten();
    }
  }

  private byte[] joinWritten() {
    int length = 0;
    for (ByteBuf part : written) {
      length = Math.addExact(length, part.readableBytes());
    }
    byte[] reply = new byte[length];
    int offset = 0;
    for (ByteBuf part : written) {
      part.getBytes(part.readerIndex(), reply, offset, part.readableBytes());
      offset += part.readableBytes();
    }
    return reply;
  }

  private void releaseWritten() {
    written.forEach(ByteBuf::release);
    written.clear();
  }

  @Override
  protected void doClose() {
    // A caller that has its last reply must see a closed channel, or it would send another request.
    boolean wasOpen = isOpen;
    isOpen = false;
    deliver(wasOpen);
    replies.add(new byte[0]);
  }

  /// Tells the server that the caller has left, which cancels a blocked command.
  ///
  /// Thread: engine.
  @Override
  public ChannelFuture shutdownInput(ChannelPromise promise) {
    isInputShutdown = true;
    pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    return promise.setSuccess();
  }

  /// Closes the channel, because unlike a TCP reset, that cannot destroy the last reply.
  @Override
  public ChannelFuture shutdownOutput(ChannelPromise promise) {
    doClose();
    return close(promise);
  }

  @Override
  public ChannelFuture shutdown(ChannelPromise promise) {
    return shutdownOutput(promise);
  }

  @Override
  public boolean isInputShutdown() {
    return isInputShutdown;
  }

  @Override
  public boolean isOutputShutdown() {
    return !isOpen;
  }

  @Override
  public boolean isShutdown() {
    return !isOpen;
  }

  /// Thread: any.
  @Override
  public boolean isOpen() {
    return isOpen;
  }

  @Override
  public ChannelConfig config() {
    return config;
  }

  @Override
  protected @Nullable SocketAddress localAddress0() {
    return null;
  }

  @Override
  protected @Nullable SocketAddress remoteAddress0() {
    return null;
  }

  @Override
  protected void doBeginRead() {}
}
