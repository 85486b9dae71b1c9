package dev.rediscover.server.raft.forwarding;

import dev.rediscover.connection.Addresses;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.handler.ClientHandler;
import dev.rediscover.connection.handler.SharedReadBuffer;
import dev.rediscover.consensus.Member;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.Words;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.NodeCredentials;
import dev.rediscover.server.core.Subscribers;
import dev.rediscover.server.raft.forwarding.ConnectionHandoff.Handshake;
import dev.rediscover.server.raft.gate.PrimaryProbe;
import dev.rediscover.server.raft.gate.RaftClientState;
import dev.rediscover.server.tls.Encryption;
import dev.rediscover.server.transport.Transport;
import dev.rediscover.web.NodeClient.Credentials;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One client connection that a follower forwards to the leader.
///
/// The follower connects and replays the connection's state while the client's command is held.
/// If that fails, the command gets an error and the client stays here, unchanged. Otherwise the
/// client is detached from this server, and two [Pipe]s copy the bytes.
///
/// Thread: engine.
@NullMarked
// Netty reports a failed write or close to the pipeline, which closes both sockets.
@SuppressWarnings("FutureReturnValueIgnored")
final class ForwardedConnection {
  private enum Phase {
    CONNECTING,
    /// The client's socket is taking this server's last replies.
    DETACHING,
    PIPING,
    CLOSED
  }

  private static final int CONNECT_MILLIS = 2_000;
  private static final long HANDSHAKE_MILLIS = 30_000;
  private static final String UNREACHABLE = "TRYAGAIN Cannot reach the leader";

  private final NodeContext node;
  private final Encryption encryption;
  private final Client client;
  private final DuplexChannel downstream;
  private final DuplexChannel upstream;
  private final ConnectionHandoff handoff;
  private final Runnable closed;

  /// What the leader has sent after the handshake, until the client can receive it.
  private final List<byte[]> early = new ArrayList<>();

  private Phase phase = Phase.CONNECTING;

  /// Starts to connect.
  ///
  /// @param closed runs once, when the attempt has failed or the connection has ended
  ForwardedConnection(
      NodeContext node,
      Subscribers subscribers,
      Encryption encryption,
      Client client,
      Member leader,
      SharedReadBuffer buffer,
      Runnable closed) {
    this.node = node;
    this.encryption = encryption;
    this.client = client;
    this.closed = closed;
    downstream = (DuplexChannel) client.channel();
    handoff =
        new ConnectionHandoff(
            client, subscribers.tracking(), subscribers.monitors(), node.engine().renames());
    ChannelFuture connecting =
        Transport.connections(downstream.eventLoop(), CONNECT_MILLIS)
            .option(Transport.READ_BUFFERS, buffer)
            .handler(encryption.toNode(new FromLeader()))
            .connect(leader.host(), leader.port());
    // If no socket can be opened, Netty returns a placeholder and the attempt fails below.
    upstream = connecting.channel() instanceof DuplexChannel socket ? socket : downstream;
    // Every step runs as a task, so none of them runs inside a command or a busy script.
    connecting.addListener(done -> {
      if (RaftClientState.of(client).isProbing()) {
        node.loop().schedule(() -> connected(done.isSuccess()), PrimaryProbe.WAIT_MILLIS);
      } else {
        node.loop().execute(() -> connected(done.isSuccess()));
      }
    });
  }

  private void connected(boolean isConnected) {
    if (!isConnected || !handoff.isPending()) {
      fail(isConnected ? null : UNREACHABLE);
      return;
    }
    Handshake sent = handshake();
    if (sent == null || phase != Phase.CONNECTING) {
      return;
    }
    if (sent.replies() == 0) {
      detach();
      return;
    }
    HandshakeReplies replies =
        new HandshakeReplies(
            sent.replies(),
            () -> node.loop().execute(() -> accepted(sent)),
            error -> node.loop().execute(() -> fail(rejection(error))));
    ChannelPipeline pipeline = upstream.pipeline();
    if (!upstream.isActive()) {
      fail(UNREACHABLE);
      return;
    }
    pipeline.addBefore(pipeline.context(FromLeader.class).name(), null, replies);
    upstream.writeAndFlush(Unpooled.copiedBuffer(sent.resp(), StandardCharsets.ISO_8859_1));
    node.loop().schedule(() -> fail(UNREACHABLE), HANDSHAKE_MILLIS);
  }

