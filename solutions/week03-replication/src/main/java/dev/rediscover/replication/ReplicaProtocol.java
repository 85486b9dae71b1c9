package dev.rediscover.replication;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import dev.rediscover.replication.ReplicaLink.State;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/// A replica's decisions: what it asks for with PSYNC, what it does with the reply, and when it
/// acknowledges, gives up and reconnects. Add any private members that you like. The tests and the
/// given code read these fields of [#link]:
///
/// - `state`: what the link awaits. CONNECTING is for the connection, PSYNC for the reply, FRAME
///   for the snapshot's header, and ONLINE for the stream.
/// - `hasHistory`: whether the node's data matches the ID and offset of [#stream].
/// - `snapshotId` and `snapshotOffset`: the position that `+FULLRESYNC` announced.
/// - `reader`: the [StreamReader] for state ONLINE. It buffers an unfinished command.
@NullMarked
class ReplicaProtocol {
  final ReplicaLink link;
  final WriteStream stream;
  final LinkEffects effects;

  ReplicaProtocol(ReplicaLink link, WriteStream stream, LinkEffects effects) {
    this.link = link;
    this.stream = stream;
    this.effects = effects;
  }

  /// Exercise 4.8, step 1: the handshake is complete, so the replica asks for the stream.
  /// `link.partialResyncRequest()` returns your command from 4.3.
  void sendPsync() {
    // exercise 4.8 begin: ask for a partial or a full resync
    link.state = State.PSYNC;
    effects.send(
        link.hasHistory ? link.partialResyncRequest() : WriteStream.command("PSYNC", "?", "-1"));
    // exercise 4.8 end
  }

  /// Exercise 4.8, step 1: a resync is complete, so the replica starts to follow the stream.
  /// `effects.online` tells the server, and `link.ack()` sends an ACK.
  void goOnline(boolean partial) {
    // exercise 4.8 begin: start to follow the stream
    link.state = State.ONLINE;
    link.reader = new StreamReader();
    effects.online(partial);
    link.ack();
    // exercise 4.8 end
  }

  /// Exercise 4.8, step 1: the primary has replied to PSYNC with this line.
  /// `link.adoptReplicationId` leads to your code from 4.7, and `link.fail` closes the link.
  void onPsyncReply(long nowMillis, String reply) {
    // exercise 4.8 begin: handle +CONTINUE, +FULLRESYNC and any other reply
    String[] words = reply.split(" ", -1);
    OptionalLong offset =
        words.length == 3 ? Numbers.parseLong(Slice.of(words[2])) : OptionalLong.empty();
    if (words[0].equals("+CONTINUE")) {
      if (words.length > 1) {
        link.adoptReplicationId(words[1]);
      }
      goOnline(true);
    } else if (words[0].equals("+FULLRESYNC") && offset.isPresent()) {
      link.snapshotId = words[1];
      link.snapshotOffset = offset.getAsLong();
      link.state = State.FRAME;
    } else {
      link.fail(nowMillis, "the primary answers PSYNC with " + reply);
    }
    // exercise 4.8 end
  }

  /// Exercise 4.8, step 2: the node has discarded its dataset and tried to load the snapshot.
  /// `stream.restart` jumps to a position, and `effects.streamChanged` disconnects sub-replicas.
  void onSnapshotLoaded(long nowMillis, boolean succeeded) {
    // exercise 4.8 begin: finish the full resync, or give up the history
    link.hasHistory = succeeded;
    if (succeeded) {
      stream.restart(link.snapshotId, link.snapshotOffset);
      effects.streamChanged();
      goOnline(false);
    } else {
      link.fail(nowMillis, "the primary's snapshot could not be loaded");
    }
    // exercise 4.8 end
  }

  /// Runs several times a second.
  void tick(long nowMillis) {
    if (link.state() == State.DOWN) {
      connectIfDue(nowMillis);
      return;
    }
    checkTimeout(nowMillis);
    if (link.state() != State.DOWN) {
      sendHeartbeat(nowMillis);
    }
  }

  /// Exercise 4.9, step 1: the connection has ended or could not be made, and the link is DOWN.
  /// `link.retryAtMillis` is for you to maintain, and `link.settings` has the intervals.
  void onDisconnect(long nowMillis, boolean wasOnline) {
    // exercise 4.9 begin: schedule the next connection attempt
    link.retryAtMillis = wasOnline ? nowMillis : nowMillis + link.settings.retryMillis();
    // exercise 4.9 end
  }

  /// Exercise 4.9, step 1: a tick while the link is DOWN. `effects.connect()` starts an attempt.
  void connectIfDue(long nowMillis) {
    // exercise 4.9 begin: connect if the next attempt is due
    if (nowMillis >= link.retryAtMillis) {
      link.state = State.CONNECTING;
      link.heardMillis = nowMillis;
      effects.connect();
    }
    // exercise 4.9 end
  }

  /// Exercise 4.9, step 1: gives up on a silent primary. The given code sets `link.heardMillis`
  /// when a connection has been made, and on every read.
  void checkTimeout(long nowMillis) {
    // exercise 4.9 begin: fail the link if the primary has been silent for too long
    long silence = nowMillis - link.heardMillis;
    if (silence > link.settings.timeoutMillis() && link.state != State.LOADING) {
      // Operators search their logs for Redis' wording.
      String what =
          link.isOnline()
              ? "MASTER timeout: no data nor PING received"
              : "Timeout connecting to the MASTER";
      link.fail(nowMillis, what + ", no data for " + silence + " ms");
    }
    // exercise 4.9 end
  }

  /// Exercise 4.9, step 1: shows the primary that this replica is alive. It runs in every state but
  /// DOWN, and `link.ackedMillis` is for you to maintain.
  void sendHeartbeat(long nowMillis) {
    // exercise 4.9 begin: send an ACK or a keepalive if one is due
    if (nowMillis - link.ackedMillis >= link.settings.ackMillis()) {
      link.ackedMillis = nowMillis;
      if (link.state == State.ONLINE) {
        link.ack();
      } else if (link.state == State.SNAPSHOT || link.state == State.LOADING) {
        effects.send(Slice.of("\n"));
      }
    }
    // exercise 4.9 end
  }
}
