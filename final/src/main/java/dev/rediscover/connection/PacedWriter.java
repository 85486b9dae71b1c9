package dev.rediscover.connection;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.PendingWriteQueue;
import java.nio.channels.ClosedChannelException;
import org.jspecify.annotations.NullMarked;

/// Passes on one message at a time, from a [HeapChunk] until the output is empty. Netty copies a
/// heap buffer to direct memory as soon as it is written, and there is no room for many of them.
/// The waiting messages count as the channel's pending output.
///
/// Thread: engine.
@NullMarked
final class PacedWriter extends ChannelOutboundHandlerAdapter {
  @SuppressWarnings("NullAway.Init") // Netty adds a handler before it calls it.
  private PendingWriteQueue waiting;

  private boolean isSending;

  private PacedWriter() {}

  /// Adds a writer to the channel, unless it has one.
  static void addTo(Channel channel) {
    if (channel.pipeline().get(PacedWriter.class) == null) {
      channel.pipeline().addLast(new PacedWriter());
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    waiting = new PendingWriteQueue(context);
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (message instanceof HeapChunk || !waiting.isEmpty()) {
      waiting.add(message, promise.unvoid());
    } else {
      context.write(message, promise);
    }
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    if (!isSending && !waiting.isEmpty()) {
      isSending = true;
      waiting.removeAndWrite().addListener((ChannelFuture sent) -> next(context, sent));
    }
    context.flush();
  }

  private void next(ChannelHandlerContext context, ChannelFuture sent) {
    isSending = false;
    if (sent.isSuccess()) {
      flush(context);
    } else {
      // Whatever follows a gap would be read as a part of this reply.
      handlerRemoved(context);
      context.close();
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    waiting.removeAndFailAll(new ClosedChannelException());
  }
}
