package dev.rediscover.connection.handler;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.rediscover.connection.Client;
import dev.rediscover.connection.ClientMemory;
import dev.rediscover.connection.Clients;
import dev.rediscover.connection.FaultLog;
import dev.rediscover.connection.Outbox;
import dev.rediscover.connection.OutputGuard;
import dev.rediscover.connection.Replies;
import dev.rediscover.ops.NetworkStats;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.io.IOException;
import java.util.function.Consumer;

/// The socket's side of a client: what Netty tells of it, and what leaves through it. See `ClientState`
/// for the life of a connection.
///
/// Thread: engine.
public final class ClientHandler extends ChannelInboundHandlerAdapter implements Client.Connection {
  /// The event that an I/O thread has sent all of the client's output.
  public static final Object OUTPUT_SENT = new Object();

  private final Client client;
  private final CommandReader reader;
  private final Outbox outbox;
  private final OutputGuard outputGuard;
  private final ClientMemory clientMemory;
  private final Clients clients;
  private final Closing closing;
  private final TurnBuffers buffers;
  private final NetworkStats traffic;
  private final FaultLog faults;
  private final BusyScriptHandler busyScripts;
  private ChannelHandlerContext context;
  private DuplexChannel channel;

  /// The channel reports this too early while an [InputDeferral] holds the last input.
  private boolean hasInputEnded;

  /// Takes the socket after the last reply, or null if it is to be closed.
  private Consumer<DuplexChannel> newOwner;

  public ClientHandler(
      Client client,
      CommandReader reader,
      Outbox outbox,
      OutputGuard outputGuard,
      ClientMemory clientMemory,
      Clients clients,
      Closing closing,
      TurnBuffers buffers,
      NetworkStats traffic,
      FaultLog faults,
      BusyScriptHandler busyScripts) {
    this.client = client;
    this.reader = reader;
    this.outbox = outbox;
    this.outputGuard = outputGuard;
    this.clientMemory = clientMemory;
    this.clients = clients;
    this.closing = closing;
    this.buffers = buffers;
    this.traffic = traffic;
    this.faults = faults;
    this.busyScripts = busyScripts;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext newContext) {
    context = newContext;
    channel = (DuplexChannel) newContext.channel();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf received = (ByteBuf) message;
    try {
      traffic.countReceived(received.readableBytes());
      if (client.output().isThreaded()) {
        traffic.countThreadedRead();
      }
      if (busyScripts.isBusy()) {
        busyScripts.read(client, received);
      } else {
        reader.read(client, received);
        sendReplies();
      }
    } catch (RuntimeException | Error fault) {
      commandsFailed(fault);
    } finally {
      received.release();
    }
  }

  @Override
  public void resume() {
    if (client.state().isResuming() && channel.isActive()) {
      try {
        reader.resume(client);
        sendReplies();
      } catch (RuntimeException | Error fault) {
        commandsFailed(fault);
      }
      if (hasInputEnded) {
        endUnlessHeld();
      }
    }
  }

  /// The call that fills the shared reply buffer also empties it, here or in [#commandsFailed], so
  /// no other connection's event can send or discard these replies.
  private void sendReplies() {
    send(buffers.replies());
    outbox.flushSoon(client);
  }

  private void commandsFailed(Throwable fault) {
    // During a busy script, the buffer belongs to the script's caller.
    if (!busyScripts.isBusy()) {
      forgetReply();
    }
    exceptionCaught(context, fault);
  }

  /// Sends what was written, and looks whether the client may stay.
  @Override
  public void flush() {
    try {
      outbox.flushReplicas();
      flushAndLook();
    } catch (IOException | RuntimeException failed) {
      exceptionCaught(context, failed);
    }
  }

  private void flushAndLook() throws IOException {
    switch (client.state().phase()) {
      case CUT_OFF -> close();
      case CLOSED -> client.output().drop();
      case CLOSING -> flushLastIfSafe();
      default -> flushAndCheck();
    }
  }

  private void flushAndCheck() throws IOException {
    client.output().flush();
    if (channel.isActive()) {
      outputGuard.check(client);
      clientMemory.count(client);
    }
  }

  /// The last replies, too, wait for the disk.
  private void flushLastIfSafe() throws IOException {
    if (client.output().isLate()) {
      client.output().flush();
    } else {
      flushLast();
    }
  }

  private void flushLast() throws IOException {
    closing.drains(client);
    clients.ends(client);
    client.output().flushLast(this::linger);
  }

  /// The socket has taken the last reply.
  private void linger() {
    left();
    channel.pipeline().remove(this);
    if (newOwner == null) {
      closing.linger(channel);
    } else {
      newOwner.accept(channel);
    }
  }

  @Override
  public void detachTo(Consumer<DuplexChannel> next) {
    newOwner = next;
  }

  @Override
  public boolean isTooMuch(long replyBytes) {
    return outputGuard.areTooMany(client, replyBytes);
  }

  @Override
  public void reserveMemory(long bytes) {
    clientMemory.reserve(client, bytes);
  }

  /// Writes a reply, which may come later than its command. It leaves soon.
  @Override
  public void send(Replies replies) {
    if (replies.size() > 0) {
      if (replies.areTooMany()) {
        replies.clear();
        client.state().cutOff();
      } else {
        replies.moveTo(client.output());
      }
      outbox.flushSoon(client);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event == OUTPUT_SENT) {
      clientMemory.count(client);
    } else if (event == ChannelInputShutdownEvent.INSTANCE) {
      hasInputEnded = true;
      endUnlessHeld();
    }
  }

  /// A peer that sends no more gets the replies to what it has sent. What a pause stops runs before; a key
  /// is waited for no longer.
  private void endUnlessHeld() {
    if (client.state().isRunning() || client.state().isWaiting()) {
      client.closeAfterReply();
      flush();
    }
  }

  /// Closes the connection. From now on the client is gone: what runs next must not find it listening or
  /// waiting, and the event loop tells [#channelInactive] later only.
  @Override
  public void close() {
    left();
    client.output().drop();
    context.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    left();
  }

  private void left() {
    client.state().closed();
    clients.remove(client);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    // A reset by the peer is everyday life; anything else is a bug and must be seen.
    if (!(cause instanceof IOException)) {
      String error = faults.note("closing client " + client.address(), cause);
      if (FaultLog.openExercise(cause).isPresent() && !client.state().isEnding()) {
        // By hand: the exercise may be the one that writes replies.
        byte[] line = ("-" + error + "\r\n").getBytes(US_ASCII);
        client.output().write(line, line.length);
        client.closeAfterReply();
        flush();
        return;
      }
    }
    close();
  }

  private void forgetReply() {
    try {
      buffers.replies().clear();
    } catch (UnsupportedOperationException open) {
      // An exercise too; the next client's reply meets it again.
      faults.note("discarding a partial reply failed", open);
    }
  }
}
