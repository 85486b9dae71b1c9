package dev.rediscover.replication;

import org.jspecify.annotations.NullMarked;

/// A primary's decisions: how it answers PSYNC, when it sends heartbeats, and which replicas it
/// disconnects. The replicas and their state are in [#primary].
///
/// Exercises 4.8 and 4.9. Add any private methods that you like.
///
/// Thread: engine.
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

  /// Exercise 4.8, step 3: a replica has sent `PSYNC id firstByte`.
  void onPsync(long nowMillis, Replica replica, String id, long firstByte) {
    throw new UnsupportedOperationException("exercise 4.8: start a partial or a full resync");
  }

  /// Exercise 4.9, step 2: a tick while this node has replicas.
  void sendHeartbeats(long nowMillis) {
    throw new UnsupportedOperationException(
        "exercise 4.9: send a PING and the keepalives if they are due");
  }

  /// Exercise 4.9, step 2: bytes of any kind came from a replica at this time.
  void onKeepalive(long receivedMillis, Replica replica) {
    throw new UnsupportedOperationException(
        "exercise 4.9: restart the timeout of a replica that is loading");
  }

  /// Exercise 4.9, step 2: runs for each replica in every tick.
  void checkReplica(long nowMillis, Replica replica) {
    throw new UnsupportedOperationException(
        "exercise 4.9: disconnect a replica that has timed out or lags too far");
  }
}
