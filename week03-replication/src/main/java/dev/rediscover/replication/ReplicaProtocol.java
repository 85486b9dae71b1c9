package dev.rediscover.replication;

import dev.rediscover.replication.ReplicaLink.State;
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
    throw new UnsupportedOperationException("exercise 4.8: ask for a partial or a full resync");
  }

  /// Exercise 4.8, step 1: a resync is complete, so the replica starts to follow the stream.
  /// `effects.online` tells the server, and `link.ack()` sends an ACK.
  void goOnline(boolean partial) {
    throw new UnsupportedOperationException("exercise 4.8: start to follow the stream");
  }

  /// Exercise 4.8, step 1: the primary has replied to PSYNC with this line.
  /// `link.adoptReplicationId` leads to your code from 4.7, and `link.fail` closes the link.
  void onPsyncReply(long nowMillis, String reply) {
    throw new UnsupportedOperationException(
        "exercise 4.8: handle +CONTINUE, +FULLRESYNC and any other reply");
  }

  /// Exercise 4.8, step 2: the node has discarded its dataset and tried to load the snapshot.
  /// `stream.restart` jumps to a position, and `effects.streamChanged` disconnects sub-replicas.
  void onSnapshotLoaded(long nowMillis, boolean succeeded) {
    throw new UnsupportedOperationException(
        "exercise 4.8: finish the full resync, or give up the history");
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
    throw new UnsupportedOperationException("exercise 4.9: schedule the next connection attempt");
  }

  /// Exercise 4.9, step 1: a tick while the link is DOWN. `effects.connect()` starts an attempt.
  void connectIfDue(long nowMillis) {
    throw new UnsupportedOperationException("exercise 4.9: connect if the next attempt is due");
  }

  /// Exercise 4.9, step 1: gives up on a silent primary. The given code sets `link.heardMillis`
  /// when a connection has been made, and on every read.
  void checkTimeout(long nowMillis) {
    throw new UnsupportedOperationException(
        "exercise 4.9: fail the link if the primary has been silent for too long");
  }

  /// Exercise 4.9, step 1: shows the primary that this replica is alive. It runs in every state but
  /// DOWN, and `link.ackedMillis` is for you to maintain.
  void sendHeartbeat(long nowMillis) {
    throw new UnsupportedOperationException(
        "exercise 4.9: send an ACK or a keepalive if one is due");
  }
}
