package dev.rediscover.server.migration;

import dev.rediscover.bytes.Slice;
import dev.rediscover.config.Config;
import dev.rediscover.connection.handler.BusyScriptHandler;
import dev.rediscover.connection.handler.InputDeferral;
import dev.rediscover.replication.CommandBytes;
import dev.rediscover.resp.ProtocolException;
import dev.rediscover.resp.ReplyReader;
import dev.rediscover.resp.RespValue;
import dev.rediscover.resp.Words;
import dev.rediscover.server.tls.Encryption;
import dev.rediscover.server.transport.Transport;
import dev.rediscover.storage.EngineLoop;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;

/// The connection to the node that slots go to, by its port for clients. Commands go there, and as many replies
/// come back, in the same order.
///
/// Thread: engine, which is the event loop's.
public final class SlotLink extends ChannelInboundHandlerAdapter {
  private static final int CONNECT_MILLIS_MAX = 5000;
  private static final int BUFFER_BYTES = 16 << 10;

  /// Creates links that are not connected yet.
  public interface Factory {
    SlotLink create(EventLoop loop, Listener listener);
  }

  /// What hears of it.
  public interface Listener {
    void connected();

    void replied(RespValue reply);

    /// It has ended, or could not be made. Nothing follows.
    void ended(String reason);
  }

  private final EventLoop loop;
  private final EngineLoop tasks;
  private final Config config;
  private final Encryption encryption;
  private final BusyScriptHandler busyScripts;
  private final Listener listener;
  private final ReplyReader replies = new ReplyReader();
  private final CommandBytes bytes = new CommandBytes();
  private Channel channel;

  /// What was written in this turn, or null.
  private ByteBuf written;

  private boolean isOver;

  public SlotLink(
      EventLoop loop,
      EngineLoop tasks,
      Config config,
      Encryption encryption,
      BusyScriptHandler busyScripts,
      Listener listener) {
    this.loop = loop;
    this.tasks = tasks;
    this.config = config;
    this.encryption = encryption;
    this.busyScripts = busyScripts;
    this.listener = listener;
  }

  /// Connects. The listener hears how it ends, later.
  public void connect(String host, int port) {
    Transport.connections(loop, CONNECT_MILLIS_MAX)
        .handler(InputDeferral.before(busyScripts, encryption.toNode(this)))
        .connect(host, port)
        .addListener(connected -> {
          if (!connected.isSuccess()) {
            loop.execute(() -> end("can't connect: " + connected.cause().getMessage()));
          }
        });
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    channel = context.channel();
    if (isOver) {
      channel.close();
    } else {
      listener.connected();
    }
  }

  /// Gives the password that nodes give each other, if there is one.
  ///
  /// @return how many commands that took
  public int logIn() {
    String password = config.replication.masterauth.get();
    String user = config.replication.masteruser.get();
    if (password.isEmpty()) {
      return 0;
    } else if (user.isEmpty()) {
      send("AUTH", password);
    } else {
      send("AUTH", user, password);
    }
    return 1;
  }

  /// Sends a command.
  public void send(String... words) {
    write(bytes.of(Words.of(words)));
  }

  /// Sends the bytes of commands, at the end of this turn.
  ///
  /// @param commands valid during the call only
  public void write(Slice commands) {
    if (isOver || channel == null || commands.isEmpty()) {
      return;
    }
    if (written != null && written.writableBytes() < commands.length()) {
      // It would be copied to a larger one.
      channel.write(written, channel.voidPromise());
      written = newBuffer(commands);
    } else if (written == null) {
      written = newBuffer(commands);
      tasks.nextTurn(this::flush);
    }
    written.writeBytes(commands.array(), commands.offset(), commands.length());
  }

  private ByteBuf newBuffer(Slice first) {
    return channel.alloc().buffer(Math.max(first.length(), BUFFER_BYTES));
  }

  private void flush() {
    if (written != null) {
      ByteBuf all = written;
      written = null;
      channel.writeAndFlush(all, channel.voidPromise());
    }
  }

  /// Bytes that the other node has not taken.
  public long unsentBytes() {
    var waiting = channel == null ? null : channel.unsafe().outboundBuffer();
    long inSocket = waiting == null ? 0 : waiting.totalPendingWriteBytes();
    return inSocket + (written == null ? 0 : written.readableBytes());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf read = (ByteBuf) message;
    byte[] copy = new byte[read.readableBytes()];
    read.readBytes(copy);
    read.release();
    replies.feed(copy, 0, copy.length);
    try {
      for (RespValue next = replies.next(); next != null && !isOver; next = replies.next()) {
        listener.replied(next);
      }
    } catch (ProtocolException broken) {
      end("protocol error from the target: " + broken.getMessage());
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    end("the connection to the target was lost");
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    end("the connection to the target failed: " + cause.getMessage());
  }

  private void end(String reason) {
    if (!isOver) {
      close();
      listener.ended(reason);
    }
  }

  public boolean isOver() {
    return isOver;
  }

  /// Ends it. The listener hears nothing more.
  public void close() {
    isOver = true;
    if (written != null) {
      written.release();
      written = null;
    }
    if (channel != null) {
      channel.close();
    }
  }
}
