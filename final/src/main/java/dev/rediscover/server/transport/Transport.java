package dev.rediscover.server.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.ThreadFactory;

/// How sockets are waited for: epoll on Linux, Java's selector elsewhere.
public enum Transport {
  EPOLL,
  NIO;

  /// The option that Netty 4.1 calls `RCVBUF_ALLOCATOR` and Netty 4.2 `RECVBUF_ALLOCATOR`.
  @SuppressWarnings("deprecation")
  public static final ChannelOption<RecvByteBufAllocator> READ_BUFFERS =
      ChannelOption.RCVBUF_ALLOCATOR;

  /// The native transport is optional: an application that embeds the server may lack it.
  private static final Transport BEST = choose();

  /// The quickest that this system has.
  public static Transport best() {
    return BEST;
  }

  private static Transport choose() {
    if (Netty41Loop.isRequired()) {
      return NIO;
    }
    boolean hasEpoll =
        Transport.class.getResource("/io/netty/channel/epoll/EpollIoHandler.class") != null;
    return hasEpoll && Epoll.isAvailable() ? EPOLL : NIO;
  }

  /// An event loop of one thread for this transport's sockets.
  @SuppressWarnings("deprecation") // Netty 4.1, which a dependent project may have, has no other.
  public EventLoopGroup newLoop(ThreadFactory thread) {
    if (this == NIO) {
      return new io.netty.channel.nio.NioEventLoopGroup(1, thread);
    }
    return new MultiThreadIoEventLoopGroup(1, thread, newHandler());
  }

  /// What listens on a file.
  public Class<? extends ServerChannel> fileListener() {
    return switch (this) {
      case EPOLL -> EpollServerDomainSocketChannel.class;
      case NIO -> NioServerDomainSocketChannel.class;
    };
  }

  private Class<? extends SocketChannel> socket() {
    return switch (this) {
      case EPOLL -> EpollSocketChannel.class;
      case NIO -> NioSocketChannel.class;
    };
  }

  /// A file's address, as [#fileListener()] wants it.
  SocketAddress fileAddress(Path file) {
    return this == NIO
        ? UnixDomainSocketAddress.of(file)
        : new DomainSocketAddress(file.toString());
  }

  /// Makes connections to other servers, on which everything leaves at once.
  ///
  /// @param connectMillisMax how long it may take to make one; 0: any time
  public static Bootstrap connections(EventLoop loop, int connectMillisMax) {
    return new Bootstrap()
        .group(loop)
        .channel(best().socket())
        .resolver(BackgroundResolver.GROUP)
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, connectMillisMax);
  }

  public IoHandlerFactory newHandler() {
    return switch (this) {
      case EPOLL -> EpollIoHandler.newFactory();
      case NIO -> NioIoHandler.newFactory();
    };
  }
}
