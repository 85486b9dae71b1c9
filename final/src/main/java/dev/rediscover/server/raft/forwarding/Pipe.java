package dev.rediscover.server.raft.forwarding;

import dev.rediscover.connection.handler.Closing;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;

/// Passes on what comes from one socket to another one. There is a second one for the way back.
///
/// Thread: engine, which is both sockets' event loop.
final class Pipe extends ChannelInboundHandlerAdapter {
  private final DuplexChannel to;

  Pipe(DuplexChannel to) {
    this.to = to;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    try {
      if (bytes.isReadable()) {
        // A copy, so that a slow peer does not keep the shared read buffer.
        to.writeAndFlush(context.alloc().buffer(bytes.readableBytes()).writeBytes(bytes));
        context.channel().config().setAutoRead(to.isWritable());
      }
    } finally {
      bytes.release();
    }
  }

  /// This socket has taken what was waiting, or too much waits: whoever writes to it reads on, or doesn't.
  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    to.config().setAutoRead(context.channel().isWritable());
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event == ChannelInputShutdownEvent.INSTANCE) {
      // Not before it has taken what was written to it.
      to.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> Closing.shutOutput(to));
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    close(to);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    context.close();
  }

  /// Closes a socket when it has taken what was written to it.
  static void close(Channel channel) {
    channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
  }
}
