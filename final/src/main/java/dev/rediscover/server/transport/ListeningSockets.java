package dev.rediscover.server.transport;

import io.netty.channel.ChannelException;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.Selector;
import java.nio.channels.spi.SelectorProvider;
import org.jspecify.annotations.NullMarked;

/// Creates listening TCP sockets for one address family, as far as the transport allows.
///
/// Thread: any.
@NullMarked
final class ListeningSockets {
  private ListeningSockets() {}

  /// Whether a socket for this address also gets connections of the other family. NIO cannot set
  /// `IPV6_V6ONLY`.
  static boolean isDualStack(BindAddress address) {
    return address.isWildcard() && address.isIpv6() && Transport.best() == Transport.NIO;
  }

  /// An unbound socket.
  ///
  /// @throws UnsupportedOperationException if it is for IPv6 and the system has no IPv6
  static ServerSocketChannel open(boolean isIpv6) throws IOException {
    try {
      return Transport.best() == Transport.NIO ? new NioListener(isIpv6) : Native.open(isIpv6);
    } catch (ChannelException failed) {
      throw new IOException(failed.getMessage(), failed);
    }
  }

  /// A class of its own, because an application that embeds the server may lack these types.
  private static final class Native {
    private static final IntegerUnixChannelOption LINUX_IPV6_V6ONLY =
        new IntegerUnixChannelOption("IPV6_V6ONLY", 41, 26);

    static ServerSocketChannel open(boolean isIpv6) {
      if (isIpv6 && !Socket.isIPv6Preferred()) {
        throw new UnsupportedOperationException("IPv6 is not available");
      }
      var socket =
          new EpollServerSocketChannel(
              isIpv6 ? SocketProtocolFamily.INET6 : SocketProtocolFamily.INET);
      if (isIpv6) {
        socket.config().setOption(LINUX_IPV6_V6ONLY, 1);
      }
      return socket;
    }
  }

  private static final class NioListener extends NioServerSocketChannel {
    NioListener(boolean isIpv6) throws IOException {
      super(
          SelectorProvider.provider()
              .openServerSocketChannel(
                  isIpv6 ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET));
    }

    /// The JDK keeps a closed socket bound until its selector runs, but CONFIG SET needs the port
    /// at once for the next socket.
    @Override
    @SuppressWarnings("deprecation") // Netty 4.1 has no other way to the selector.
    protected void doClose() throws Exception {
      Selector selector = isRegistered() ? selectionKey().selector() : null;
      super.doClose();
      if (selector != null) {
        // With an action, this leaves alone the selected keys that Netty may be iterating over.
        selector.selectNow(_ -> {});
      }
    }
  }
}
