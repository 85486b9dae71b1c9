package dev.rediscover.connection.blocked;

import dev.rediscover.blocking.Waiter;
import dev.rediscover.blocking.Waiters;
import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Command;
import dev.rediscover.connection.CallStatistics;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.CommandRunner;
import dev.rediscover.connection.OutputGuard;
import dev.rediscover.connection.ReplyBuffer;
import dev.rediscover.connection.gate.KeyLockGate;
import dev.rediscover.engine.Engine;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import dev.rediscover.sharding.Slots;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Gives clients that wait for keys their replies: when a key is ready, when their time has run out,
/// when somebody says so.
///
/// Thread: engine.
public final class BlockedClients {
  /// Returns the error for a client that can no longer wait for a key here, or null if it can.
  public interface Redirect {
    String refusalToWait(Command command, Slice key, Client client);
  }

  private static final String UNBLOCKED = "UNBLOCKED client unblocked via CLIENT UNBLOCK";

  private static final String ROLE_CHANGED =
      "UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)";

  private final Engine engine;
  private final Waiters waiters;
  private final CommandRunner runner;
  private final CallStatistics statistics;
  private final LongSupplier clock;
  private final KeyLockGate locks;

  /// Not the one that commands write to: there may be another client's replies in that.
  private final ReplyBuffer replies;

  private BiPredicate<Client, String> otherWaits = (_, _) -> false;
  private ScheduledFuture<?> timer;
  private long timerMillis = Long.MAX_VALUE;

  /// @param clock the time in milliseconds since 1970
  public BlockedClients(
      Engine engine,
      CommandRunner runner,
      CallStatistics statistics,
      OutputGuard guard,
      LongSupplier clock,
      KeyLockGate locks) {
    this.engine = engine;
    this.replies = new ReplyBuffer(guard);
    this.waiters = engine.waiters();
    this.runner = runner;
    this.statistics = statistics;
    this.clock = clock;
    this.locks = locks;
  }

  /// Sets what unblocks a client that waits for something other than keys. It receives the error to
  /// reply with, or null for a timeout, and returns whether the client was waiting.
  public void setOtherWaits(BiPredicate<Client, String> unblock) {
    otherWaits = unblock;
  }

  /// Serves whoever can be served after a command, and sets the timer for whoever began to wait.
  ///
  /// @param last whose command has just ended
  public void serveReady(Client last) {
    if (!waiters.haveWork()) {
      return;
    }
    if (last.state().isWaiting()) {
      setTimer(last.channel().eventLoop());
    }
    serveReady();
  }

  /// Serves whoever waits for a key that no command of a client has changed: it died, or another node has sent what
  /// has changed.
  public void serveReady() {
    if (!waiters.haveWork()) {
      return;
    }
    boolean clockRead = false;
    for (Waiter waiter = waiters.nextReady(); waiter != null; waiter = waiters.nextReady()) {
      if (!clockRead) {
        // A slow transaction may have taken longer than what it wrote is to live.
        engine.readClock();
        clockRead = true;
      }
      serve(waiter);
    }
    waiters.workDone();
  }

  private void serve(Waiter waiter) {
    Client client = Client.of(waiter.client());
    if (locks.concern(commandOf(waiter), waiter.command())) {
      // Its target may be locked, though the key that it waits for is not.
      waiters.remove(waiter);
      locks.holdAgain(client, waiter.command());
      return;
    }
    if (runner.runAgain(waiter, client, replies.writerFor(client))) {
      statistics.unblocked(client, waiter.command());
      client.answer(replies);
    }
  }

  /// Answers those whose time has run out.
  public void answerLate() {
    long nowMillis = engine.timeoutMillis();
    for (Waiter late = waiters.nextLate(nowMillis);
        late != null;
        late = waiters.nextLate(nowMillis)) {
      answerNothing(late);
    }
  }

  /// CLIENT UNBLOCK.
  ///
  /// @param withError whether its command ends with an error, not as if its time had run out
  /// @return whether the client was waiting
  public boolean unblock(Client client, boolean withError) {
    if (!client.state().isWaiting()) {
      return false;
    }
    Waiter waiter = waiters.of(client);
    if (waiter == null) {
      return otherWaits.test(client, withError ? UNBLOCKED : null);
    }
    if (withError) {
      refuse(waiter, UNBLOCKED);
    } else {
      waiters.remove(waiter);
      answerNothing(waiter);
    }
    return true;
  }

  private void refuse(Waiter waiter, String error) {
    waiters.remove(waiter);
    fail(Client.of(waiter.client()), waiter.command(), error);
  }

  /// Ends a blocked command with an error.
  public void fail(Client client, Words command, String error) {
    statistics.failedWaiting(client, command, error);
    replies.writerFor(client).error(error);
    client.answer(replies);
  }

  /// The node is another's replica from now on: nobody can wait for what its clients do. Those who wait get
  /// an error, and their connections end.
  public void unblockAll(Iterable<Client> clients) {
    for (Client client : clients) {
      Waiter waiter = waiters.of(client);
      if (waiter != null) {
        refuse(waiter, ROLE_CHANGED);
        client.closeAfterReply();
      } else if (otherWaits.test(client, ROLE_CHANGED)) {
        client.closeAfterReply();
      }
    }
  }

  /// Tells those where to go who wait in vain, because this node of a cluster has the slot of their keys no
  /// longer, or serves nobody.
  public void redirect(Redirect gate, Iterable<Client> clients) {
    for (Client client : clients) {
      Waiter waiter = client.state().isWaiting() ? waiters.of(client) : null;
      if (waiter != null) {
        String refusal = gate.refusalToWait(commandOf(waiter), waiter.firstKey(), client);
        if (refusal != null) {
          refuse(waiter, refusal);
        }
      }
    }
  }

  /// Redirects every client that is blocked on a key to another node.
  ///
  /// @param address that node's `host:port`
  public void redirectAll(String address, Iterable<Client> clients) {
    for (Client client : clients) {
      Waiter waiter = waiters.of(client);
      if (waiter != null) {
        refuse(waiter, "MOVED " + Slots.of(waiter.firstKey()) + " " + address);
      }
    }
  }

  private Command commandOf(Waiter waiter) {
    return engine.table().resolve(waiter.command()).command();
  }

  private void answerNothing(Waiter waiter) {
    answer(Client.of(waiter.client()), waiter.command(), writer -> writer.nilArray());
  }

  /// Ends a blocked command with a reply.
  public void answer(Client client, Words command, Consumer<RespWriter> reply) {
    statistics.unblocked(client, command);
    reply.accept(replies.writerFor(client));
    client.answer(replies);
  }

  /// A client is gone.
  public void forget(Client client) {
    Waiter waiter = waiters.of(client);
    if (waiter != null) {
      waiters.remove(waiter);
    }
  }

  private void setTimer(EventLoop loop) {
    long deadline = waiters.nextDeadlineMillis();
    if (deadline >= timerMillis) {
      return;
    }
    if (timer != null) {
      timer.cancel(false);
    }
    timerMillis = deadline;
    // A deadline is past once the clock has gone beyond it.
    long millis = Math.max(0, deadline - clock.getAsLong()) + 1;
    timer = loop.schedule(() -> timeIsUp(loop), millis, TimeUnit.MILLISECONDS);
  }

  private void timeIsUp(EventLoop loop) {
    timer = null;
    timerMillis = Long.MAX_VALUE;
    engine.beginBatch();
    answerLate();
    setTimer(loop);
  }
}
