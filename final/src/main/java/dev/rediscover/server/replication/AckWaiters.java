package dev.rediscover.server.replication;

import dev.rediscover.connection.Client;
import dev.rediscover.connection.blocked.BlockedClients;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongToIntFunction;
import java.util.function.ObjIntConsumer;

/// Clients that wait until replicas or disks have their writes: WAIT and WAITAOF.
///
/// Thread: engine.
public final class AckWaiters {
  private LongToIntFunction acknowledged = offset -> 0;
  private final BlockedClients blocked;
  private List<Waiting> all = new ArrayList<>();

  /// What a client waits for.
  public interface Condition {
    boolean isMet();

    /// Replies with the current state, whether the condition is met or the wait has timed out.
    void writeReply(RespWriter reply);
  }

  private record Waiting(Client client, Words command, Condition condition) {}

  AckWaiters(BlockedClients blocked) {
    this.blocked = blocked;
    blocked.setOtherWaits(this::unblock);
  }

  /// Plugs in who knows how many replicas have the stream up to an offset.
  public void plugIn(LongToIntFunction counter) {
    acknowledged = counter;
  }

  /// Lets a client wait.
  ///
  /// @param command what it waits with
  /// @param replicas how many it wants to have the stream up to the offset
  /// @return answers it in any case: its time is up
  public Runnable await(Client client, Words command, int replicas, long offset) {
    return await(client, command, replicas, offset, (writer, number) -> writer.integer(number));
  }

  /// As [#await(Client, Words, int, long)], with another format for the number of replicas.
  public Runnable await(
      Client client, Words command, int replicas, long offset, ObjIntConsumer<RespWriter> format) {
    Condition enoughReplicas =
        new Condition() {
          @Override
          public boolean isMet() {
            return acknowledged.applyAsInt(offset) >= replicas;
          }

          @Override
          public void writeReply(RespWriter reply) {
            format.accept(reply, acknowledged.applyAsInt(offset));
          }
        };
    return await(client, command, enoughReplicas);
  }

  /// Blocks a client until [#acked()] finds the condition met.
  ///
  /// @return ends the wait on a timeout
  public Runnable await(Client client, Words command, Condition condition) {
    Waiting waiting = new Waiting(client, command.copy(), condition);
    all.add(waiting);
    client.waitsWith(waiting.command);
    return () -> timeIsUp(waiting);
  }

  private void timeIsUp(Waiting waiting) {
    // Not equals: the client may wait for the same once more.
    if (find(waiting.client) == waiting) {
      unblock(waiting.client, null);
    }
  }

  /// A replica has acknowledged something: answers those who have waited for that.
  public void acked() {
    if (all.isEmpty()) {
      return;
    }
    List<Waiting> before = all;
    all = new ArrayList<>();
    for (Waiting waiting : before) {
      if (waiting.condition.isMet()) {
        answer(waiting);
      } else {
        all.add(waiting);
      }
    }
  }

  private void answer(Waiting waiting) {
    waiting.client.waitsWith(null);
    blocked.answer(waiting.client, waiting.command, waiting.condition::writeReply);
  }

  /// Answers a client before its time: CLIENT UNBLOCK.
  ///
  /// @param error what it is answered, or null: as if its time were up
  /// @return whether it waited here
  public boolean unblock(Client client, String error) {
    Waiting waiting = find(client);
    if (waiting == null) {
      return false;
    }
    all.remove(waiting);
    if (error == null) {
      answer(waiting);
    } else {
      client.waitsWith(null);
      blocked.fail(client, waiting.command, error);
    }
    return true;
  }

  public boolean isWaiting(Client client) {
    return find(client) != null;
  }

  private Waiting find(Client client) {
    for (Waiting waiting : all) {
      if (waiting.client == client) {
        return waiting;
      }
    }
    return null;
  }

  /// A client is gone.
  public void forget(Client client) {
    all.removeIf(waiting -> waiting.client == client);
  }
}
