package dev.rediscover.connection.handler;

import dev.rediscover.connection.Client;
import dev.rediscover.connection.ClientMemory;
import dev.rediscover.connection.CommandRunner;
import dev.rediscover.connection.Commits;
import dev.rediscover.connection.ExceededLimit;
import dev.rediscover.connection.HeldCommands;
import dev.rediscover.connection.PartialRequest;
import dev.rediscover.connection.ReplyBuffer;
import dev.rediscover.connection.blocked.BlockedClients;
import dev.rediscover.engine.Engine;
import dev.rediscover.engine.admission.RequestAdmission;
import dev.rediscover.resp.ProtocolException;
import dev.rediscover.resp.RespReader;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import io.netty.buffer.ByteBuf;

/// Reads commands out of the bytes that a client has sent, and runs them.
///
/// All commands of one read are run before anything is sent, and their replies leave in one write, when
/// all connections have been read that had something: see `Outbox`.
///
/// While a client is held (see `ClientState`), its commands are kept: those that were parsed already in
/// its [HeldCommands], the rest unparsed in its reader, up to a limit.
///
/// Thread: engine.
public final class CommandReader {
  /// Replies above this are handed to the socket in the middle of a batch.
  private static final int BATCH_BYTES_MAX = 1 << 20;

  /// The same for strangers.
  private static final int STRANGER_BATCH_BYTES_MAX = 1 << 14;

  /// More of an unfinished command than this is not copied again with each read.
  private static final int REST_BYTES_MAX = LargeRequests.BYTES_MIN;

  /// A single command with more words may name enough keys or elements to gain from prefetching.
  private static final int FEW_WORDS = 8;

  private final Engine engine;
  private final CommandRunner runner;
  private final BlockedClients blockedClients;
  private final ClientMemory clientMemory;
  private final TurnBuffers buffers;
  private final Commits commits;
  private final LargeRequests largeRequests;

  public CommandReader(
      Engine engine,
      CommandRunner runner,
      BlockedClients blockedClients,
      ClientMemory clientMemory,
      TurnBuffers buffers,
      Commits commits) {
    this.engine = engine;
    this.runner = runner;
    this.blockedClients = blockedClients;
    this.clientMemory = clientMemory;
    this.buffers = buffers;
    this.commits = commits;
    largeRequests = new LargeRequests(clientMemory);
  }

  /// Consumes the bytes of one read.
  void read(Client client, ByteBuf bytes) {
    try {
      consume(client, bytes);
    } catch (OutOfMemoryError full) {
      refuseRequest(client);
    }
  }

  private void consume(Client client, ByteBuf received) {
    if (client.peer() == Client.Peer.USER && client.output().lacksMemoryFor(0)) {
      refuseRequest(client);
    }
    if (received instanceof ParsedInput parsed
        && client.state().isRunning()
        && client.input().partialRequest() == null
        && parsed.continues(client.input().reader())) {
      runParsed(client, parsed);
    }
    while (received.isReadable() && !client.state().isEnding() && !client.input().isRefused()) {
      if (client.input().partialRequest() == null) {
        int length = received.readableBytes();
        int from = roomForRest(client);
        if (from == 0 && received instanceof HeapInput && received.readerIndex() == 0) {
          read(client, received.skipBytes(length).array(), 0, length);
          return;
        }
        byte[] lent = buffers.received(from + length);
        received.readBytes(lent, from, length);
        read(client, lent, from, from + length);
      } else {
        continueRequest(client, received);
      }
    }
  }

  /// Runs and consumes the commands that an I/O thread has parsed, for as long as they are valid.
  private void runParsed(Client client, ParsedInput input) {
    if (client.input().reader().pendingBytes() > 0) {
      client.input().setAside(null);
    }
    engine.beginBatch();
    client.activity().received(engine.systemMillis(), input.capacity());
    RespWriter reply = buffers.replies().writerFor(client);
    for (ParsedInput.Batch batch : input.batches()) {
      if (!client.state().isRunning() || !input.isWithin(client.input().reader().limits())) {
        break;
      }
      int count = batch.commands().size();
      runBatch(client, batch.commands().toArray(new Words[count]), count, reply);
      input.readerIndex(batch.end());
    }
    client.activity().done(0);
  }

