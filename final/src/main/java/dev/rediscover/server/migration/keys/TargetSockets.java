package dev.rediscover.server.migration.keys;

import dev.rediscover.connection.handler.BusyScriptHandler;
import dev.rediscover.connection.handler.InputDeferral;
import dev.rediscover.server.migration.keys.MigrateOptions.Target;
import dev.rediscover.server.tls.Encryption;
import dev.rediscover.server.transport.Transport;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;

/// Connections to servers that keys go to. One that was used is kept for some seconds: who moves a slot sends
/// one MIGRATE after the other.
///
/// Thread: engine.
final class TargetSockets {
  private static final int KEPT_MAX = 64;
  private static final long KEPT_SECONDS = 10;

  private record Kept(Target target, TargetSocket socket) {}

  private final EventLoop loop;
  private final BusyScriptHandler busyScripts;
  private final Encryption encryption;

  /// The one that was used last comes first.
  private final Deque<Kept> kept = new ArrayDeque<>();

  TargetSockets(EventLoop loop, BusyScriptHandler busyScripts, Encryption encryption) {
    this.busyScripts = busyScripts;
    this.encryption = encryption;
    this.loop = loop;
  }

  /// A connection that was used before, or null if there is none.
  TargetSocket kept(Target target) {
    for (Iterator<Kept> each = kept.iterator(); each.hasNext(); ) {
      Kept one = each.next();
      if (one.target.equals(target)) {
        each.remove();
        if (one.socket.isOpen()) {
          return one.socket;
        }
      }
    }
    return null;
  }

  /// How many connections are kept.
  int keptCount() {
    return kept.size();
  }

  /// Keeps a connection that nobody uses.
  void keep(Target target, TargetSocket socket) {
    Kept one = new Kept(target, socket);
    socket.listener(null);
    kept.addFirst(one);
    if (kept.size() > KEPT_MAX) {
      kept.removeLast().socket.close();
    }
    loop.schedule(() -> drop(one), KEPT_SECONDS, TimeUnit.SECONDS);
  }

  private void drop(Kept old) {
    // Not equals: the same socket may have been used and kept again since.
    if (kept.removeIf(one -> one == old)) {
      old.socket.close();
    }
  }

  /// Makes a new connection. The listener hears how it ends, not from here.
  TargetSocket connect(Target target, TargetSocket.Listener listener) {
    TargetSocket socket = new TargetSocket(listener);
    // A name may take seconds to be looked up, which the engine's thread has not.
    Thread.ofVirtual()
        .name("look-up")
        .start(() -> {
          InetAddress address = addressOf(target.host());
          loop.execute(() -> connect(socket, address, target.port()));
        });
    return socket;
  }

  private static InetAddress addressOf(String host) {
    try {
      return InetAddress.getByName(host);
    } catch (UnknownHostException unknown) {
      return null;
    }
  }

  private void connect(TargetSocket socket, InetAddress address, int port) {
    if (address == null) {
      socket.ended(true);
      return;
    }
    // No timeout here: whoever waits for the connection has one.
    Transport.connections(loop, 0)
        .handler(InputDeferral.before(busyScripts, encryption.toNode(socket)))
        .connect(new InetSocketAddress(address, port))
        .addListener(connected -> {
          if (!connected.isSuccess()) {
            socket.ended(false);
          }
        });
  }
}
