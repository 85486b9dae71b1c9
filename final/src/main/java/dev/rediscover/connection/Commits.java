package dev.rediscover.connection;

import dev.rediscover.persistence.CommitQueue;
import dev.rediscover.storage.Durability;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Holds replies until the log has their changes: until the fsync with `appendfsync always`, and
/// until the write with the other policies.
///
/// ```
///   one read of a client     GET a    SET b    GET c    │ turn ends   fsync    │ disk has it
///   its replies              at once  ├──────── wait ───┼──────────────────────┼─▶ sent
///   another client's GET     at once                    │                      │
/// ```
///
/// The engine goes on meanwhile. One fsync serves all who wrote in a turn, and all who write while it is
/// under way are served by the next. Messages of a turn, too, wait for what the turn has changed. Who only
/// reads does not wait, and so may see what is not safe yet.
///
/// Thread: engine.
public final class Commits {
  private final CommitQueue<Client> waiting = new CommitQueue<>();
  private final List<Client> begun = new ArrayList<>();

  private Durability log;

  /// What had been appended when the last command ended.
  private long appended;

  private LongSupplier replicationOffset = () -> 0;

  private Runnable beforeGivingUp = () -> {};
  private boolean isTurnOpen;
  private String observer;

  public Commits(Durability log) {
    this.log = log;
  }

  /// Says what it waits for instead.
  public void waitFor(Durability other) {
    log = other;
  }

  /// Sends the replies to connections of this name at once. They must access no data.
  ///
  /// @param name null for none
  public void exempt(String name) {
    observer = name;
  }

  /// Sets the source of the replication stream's offset.
  public void setReplicationOffset(LongSupplier offset) {
    replicationOffset = offset;
  }

  /// A number that changes with every write to the replication stream or the log.
  long writeMark() {
    return replicationOffset.getAsLong() + log.appended();
  }

  /// Remembers for WAIT and WAITAOF where a client's command has ended, if it wrote.
  ///
  /// @param before the [#writeMark()] before the command
  void noteWrites(Client client, long before) {
    if (writeMark() != before) {
      client.activity().setWriteOffsets(replicationOffset.getAsLong(), log.appended());
    }
  }

  /// Whether anybody has to wait.
  public boolean areAwaited() {
    return log.isAwaited();
  }

  /// Whether the wait is so long that the replies before a write should not share it.
  public boolean areSlow() {
    return log.isAwaited() && !log.isBrief();
  }

  /// A command of a client has ended. If it has changed something, its replies wait, and all behind them.
  void ended(Client client) {
    if (log.coversReads() ? !client.name().equals(observer) : log.appended() != appended) {
      appended = log.appended();
      await(client);
    }
  }

  /// A client is sent after a key that has left. It may write there at once, so the deletion here must be safe
  /// first: else the old value would come back with a restart, and take the place of what was written.
  public void sendAfter(Client client) {
    if (areAwaited()) {
      await(client);
    }
  }

  /// What is written to this client from here on waits for all that changes in this turn.
  void await(Client client) {
    if (client.output().waitForDisk()) {
      begun.add(client);
    }
  }

  /// Whether somebody waits since this turn.
  public boolean areBegun() {
    return !begun.isEmpty();
  }

  /// Sets what writes the messages that are still being gathered for this turn, so that
  /// [#giveUp()] discards them too.
  public void beforeGivingUp(Runnable writeMessages) {
    beforeGivingUp = writeMessages;
  }

  /// Runs a flush in the middle of a turn, as a long script does. The Raft log numbers a turn's
  /// changes only at its end, so the output that waits for them must stay out of this flush.
  public void flushWithinTurn(Runnable flush) {
    if (log.appended() == appended) {
      // The script has logged nothing, and earlier writers must be able to send SCRIPT KILL.
      log.flush();
    }
    isTurnOpen = log.coversReads();
    try {
      flush.run();
    } finally {
      isTurnOpen = false;
    }
  }

  /// Nobody knows whether what clients wait for is safe, or ever will be: their connections end, as if the node had died.
  public void giveUp() {
    beforeGivingUp.run();
    begun.forEach(Client::close);
    begun.clear();
    waiting.release(Long.MAX_VALUE, Client::close);
  }

  /// The turn is over.
  ///
  /// @param released hears of each client that need not wait any longer for something
  void endTurn(Consumer<Client> released) {
    if (!isTurnOpen) {
      for (Client client : begun) {
        client.output().endTurn();
        waiting.add(log.appended(), client);
      }
      begun.clear();
    }
    if (waiting.size() > 0) {
      waiting.release(
          log.acknowledged(),
          client -> {
            client.output().release();
            released.accept(client);
          });
    }
  }
}
