package dev.rediscover.server.clients;

import dev.rediscover.config.Config;
import dev.rediscover.connection.handler.SharedReadBuffer;
import dev.rediscover.server.tls.Encryption;
import dev.rediscover.server.transport.Doors;
import dev.rediscover.server.transport.EngineEventLoop;
import dev.rediscover.server.transport.HalfClosure;
import dev.rediscover.server.transport.IoThreads;
import dev.rediscover.server.transport.Listeners;
import dev.rediscover.server.transport.SocketFile;
import dev.rediscover.server.transport.Transport;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.DuplexChannel;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Where clients connect: a plain port, a port for TLS, and a socket file. All follow the settings, now and
/// whenever they change.
///
/// Thread: engine; [#port()] any.
final class ClientPorts {
  private static final Logger LOG = LoggerFactory.getLogger(ClientPorts.class);

  private final EventLoopGroup loop;
  private final IoThreads ioThreads;
  private final Config config;
  private final Encryption encryption;
  private final ConnectionAcceptor acceptor;
  private final Doors doors = new Doors();
  private final Listeners plain;
  private final Listeners encrypted;
  private boolean picksFreePort = true;

  ClientPorts(
      EngineEventLoop loop, Config config, Encryption encryption, ConnectionAcceptor acceptor) {
    this.loop = loop.netty();
    this.ioThreads = loop.ioThreads();
    this.config = config;
    this.encryption = encryption;
    this.acceptor = acceptor;
    plain = new Listeners(overTcp(bootstrap(_ -> {})));
    encrypted = new Listeners(overTcp(bootstrap(encryption::ofClient)));
  }

  private ServerBootstrap overTcp(ServerBootstrap bootstrap) {
    return bootstrap
        .option(ChannelOption.SO_REUSEADDR, true)
        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.SO_KEEPALIVE, config.network.tcpKeepalive.get() > 0);
  }

  /// @param prepare gets each connection before anybody reads from it
  private ServerBootstrap bootstrap(Consumer<Channel> prepare) {
    ServerBootstrap bootstrap = new ServerBootstrap();
    return bootstrap
        .group(loop)
        .handler(
            ioThreads.isActive()
                ? new ThreadedAcceptor(bootstrap, doors, ioThreads, prepare, acceptor)
                : doors.atSocket())
        .option(ChannelOption.SO_BACKLOG, config.network.tcpBacklog.get().intValue())
        // Netty's own default keeps what it has once used; of this one, what is free goes back.
        .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
        .childOption(Transport.READ_BUFFERS, new SharedReadBuffer())
        .childHandler(
            new ChannelInitializer<DuplexChannel>() {
              @Override
              protected void initChannel(DuplexChannel channel) {
                prepare.accept(channel);
                acceptor.admit(channel);
              }
            });
  }

  /// Listens. Whoever connects waits until [#serve()], but not for long.
  ///
  /// @throws IOException if that can't be: the message is one sentence for the user
  void listen() throws IOException {

    if (config.network.bind.get().isBlank()) {
      throw new IOException("'bind' is empty, so there is no address to listen on");
    }
    if (!config.network.unixsocket.get().isEmpty()) {
      SocketFile.listen(
          bootstrap(HalfClosure::allow).channel(Transport.best().fileListener()), config);
    }
    encryption.begin();
    open();
    if (config.tls.tlsPort.get() > 0) {
      LOG.info("Listening on port {} for TLS connections", encrypted.port());
    }
    config.network.port.whenSet(
        _ -> openAgain("Unable to listen on this port. Check server logs."));
    config.network.bind.whenSet(_ -> openAgain("Failed to bind to specified addresses."));
    loop.schedule(doors::open, Doors.WAIT_MILLIS, TimeUnit.MILLISECONDS);
  }

  void disablePortZero() {
    picksFreePort = false;
  }

  private void open() throws IOException {

    int tlsPort = config.tls.tlsPort.get().intValue();
    if (config.network.port.get() > 0
        || picksFreePort && tlsPort == 0 && !config.network.isUnixSocketOnly()) {
      plain.listen(config.network.bind.get(), config.network.port.get().intValue());
    } else {
      plain.closeAll();
    }
    if (tlsPort > 0) {
      encrypted.listen(config.network.bind.get(), tlsPort);
    }
  }

  private void openAgain(String error) {
    try {
      open();
    } catch (IOException cannotListen) {
      LOG.warn(cannotListen.getMessage());
      throw new IllegalArgumentException(error, cannotListen);
    }
  }

  /// Accepts those who wait, and all who come.
  void serve() {
    doors.open();
  }

  /// The plain port, or the one for TLS if there's no other.
  int port() {
    return plain.port() > 0 ? plain.port() : encrypted.port();
  }

  /// Nobody can connect any more. The socket's file stays.
  void close() {
    plain.closeAll();
    encrypted.closeAll();
  }
}
