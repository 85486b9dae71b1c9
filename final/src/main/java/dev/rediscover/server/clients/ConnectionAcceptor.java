package dev.rediscover.server.clients;

import dev.rediscover.config.Config;
import dev.rediscover.connection.Addresses;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.blocked.BlockedClients;
import dev.rediscover.connection.handler.ClientHandler;
import dev.rediscover.connection.handler.Closing;
import dev.rediscover.connection.handler.CommandReader;
import dev.rediscover.connection.handler.InputDeferral;
import dev.rediscover.connection.handler.TurnBuffers;
import dev.rediscover.resp.RespLimits;
import dev.rediscover.server.core.AccessControl;
import dev.rediscover.server.core.ClientIo;
import dev.rediscover.server.core.NodeContext;
import io.netty.channel.socket.DuplexChannel;
import org.jspecify.annotations.NullMarked;

/// Turns an accepted connection into a client, unless `maxclients` or protected mode refuses it.
///
/// Thread: engine.
@NullMarked
final class ConnectionAcceptor {
  private static final String TOO_MANY = "-ERR max number of clients reached\r\n";
  private static final String PROTECTED =
      "-DENIED Redis is running in protected mode because protected mode is enabled and no"
          + " password is set for the default user. Connect from this machine, or set a password"
          + " (requirepass), or start the server with --protected-mode no.\r\n";

  private final NodeContext context;
  private final ClientIo io;
  private final AccessControl access;
  private final Closing closing;
  private final TurnBuffers buffers;
  private final CommandReader reader;

  ConnectionAcceptor(
      NodeContext context,
      ClientIo io,
      BlockedClients blocked,
      AccessControl access,
      Closing closing) {
    this.context = context;
    this.io = io;
    this.access = access;
    this.closing = closing;
    buffers = new TurnBuffers(io.limits().output(), context.engine().memory().loans());
    reader =
        new CommandReader(
            context.engine(), io.runner(), blocked, io.limits().memory(), buffers, io.commits());
  }

  void admit(DuplexChannel channel) {
    Config config = context.config();
    if (io.clients().size() >= config.clients.maxclients.get()) {
      refuse(channel, TOO_MANY);
      return;
    }
    boolean open =
        !access.users().standard().takesAnyPassword() || !config.network.protectedMode.get();
    if (!open && !Addresses.isLocal(channel)) {
      refuse(channel, PROTECTED);
      return;
    }
    Client client = io.factory().create(channel, RespLimits.STRANGER);
    access.logins().greet(client);
    io.clients().add(client);
    ClientHandler handler =
        new ClientHandler(
            client,
            reader,
            io.outbox(),
            io.limits().output(),
            io.limits().memory(),
            io.clients(),
            closing,
            buffers,
            io.traffic(),
            context.faults(),
            io.busyScripts());
    client.setConnection(handler);
    InputDeferral.addTo(channel.pipeline(), io.busyScripts(), client);
    channel.pipeline().addLast(handler);
  }

  private void refuse(DuplexChannel channel, String error) {
    io.clients().countRejected();
    closing.say(channel, error);
  }
}
