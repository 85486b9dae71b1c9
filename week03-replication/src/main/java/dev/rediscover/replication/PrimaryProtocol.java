package dev.rediscover.replication;

import org.jspecify.annotations.NullMarked;

/// A primary's decisions: how it answers PSYNC, when it sends heartbeats, and which replicas it
/// disconnects. Add any private members that you like. The tests read these fields of a replica:
///
/// - `state`: WAITS for a snapshot to start, then SNAPSHOT, LOADS and ONLINE.
/// - `waitsSinceMillis`: when it entered WAITS. The snapshot delay counts from here.
/// - `ackedMillis`: its last sign of life. Its timeout counts from here.
/// - `sent` and `acked`: the offsets up to which it was sent the stream, and has applied it.
@NullMarked
class PrimaryProtocol {
  final Primary primary;
  final WriteStream stream;
  final PrimaryEffects effects;

  PrimaryProtocol(Primary primary, WriteStream stream, PrimaryEffects effects) {
    this.primary = primary;
    this.stream = stream;
    this.effects = effects;
  }

  /// Exercise 4.8, step 3: a replica has sent `PSYNC id firstByte`. `primary.tryPartialResync` runs
  /// your `goesOn` from 4.3, `primary.startSnapshotIfDue` your code from 4.2, and
  /// `primary.pinBacklog` makes the backlog keep what the replicas have yet to be sent.
  void onPsync(long nowMillis, Replica replica, String id, long firstByte) {
    throw new UnsupportedOperationException("exercise 4.8: start a partial or a full resync");
  }

  /// Exercise 4.9, step 2: a tick while this node has replicas. `stream.ping()` appends a PING,
  /// `primary.pingedMillis` is for you to maintain, and `primary.settings` has the intervals.
  void sendHeartbeats(long nowMillis) {
    throw new UnsupportedOperationException(
        "exercise 4.9: send a PING and the keepalives if they are due");
  }

  /// Exercise 4.9, step 2: a replica's connection was last active at this time, which may be old.
  void onKeepalive(long receivedMillis, Replica replica) {
    throw new UnsupportedOperationException(
        "exercise 4.9: restart the timeout of a replica that is loading");
  }

  /// Exercise 4.9, step 2: runs for each replica in every tick. `primary.drop` disconnects it.
  void checkReplica(long nowMillis, Replica replica) {
    throw new UnsupportedOperationException(
        "exercise 4.9: disconnect a replica that has timed out or lags too far");
  }
}
