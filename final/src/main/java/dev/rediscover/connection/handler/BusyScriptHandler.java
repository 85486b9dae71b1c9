package dev.rediscover.connection.handler;

import dev.rediscover.connection.Client;
import dev.rediscover.connection.HttpRequest;
import dev.rediscover.connection.InputBuffer;
import dev.rediscover.connection.Outbox;
import dev.rediscover.connection.PartialRequest;
import dev.rediscover.engine.Engine;
import dev.rediscover.engine.admission.RequestAdmission;
import dev.rediscover.resp.ProtocolException;
import dev.rediscover.resp.RespReader;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import dev.rediscover.scripting.ScriptRunner;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import org.jspecify.annotations.NullMarked;

/// Answers clients while a script exceeds `busy-reply-threshold`. Most commands get `BUSY`.
///
/// The script's caller is still using the [TurnBuffers], so this class shares no buffer with it or
/// between clients. It evicts no key, because the script is in the middle of its writes.
///
/// Thread: engine.
@NullMarked
public final class BusyScriptHandler {
  private final ScriptRunner runner;
  private final Engine engine;
  private final Outbox outbox;
  private final RequestAdmission admission;

  public BusyScriptHandler(ScriptRunner runner, Engine engine, Outbox outbox) {
    this.runner = runner;
    this.engine = engine;
    this.outbox = outbox;
    admission = new RequestAdmission(engine.budget());
  }

  /// Whether a script has exceeded the threshold and is still running.
  public boolean isBusy() {
    return runner.isBusy();
  }

  /// Whether a client's input must wait for the end of the script: that of its caller, and that of
  /// other nodes. A blocked client is read, so that its disconnect is noticed before it pops an
  /// element that the script has pushed.
  boolean defers(Client client) {
    return isBusy()
        && (client.equals(runner.running().caller()) || client.peer() != Client.Peer.USER);
  }

  /// Whether a disconnect overtakes the client's deferred input. A replica sends only
  /// acknowledgments, and the script may be waiting for it to leave.
  boolean mayEndAtOnce(Client client) {
    return isBusy()
        && client.peer() == Client.Peer.REPLICA
        && !client.equals(runner.running().caller());
  }

  /// Answers the commands in `received`, or queues them if the client is blocked or paused.
  void read(Client client, ByteBuf received) {
    InputBuffer input = client.input();
    if (client.state().isEnding() || input.isRefused()) {
      return;
    }
    RespWriter reply = new RespWriter();
    reply.protocol(client.protocol());
    if (append(input, received)) {
      answerAll(client, reply);
      input.reader().release();
      CommandReader.closeIfTooMuchWaits(client);
    } else {
      CommandReader.refuseRequest(client, reply);
    }
    client.output().write(reply.array(), reply.size());
    outbox.flushSoon(client);
  }

  /// Returns false if there is no memory for the bytes.
  private boolean append(InputBuffer input, ByteBuf received) {
    try {
      PartialRequest partial = input.partialRequest();
      if (partial != null) {
        input.setAside(null);
        input.reader().feed(partial.array(), 0, partial.length());
        input.reader().release();
      }
      if (!admission.canAllocate(input.growthFor(received.readableBytes()))) {
        return false;
      }
      byte[] bytes = ByteBufUtil.getBytes(received);
      input.reader().feed(bytes, 0, bytes.length);
      return true;
    } catch (OutOfMemoryError full) {
      return false;
    }
  }

  private void answerAll(Client client, RespWriter reply) {
    RespReader reader = client.input().reader();
    Words words = new Words();
    try {
      while (client.state().isRunning() && reader.next(words)) {
        if (HttpRequest.isPartOfOne(words)) {
          client.closeAfterReply();
        } else {
          answer(client, words, reply);
        }
      }
    } catch (ProtocolException malformed) {
      CommandReader.closeAfter(malformed, client, reply);
    }
  }

  private void answer(Client client, Words command, RespWriter reply) {
    long start = reply.mark();
    client.replyMode().begin();
    engine.executeAside(engine.renames().fromClient(command), client, reply);
    if (!client.replyMode().isWanted()) {
      reply.rollback(start);
    }
    client.replyMode().end(client.state().isHeld());
  }
}
