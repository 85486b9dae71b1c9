package dev.rediscover.connection;

import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;

/// The addresses of connections, as CLIENT LIST shows them.
public final class Addresses {
  private Addresses() {}

  /// That of the peer: `127.0.0.1:6379`, `[::1]:6379`; `?:0` for one that is no longer known. Who has come by
  /// a file has none but that: `/run/redis.sock:0`.
  static String ofPeer(Channel channel) {
    return text(
        channel.remoteAddress() instanceof InetSocketAddress inet ? inet : channel.localAddress());
  }

  /// The channel's socket, which is its parent if an I/O thread serves the connection.
  static Channel socketOf(Channel channel) {
    return channel.parent() instanceof DuplexChannel socket ? socket : channel;
  }

  /// That of this end.
  public static String ofThisEnd(Channel channel) {
    return text(channel.localAddress());
  }

  private static String text(SocketAddress address) {
    return switch (address) {
      case InetSocketAddress inet -> {
        String host = inet.getAddress().getHostAddress();
        yield (host.contains(":") ? "[" + host + "]" : host) + ":" + inet.getPort();
      }
      case DomainSocketAddress file -> file.path() + ":0";
      case UnixDomainSocketAddress file -> file.getPath() + ":0";
      case null, default -> "?:0";
    };
  }

  static boolean isUnixSocket(Channel channel) {
    SocketAddress address = channel.localAddress();
    return address instanceof DomainSocketAddress || address instanceof UnixDomainSocketAddress;
  }

  /// Whether the peer is on this machine.
  public static boolean isLocal(Channel channel) {
    return !(channel.remoteAddress() instanceof InetSocketAddress inet)
        || inet.getAddress().isLoopbackAddress();
  }
}
