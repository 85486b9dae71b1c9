package dev.rediscover.server.replication;

import dev.rediscover.connection.Client;
import dev.rediscover.connection.handler.InputDeferral;
import dev.rediscover.connection.handler.SharedReadBuffer;
import dev.rediscover.resp.RespLimits;
import dev.rediscover.server.core.ClientIo;
import dev.rediscover.server.core.FaultInjection;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.tls.Encryption;
import dev.rediscover.server.transport.Transport;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Opens a replica's connection to its primary.
///
/// Thread: engine.
@NullMarked
record PrimaryConnector(
    NodeContext context, ClientIo io, Encryption encryption, FaultInjection faultInjection) {
  private static final int CONNECT_TIMEOUT_MILLIS = 10_000;

  /// Starts to connect. The listener is never called before this method has returned.
  PrimaryHandler connect(String host, int port, EventLoop loop, PrimaryHandler.Listener listener) {
    var handler =
        new PrimaryHandler(
            listener, this::newClient, io.clients(), io.outbox(), io.traffic(), context.faults());
    if (faultInjection.isPartitioned()) {
      loop.execute(() -> listener.ended(handler, "this node is partitioned"));
      return handler;
    }
    Transport.connections(loop, CONNECT_TIMEOUT_MILLIS)
        .option(Transport.READ_BUFFERS, new SharedReadBuffer())
        .handler(InputDeferral.before(io.busyScripts(), encryption.toPrimary(handler, host)))
        .connect(InetSocketAddress.createUnresolved(host, port), sourceAddress())
        .addListener(connected -> {
          if (!connected.isSuccess()) {
            // A refused connection can fail before the caller has the handler.
            String reason = "can't connect: " + connected.cause().getMessage();
            loop.execute(() -> listener.ended(handler, reason));
          }
        });
    return handler;
  }

  /// The local address from `bind-source-addr`, or null to let the system choose.
  private @Nullable SocketAddress sourceAddress() {
    String address = context.config().network.bindSourceAddr.get();
    return address.isEmpty() ? null : new InetSocketAddress(address, 0);
  }

  private Client newClient(Channel channel) {
    Client client = io.factory().create(channel, RespLimits.DEFAULT);
    io.limits().input().admit(client);
    return client;
  }
}