  private void continueRequest(Client client, ByteBuf received) {
    PartialRequest request = client.input().partialRequest();
    int before = request.length();
    boolean isComplete = request.fill(received);
    clientMemory.countIfLimited(client);
    if (!isComplete || client.state().isEnding()) {
      engine.beginBatch();
      int uncut = client.activity().queryBytes() + request.length() - before;
      client.activity().received(engine.systemMillis(), uncut);
      return;
    }
    client.input().setAside(null);
    read(client, request.array(), 0, request.length());
    request.recycle();
  }

  /// How many bytes are to be left free before those that come from a client: an unfinished command that
  /// is short is copied there. A long one grows in memory of its own.
  private int roomForRest(Client client) {
    int rest = client.input().reader().pendingBytes();
    return rest <= REST_BYTES_MAX && !client.state().isHeld() ? rest : 0;
  }

  /// Takes what has come from a client, and runs it unless commands of this client wait.
  ///
  /// @param lent is read during this call only: the bytes from `from` to `to`, behind
  ///     [#roomForRest(Client)]
  private void read(Client client, byte[] lent, int from, int to) {
    RespReader reader = client.input().reader();
    engine.beginBatch();
    client.activity().received(engine.systemMillis(), reader.pendingBytes() + to - from);
    if (from == 0 && !hasMemoryFor(client, to)) {
      refuseRequest(client);
      return;
    }
    boolean isLent = from > 0 || reader.pendingBytes() == 0;
    if (from > 0) {
      reader.feedBehindRest(lent, from, to);
    } else {
      reader.feed(lent, from, to);
    }
    clientMemory.countIfLimited(client);
    if (client.state().isEnding()) {
      reader.release();
      return;
    }
    if (client.state().isHeld()) {
      reader.release();
      closeIfTooMuchWaits(client);
    } else {
      runAll(client, new HeldCommands());
      if (isLent) {
        largeRequests.setAside(client, lent, to);
        keepRest(client);
      } else {
        client.input().reader().release();
      }
    }
    client.activity().done(reader.uncutBytes());
  }

  /// Copies the unfinished request out of the lent bytes, if there is memory for it.
  private void keepRest(Client client) {
    RespReader reader = client.input().reader();
    if (reader.pendingBytes() <= RequestAdmission.UNCHECKED_BYTES
        || clientMemory.makeRoomForRequest(reader.pendingBytes() + 2 * reader.heldBytes())) {
      reader.release();
    } else {
      refuseRequest(client);
    }
  }

  private boolean hasMemoryFor(Client client, int more) {
    long growth = client.input().growthFor(more);
    return growth == 0 || clientMemory.makeRoomForRequest(growth);
  }

  private void refuseRequest(Client client) {
    buffers.forgetCommands();
    refuseRequest(client, buffers.replies().writerFor(client));
  }

  /// The rest of the request cannot be skipped, so the connection closes. A held client first gets
  /// the replies to the commands that it has waiting.
  static void refuseRequest(Client client, RespWriter reply) {
    client.input().refuse();
    client.input().setAside(null);
    if (client.state().isRunning()) {
      reply.error("OOM not enough memory to receive the request");
      client.closeAfterReply();
    }
  }

  /// A blocked client is read up to `client-query-buffer-limit`, as in Redis. Its FIN queues behind
  /// its input, so with reading paused it would pop an element after it has disconnected.
  static void closeIfTooMuchWaits(Client client) {
    RespReader reader = client.input().reader();
    if (reader.pendingBytes() > reader.limits().queryBufferMaxBytes()) {
      client.usage().setExceeded(ExceededLimit.QUERY_BUFFER);
      client.close();
    }
  }

