package dev.rediscover.replication;

import dev.rediscover.bytes.Slice;
import dev.rediscover.replication.Replica.State;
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
    // exercise 4.8 begin: start a partial or a full resync
    stream.on(true);
    if (stream.history().canContinue(id, firstByte - 1, stream.backlog())) {
      primary.acceptPartialResync(nowMillis, replica, firstByte);
      replica.ackedMillis = nowMillis;
    } else {
      replica.state = State.WAITS;
      replica.waitsSinceMillis = nowMillis;
      primary.startSnapshotIfDue(nowMillis);
    }
    primary.pinBacklog();
    // exercise 4.8 end
  }

  /// Exercise 4.9, step 2: a tick while this node has replicas.
  void sendHeartbeats(long nowMillis) {
    // exercise 4.9 begin: send a PING and the keepalives if they are due
    if (nowMillis - primary.pingedMillis >= primary.settings.pingMillis()) {
      primary.pingedMillis = nowMillis;
      stream.ping();
      for (Replica replica : primary.replicas()) {
        if (replica.state == State.WAITS) {
          effects.send(replica.number(), Slice.of("\n"));
        }
      }
    }
    // exercise 4.9 end
  }

  /// Exercise 4.9, step 2: bytes of any kind came from a replica at this time.
  void onKeepalive(long receivedMillis, Replica replica) {
    // exercise 4.9 begin: restart the timeout of a replica that is loading
    if (replica.state == State.LOADS) {
      replica.ackedMillis = Math.max(replica.ackedMillis, receivedMillis);
    }
    // exercise 4.9 end
  }

  /// Exercise 4.9, step 2: runs for each replica in every tick.
  void checkReplica(long nowMillis, Replica replica) {
    // exercise 4.9 begin: disconnect a replica that has timed out or lags too far
    boolean expectsAcks =
        !replica.isSilent && (replica.state == State.LOADS || replica.state == State.ONLINE);
    long unsent = stream.offset() - replica.sent;
    long limit = primary.settings.unsentBytesMax();
    if (expectsAcks && replica.lagMillis(nowMillis) > primary.settings.timeoutMillis()) {
      primary.drop(replica, "timed out after " + replica.lagMillis(nowMillis) + " ms");
    } else if (replica.reads()
        && limit > 0
        && unsent > Math.max(limit, stream.backlog().capacity())) {
      primary.drop(replica, unsent + " bytes exceed the output buffer limit");
    }
    // exercise 4.9 end
  }
}
