package dev.rediscover.server.process;

import dev.rediscover.config.Config;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Implements `supervised systemd` by the `sd_notify(3)` protocol: each state change is one
/// datagram to the Unix socket that `NOTIFY_SOCKET` names.
///
/// Thread: any.
@NullMarked
public final class SystemdNotifier {
  private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);

  private SystemdNotifier() {}

  /// Returns whether systemd has started this process and expects its notifications.
  public static boolean isSupervised(Config config) {
    String mode = config.general.supervised.get();
    return (mode.equals("systemd") || mode.equals("auto")) && !socketName().isEmpty();
  }

  private static String socketName() {
    return System.getenv().getOrDefault("NOTIFY_SOCKET", "");
  }

  /// Reports that the data is loaded and clients are served.
  public static void ready(Config config) {
    if (isSupervised(config)) {
      report("STATUS=Ready to accept connections\nREADY=1\n");
    } else if (config.general.supervised.get().equals("systemd")) {
      LOG.warn("systemd supervision requested, but NOTIFY_SOCKET not found!");
    }
  }

  /// Reports that the shutdown has begun.
  public static void stopping(Config config) {
    if (isSupervised(config)) {
      report("STOPPING=1\n");
    }
  }

  private static void report(String state) {
    try {
      send(socketName(), state);
    } catch (IOException failed) {
      LOG.warn("Cannot notify systemd at {}: {}", socketName(), failed.getMessage());
    }
  }

  /// Sends through Netty's native transport, because the JDK has no Unix datagram sockets.
  ///
  /// @param name a path, or `@` and a name in the abstract namespace
  static void send(String name, String state) throws IOException {
    if (!Epoll.isAvailable()) {
      throw new IOException("the native Linux transport is unavailable");
    }
    byte[] bytes = state.getBytes(StandardCharsets.UTF_8);
    Socket socket = Socket.newSocketDomainDgram();
    try {
      socket.connect(new DomainSocketAddress(name.replaceFirst("^@", "\0")));
      if (socket.write(ByteBuffer.allocateDirect(bytes.length).put(bytes), 0, bytes.length) == 0) {
        throw new IOException("its queue is full");
      }
    } finally {
      socket.close();
    }
  }
}
