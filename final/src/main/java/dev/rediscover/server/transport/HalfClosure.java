package dev.rediscover.server.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import org.jspecify.annotations.NullMarked;

/// Keeps a Unix socket open for its last replies after the peer has shut down its output.
///
/// On NIO, Netty supports `ALLOW_HALF_CLOSURE` only for TCP. It closes any other socket at the end
/// of the input, unless that input has been shut down already, so this handler shuts it down first.
///
/// Thread: the socket's event loop.
@NullMarked
public final class HalfClosure extends ChannelInboundHandlerAdapter {
  private HalfClosure() {}

  /// Prepares an accepted Unix socket of either transport, before its first read.
  public static void allow(Channel socket) {
    if (Transport.best() == Transport.NIO) {
      socket.pipeline().addFirst(new HalfClosure());
    } else {
      socket.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    }
  }

  @Override
  @SuppressWarnings("deprecation") // Only the handle's type is deprecated.
  public void channelReadComplete(ChannelHandlerContext context) {
    context.fireChannelReadComplete();
    DuplexChannel socket = (DuplexChannel) context.channel();
    if (socket.unsafe().recvBufAllocHandle().lastBytesRead() < 0 && !socket.isInputShutdown()) {
      socket.shutdownInput();
      context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    }
  }
}
