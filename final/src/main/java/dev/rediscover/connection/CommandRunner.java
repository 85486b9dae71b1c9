package dev.rediscover.connection;

import dev.rediscover.blocking.Waiter;
import dev.rediscover.command.Outcome;
import dev.rediscover.engine.Engine;
import dev.rediscover.engine.admission.RequestAdmission;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs one command of one client, and survives it.
///
/// Around the engine two things begin and end, in this order:
///
/// ```
///   ReplyMode.begin      CLIENT REPLY SKIP, said by the last command, is about this one
///     Outbox.begin       knows from the mode which replies are wanted; messages for this client go
///       Engine.execute   among its replies
///     Outbox.end         throws the unwanted replies away
///   ReplyMode.end        a command that has to wait is not over: what is to be skipped still is
/// ```
///
/// This is also the one place where a bug of ours is caught: it costs one error reply and a line in the
/// log, not the other clients' connections.
///
/// Thread: engine.
public final class CommandRunner {
  private static final Logger LOG = LoggerFactory.getLogger(CommandRunner.class);

  private final Engine engine;
  private final Outbox outbox;
  private final Commits commits;
  private final CallStatistics statistics;
  private final FaultLog faults;
  private final ReplyHeap replyHeap;

  public CommandRunner(
      Engine engine, Outbox outbox, Commits commits, CallStatistics statistics, FaultLog faults) {
    this.engine = engine;
    this.outbox = outbox;
    this.commits = commits;
    this.statistics = statistics;
    this.faults = faults;
    replyHeap = new ReplyHeap(engine);
  }

  /// Runs a command of a client and writes its reply, if the client wants one.
  public void execute(Words command, Client client, RespWriter reply) {
    if (HttpRequest.isPartOfOne(command)) {
      LOG.warn(
          "Closing client {}: it sent an HTTP request, a possible cross-protocol attack",
          client.address());
      client.closeAfterReply();
      return;
    }
    client.replyMode().begin();
    outbox.begin(client, reply);
    if (client.peer() == Client.Peer.REPLICA) {
      runOfReplica(command, client, reply);
    } else if (client.peer() == Client.Peer.SOURCE) {
      runOfSource(command, client, reply);
    } else {
      run(command, client, null, reply);
    }
    if (commits.areAwaited() && client.peer() != Client.Peer.REPLICA) {
      commits.ended(client);
    }
    outbox.end();
    client.replyMode().end(client.state().isHeld());
  }

  private void runOfSource(Words command, Client client, RespWriter reply) {
    engine.housekeeping().importing(true);
    try {
      run(command, client, null, reply);
    } finally {
      engine.housekeeping().importing(false);
    }
  }

  /// A replica is sent the stream of writes: a reply among those would be taken for one.
  private void runOfReplica(Words command, Client client, RespWriter reply) {
    long start = reply.mark();
    run(command, client, null, reply);
    if (reply.mark() > start) {
      LOG.warn(
          "Replica generated a reply to command '{}', disconnecting it: {}",
          command.word(0),
          client.address());
      outbox.takeBack(reply, start);
      client.state().cutOff();
    }
  }

  /// Runs the command of a client that waits again, because one of its keys is ready.
  ///
  /// @return whether it waits no longer: its reply is in `reply`
  public boolean runAgain(Waiter waiter, Client client, RespWriter reply) {
    engine.budget().endWrite();
    boolean served = run(waiter.command(), client, waiter, reply);
    if (served && commits.areAwaited()) {
      commits.ended(client);
    }
    return served;
  }

  /// Runs the command of a client again that has waited for something outside: to its end.
  public void runToEnd(Words command, Client client, RespWriter reply) {
    long start = reply.mark();
    long offset = commits.writeMark();
    long changes = engine.changes();
    client.runningReply().begin(start, replyHeap);
    try {
      engine.runAgain(command, client, reply, statistics::ranAgain);
    } catch (RuntimeException | OutOfMemoryError | StackOverflowError | AssertionError bug) {
      answerBug(bug, engine.changes() != changes, client, reply, start);
    }
    endReply(engine.changes() != changes, client, reply, start);
    commits.noteWrites(client, offset);
    if (commits.areAwaited() && !client.state().isGone()) {
      commits.ended(client);
    }
  }

  /// @param waiter null if the command runs for the first time
  /// @return whether the command is over; one that runs for the first time may have begun to wait
  private boolean run(Words command, Client client, Waiter waiter, RespWriter reply) {
    long start = reply.mark();
    long offset = commits.writeMark();
    long changes = engine.changes();
    engine.housekeeping().hideAccesses(client.isNoTouch());
    client.runningReply().begin(start, replyHeap);
    try {
      if (waiter != null) {
        return engine.serve(waiter, reply, statistics::ranAgain);
      }
      Outcome outcome = engine.execute(command, client, reply);
      if (outcome == Outcome.FAILED || outcome == Outcome.REJECTED) {
        outbox.failed();
      }
    } catch (RuntimeException | OutOfMemoryError | StackOverflowError | AssertionError bug) {
      answerBug(bug, engine.changes() != changes, client, reply, start);
    } finally {
      endReply(engine.changes() != changes, client, reply, start);
      engine.housekeeping().hideAccesses(false);
      commits.noteWrites(client, offset);
    }
    return true;
  }

  /// One command of one client must not take the others down.
  ///
  /// @param hasWritten whether the failure came after a complete write, as in its notifications
  private void answerBug(
      Throwable bug, boolean hasWritten, Client client, RespWriter reply, long start) {
    releaseMemoryAfter(bug);
    String noted = faults.note("a command of client " + client.address() + " failed", bug);
    if (!(bug instanceof OutOfMemoryError)) {
      replaceReply(noted, reply, start);
    } else if (hasWritten) {
      closeWithoutReply(client, reply, start);
    } else {
      replaceReply(RequestAdmission.NO_MEMORY, reply, start);
    }
  }

  private void endReply(boolean hasWritten, Client client, RespWriter reply, long start) {
    if (!client.runningReply().end()) {
      return;
    }
    if (hasWritten) {
      closeWithoutReply(client, reply, start);
    } else {
      replaceReply(RequestAdmission.REPLY_LOST, reply, start);
    }
  }

  /// The last resort for a write. A client takes an error for a refusal, but it knows that the
  /// outcome is unknown if the connection ends. It still gets the earlier replies.
  private void closeWithoutReply(Client client, RespWriter reply, long start) {
    outbox.takeBack(reply, start);
    if (client.replyMode().isWanted()) {
      client.closeAfterReply();
      outbox.flushSoon(client);
      LOG.warn(
          "Closing client {}: its write has taken effect, but there is not enough memory for the"
              + " reply. Ask for less data at a time, or restart with a larger -Xmx",
          client.address());
    }
  }

  private void replaceReply(String error, RespWriter reply, long start) {
    statistics.failedByBug(error);
    outbox.takeBack(reply, start);
    reply.error(error);
    outbox.failed();
  }

  /// Arrays that wait to be used again are memory that the next command can have.
  private void releaseMemoryAfter(Throwable bug) {
    if (bug instanceof OutOfMemoryError) {
      engine.memory().releaseSpare();
    }
  }
}