  /// Runs what a client had to hold, and what it has sent since.
  void resume(Client client) {
    engine.beginBatch();
    client.activity().resumes(engine.systemMillis());
    try {
      runAll(client, client.state().release());
      client.input().reader().release();
    } catch (OutOfMemoryError full) {
      client.input().refuse();
    }
    if (client.input().isRefused()) {
      refuseRequest(client);
    }
    if (!client.state().isHeld() && client.channel().isActive()) {
      client.channel().config().setAutoRead(true);
    }
  }

  /// Runs commands that had to wait, then those that the reader has. The caller releases the reader.
  private void runAll(Client client, HeldCommands waited) {
    RespWriter reply = buffers.replies().writerFor(client);
    int pending = client.input().reader().pendingBytes();
    try {
      for (Words words = waited.next(); words != null; words = waited.next()) {
        if (client.state().isRunning()) {
          execute(client, words, reply);
        } else if (client.state().isHeld()) {
          client.state().held().add(words);
        }
      }
      boolean more = true;
      while (more && client.state().isRunning()) {
        more = runSome(client, reply);
      }
    } catch (ProtocolException malformed) {
      if (client.state().isHeld()) {
        client.state().held().endsWith(malformed);
        return;
      }
      closeAfter(malformed, client, reply);
    } finally {
      if (pending - client.input().reader().pendingBytes() > LargeRequests.BYTES_MAX) {
        buffers.forgetCommands();
      }
    }
  }

  static void closeAfter(ProtocolException malformed, Client client, RespWriter reply) {
    if (malformed.isSilent()) {
      client.usage().setExceeded(ExceededLimit.QUERY_BUFFER);
    } else {
      reply.error(malformed);
    }
    client.closeAfterReply();
  }

  /// Reads some commands ahead, then runs them.
  ///
  /// A stranger's are run one by one: after AUTH the next may be larger.
  ///
  /// @return whether there may be more
  private boolean runSome(Client client, RespWriter reply) {
    RespReader reader = client.input().reader();
    Words[] batch = buffers.commands();
    int most = client.isAuthenticated() ? batch.length : 1;
    int count = 0;
    ProtocolException malformed = null;
    try {
      while (count < most && reader.next(batch[count])) {
        count++;
      }
    } catch (ProtocolException behindWhole) {
      malformed = behindWhole;
    }
    if (count == batch.length) {
      SharedReadBuffer.setWide(client.channel(), false);
    }
    runBatch(client, batch, count, reply);
    if (malformed != null && !client.state().isEnding()) {
      throw malformed;
    }
    return count == most;
  }

  /// Runs parsed commands, and keeps those that come after one that holds the client.
  private void runBatch(Client client, Words[] batch, int count, RespWriter reply) {
    if (count > 1 || count == 1 && batch[0].count() > FEW_WORDS) {
      engine.touchAhead(batch, count, client);
    }
    int i = 0;
    while (i < count && client.state().isRunning()) {
      execute(client, originalName(client, batch[i++]), reply);
    }
    while (i < count && client.state().isHeld()) {
      client.state().held().add(originalName(client, batch[i++]));
    }
  }

  /// Applies `rename-command` to a command that has just been parsed.
  private Words originalName(Client client, Words command) {
    return client.peer() == Client.Peer.SOURCE
        ? engine.renames().fromMigration(command)
        : engine.renames().fromClient(command);
  }

  private void execute(Client client, Words command, RespWriter reply) {
    runner.execute(command, client, reply);
    blockedClients.serveReady(client);
    ReplyBuffer replies = buffers.replies();
    long unsent = replies.size();
    if (commits.areSlow()) {
      // One by one: what comes before a change need not wait for the disk.
      client.send(replies);
      unsent = client.unreadBytes();
    } else if (replies.areTooMany()) {
      client.send(replies);
      return;
    }
    if (unsent > batchMax(client)) {
      // Who does not read is cut here, and does not get to make more replies.
      client.send(replies);
      client.flush();
      if (client.state().isRunning() && client.output().lacksMemoryFor(0)) {
        refuseRequest(client);
      }
    }
  }

  private static int batchMax(Client client) {
    return client.isAuthenticated() ? BATCH_BYTES_MAX : STRANGER_BATCH_BYTES_MAX;
  }
}