  /// Keeps the leader's error code, which clients act on.
  private static String rejection(String error) {
    return error + " (from the leader, while forwarding this connection)";
  }

  private @Nullable Handshake handshake() {
    try {
      return handoff.handshake(memberLogin(), Addresses.isLocal(upstream));
    } catch (RespError cannotForward) {
      fail(cannotForward.getMessage());
      return null;
    }
  }

  private @Nullable Words memberLogin() {
    Credentials credentials = NodeCredentials.of(node.config(), encryption);
    if (credentials.password().isEmpty()) {
      return null;
    }
    String user = credentials.user().isEmpty() ? "default" : credentials.user();
    return Words.of("AUTH", user, credentials.password());
  }

  private void accepted(Handshake sent) {
    // The end of a pause resumes every held client, so this one may have run commands meanwhile.
    if (phase == Phase.CONNECTING && handoff.isPending() && sent.equals(handshake())) {
      detach();
    } else {
      fail(null);
    }
  }

  private void detach() {
    phase = Phase.DETACHING;
    ChannelPipeline pipeline = downstream.pipeline();
    pipeline.addBefore(pipeline.context(ClientHandler.class).name(), null, new FromClient());
    handoff.complete(this::queue, _ -> pipe());
  }

  private void queue(byte[] commands) {
    upstream.write(Unpooled.wrappedBuffer(commands));
  }

  private void pipe() {
    if (phase != Phase.DETACHING) {
      downstream.close();
      return;
    }
    phase = Phase.PIPING;
    early.forEach(bytes -> downstream.writeAndFlush(Unpooled.wrappedBuffer(bytes)));
    early.clear();
    upstream.pipeline().addLast(new Pipe(downstream));
    downstream.pipeline().addLast(new Pipe(upstream));
    upstream.flush();
    upstream.config().setAutoRead(true);
    downstream.config().setAutoRead(upstream.isWritable());
    if (downstream.isInputShutdown()) {
      downstream.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    }
  }

  /// Ends an attempt that has not succeeded yet. The client stays on this server.
  private void fail(@Nullable String error) {
    if (phase == Phase.CONNECTING) {
      end();
      handoff.fail(error);
    }
  }

  /// The leader has changed, or one of the two sockets has closed.
  void close() {
    if (phase == Phase.CONNECTING) {
      fail(null);
    } else if (phase != Phase.CLOSED) {
      boolean isPiping = phase == Phase.PIPING;
      end();
      if (isPiping) {
        Pipe.close(downstream);
      }
    }
  }

  /// This server has dropped the client. That is expected once the client has been detached.
  void onClientEnding() {
    if (phase == Phase.CONNECTING) {
      end();
    }
  }

  private void end() {
    phase = Phase.CLOSED;
    closed.run();
    if (!upstream.equals(client.channel())) {
      upstream.close();
    }
  }

  /// Completes the command that this server had started to read, and then passes bytes on as
  /// they are.
  private final class FromClient extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (phase == Phase.PIPING && !handoff.isInsideCommand()) {
        context.fireChannelRead(message);
        return;
      }
      byte[] bytes = take(message);
      byte[] commands = handoff.isInsideCommand() ? handoff.translate(bytes) : bytes;
      if (phase == Phase.PIPING) {
        context.fireChannelRead(Unpooled.wrappedBuffer(commands));
      } else {
        queue(commands);
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      if (phase == Phase.DETACHING) {
        end();
      }
      context.fireChannelInactive();
    }
  }

  /// Keeps pushes that arrive between the handshake and the start of piping.
  private final class FromLeader extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (phase == Phase.PIPING) {
        context.fireChannelRead(message);
      } else {
        early.add(take(message));
        context.channel().config().setAutoRead(false);
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      node.loop()
          .execute(() -> {
            fail(UNREACHABLE);
            close();
          });
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      context.close();
    }
  }

  private static byte[] take(Object message) {
    ByteBuf buffer = (ByteBuf) message;
    try {
      return ByteBufUtil.getBytes(buffer);
    } finally {
      buffer.release();
    }
  }
}
