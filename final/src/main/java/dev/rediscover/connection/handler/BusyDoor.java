package dev.rediscover.connection.handler;

import dev.rediscover.connection.Client;
import dev.rediscover.connection.HttpRequest;
import dev.rediscover.connection.Outbox;
import dev.rediscover.connection.PartialRequest;
import dev.rediscover.engine.Engine;
import dev.rediscover.resp.ProtocolException;
import dev.rediscover.resp.RespReader;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import dev.rediscover.scripting.ScriptRunner;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Hears clients while a script runs for too long: they may end it, and are told that the server is busy.
///
/// The engine is in the middle of a command then. So nothing goes the usual way: what clients send is cut and
/// answered here, in memory of its own, and what concerns the client whose script runs,
/// a paused client or another node, is put off until the script has ended.
///
/// Thread: engine.
public final class BusyDoor {
  private final ScriptRunner runner;
  private final Engine engine;
  private final Outbox outbox;
  private final RespWriter reply = new RespWriter();
  private List<Runnable> later = new ArrayList<>();

  public BusyDoor(ScriptRunner runner, Engine engine, Outbox outbox) {
    this.runner = runner;
    this.engine = engine;
    this.outbox = outbox;
  }

  /// Whether a script runs for too long.
  public boolean isOpen() {
    return runner.isBusy();
  }

  /// Puts something off until the script has ended.
  public void later(Runnable work) {
    later.add(work);
  }

  /// Puts off what a peer has sent, and reads no more from it until then.
  ///
  /// @param received a buffer that others use, too: what waits is a copy
  void readLater(Channel channel, ByteBuf received, Consumer<ByteBuf> reader) {
    ByteBuf own = received.copy();
    channel.config().setAutoRead(false);
    later(() -> {
      channel.config().setAutoRead(true);
      reader.accept(own);
    });
  }

  /// What was put off, in its order. It's for the time after the command whose script it was.
  public List<Runnable> takeLater() {
    List<Runnable> all = later;
    later = new ArrayList<>();
    return all;
  }

  /// Whether it's this client's script.
  boolean isOf(Client client) {
    return client == runner.running().caller();
  }

  /// Whether a client has to wait with everything until the script has ended. A large request waits
  /// because no key can be evicted for it now. A blocked client's input is queued instead, so that
  /// its disconnect is noticed before it pops an element that the script has pushed.
  boolean putsOff(Client client) {
    boolean queuesInput = client.state().isWaiting() && !client.input().isRefused();
    return isOf(client)
        || client.peer() != Client.Peer.USER
        || (client.state().isHeld() && !queuesInput)
        || client.input().pendingBytes() > LargeRequests.BYTES_MAX;
  }

  /// Answers what a client has sent.
  void read(Client client, ByteBuf received) {
    byte[] bytes = new byte[received.readableBytes()];
    received.readBytes(bytes);
    PartialRequest partial = client.input().partialRequest();
    if (partial != null) {
      client.input().setAside(null);
      client.input().reader().feed(partial.array(), 0, partial.length());
      client.input().reader().release();
    }
    RespReader reader = client.input().reader();
    reader.feed(bytes, 0, bytes.length);
    reply.protocol(client.protocol());
    Words words = new Words();
    try {
      while (client.state().isRunning() && reader.next(words)) {
        if (HttpRequest.isPartOfOne(words)) {
          client.closeAfterReply();
        } else {
          engine.executeAside(engine.renames().fromClient(words), client, reply);
        }
      }
    } catch (ProtocolException malformed) {
      reply.error(malformed);
      client.closeAfterReply();
    }
    reader.release();
    if (client.replyMode().isWanted()) {
      client.output().write(reply.array(), reply.size());
    }
    reply.clear();
    outbox.flushSoon(client);
  }
}
