package dev.rediscover.replication;

import dev.rediscover.bytes.Slice;
import java.util.function.Supplier;

/// The primary's side of replication. The fields that the constructor assigns are inherited, and so
/// are `snapshotRuns`, `mark`, the map `replicas`, `replicasIn(state)`, `sendLine(number, line)`
/// and `pinBacklog()`.
public final class Primary extends PrimaryBase {
  /// @param marks makes a random text of 40 characters, never the same
  public Primary(
      WriteStream stream,
      PrimarySettings settings,
      PrimaryEffects effects,
      Supplier<String> marks) {
    this.stream = stream;
    this.settings = settings;
    this.effects = effects;
    this.marks = marks;
    this.protocol = new PrimaryProtocol(this, stream, effects);
  }

  /// Exercise 4.2: starts a full resync if no snapshot is running and some replica has been in
  /// state WAITS for the snapshot delay. Every waiting replica enters SNAPSHOT at the current
  /// offset and gets the `+FULLRESYNC` and `$EOF:` lines before the snapshot begins. The backlog
  /// must keep the stream from that offset, and the stream must repeat its SELECT.
  private void maybeBeginSnapshot(long nowMillis) {
    // exercise 4.2 begin: start a snapshot for the waiting replicas when one is due
    boolean ready = false;
    for (Replica replica : replicas.values()) {
      ready |=
          replica.state == Replica.State.WAITS
              && nowMillis - replica.waitsSinceMillis >= settings.snapshotDelayMillis();
    }
    if (!ready || snapshotRuns) {
      return;
    }
    snapshotRuns = true;
    mark = marks.get();
    stream.beginWithSnapshot();
    for (Replica replica : replicasIn(Replica.State.WAITS)) {
      replica.state = Replica.State.SNAPSHOT;
      replica.sent = stream.offset();
      sendLine(replica.number(), "+FULLRESYNC " + stream.history().id() + " " + stream.offset());
      sendLine(replica.number(), "$EOF:" + mark);
    }
    pinBacklog();
    effects.beginSnapshot();
    // exercise 4.2 end
  }

  /// Exercise 4.2: ends the running snapshot. Its replicas get the bare EOF mark and enter LOADS,
  /// with their timeout counting from now. The next snapshot starts if one is due.
  ///
  /// @param whole false if the snapshot failed, in which case its replicas are dropped instead
  public void snapshotEnded(long nowMillis, boolean whole) {
    // exercise 4.2 begin: finish the snapshot, and start the next one if it is due
    for (Replica replica : replicasIn(Replica.State.SNAPSHOT)) {
      if (whole) {
        effects.send(replica.number(), Slice.of(mark));
        replica.state = Replica.State.LOADS;
        replica.ackedMillis = nowMillis;
      } else {
        drop(replica, "the snapshot failed");
      }
    }
    snapshotRuns = false;
    maybeBeginSnapshot(nowMillis);
    // exercise 4.2 end
  }

  /// Exercise 4.2: handles `REPLCONF ACK`. It records the time and the acknowledged offset, which
  /// never decreases. A replica in state LOADS becomes ONLINE.
  public void ack(long nowMillis, int number, long offset) {
    Replica replica = replicas.get(number);
    if (replica == null) {
      return;
    }
    replica.isSilent = false;
    // exercise 4.2 begin: record the acknowledgement, which brings a loading replica online
    replica.acked = Math.max(replica.acked, offset);
    replica.ackedMillis = nowMillis;
    if (replica.state == Replica.State.LOADS) {
      replica.state = Replica.State.ONLINE;
    }
    // exercise 4.2 end
  }

  /// Exercise 4.2: sets `into` to the next bytes of the replication stream for a replica, without
  /// consuming them. It is empty if the replica is unknown, is not ONLINE or has been sent
  /// everything.
  ///
  /// @return `into`
  public Slice next(int number, Slice into) {
    // exercise 4.2 begin: return the next unsent bytes for an online replica
    Replica replica = replicas.get(number);
    if (replica == null || replica.state != Replica.State.ONLINE) {
      return into.set(new byte[0], 0, 0);
    }
    return stream.backlog().read(replica.sent, into);
    // exercise 4.2 end
  }

  /// Exercise 4.2: records that the replica's socket accepted this many bytes from [#next(int,
  /// Slice)], so that the backlog need not keep them for it.
  public void sent(int number, int bytes) {
    // exercise 4.2 begin: advance the replica's send offset, and update what the backlog keeps
    replicas.get(number).sent += bytes;
    pinBacklog();
    // exercise 4.2 end
  }

  /// Exercise 4.3: attempts a partial resync. If the history allows one, the replica becomes ONLINE
  /// at offset `asked - 1`, which counts as sent and as acknowledged, and gets `+CONTINUE` with the
  /// current replication ID. Otherwise nothing changes.
  ///
  /// @return whether the partial resync was accepted
  private boolean goesOn(long nowMillis, Replica replica, String id, long asked) {
    // exercise 4.3 begin: accept a partial resync if the history and backlog allow it
    long offset = asked - 1;
    if (!stream.history().canContinue(id, offset, stream.backlog())) {
      return false;
    }
    replica.state = Replica.State.ONLINE;
    replica.sent = offset;
    replica.acked = offset;
    sendLine(replica.number(), "+CONTINUE " + stream.history().id());
    return true;
    // exercise 4.3 end
  }

  /// Exercise 4.5: returns the number of ONLINE replicas that have acknowledged at least this
  /// offset, which is the reply to WAIT.
  public int acknowledged(long offset) {
    // exercise 4.5 begin: count the online replicas that have acknowledged the offset
    int count = 0;
    for (Replica replica : replicas.values()) {
      if (replica.state == Replica.State.ONLINE && replica.acked >= offset) {
        count++;
      }
    }
    return count;
    // exercise 4.5 end
  }

  /// Exercise 4.5: returns the number of ONLINE replicas with a recent acknowledgement, as
  /// `min-replicas-to-write` requires.
  ///
  /// @param lagMillisMax the greatest age that still counts
  public int inTouch(long nowMillis, long lagMillisMax) {
    // exercise 4.5 begin: count the online replicas whose lag is within the limit
    int count = 0;
    for (Replica replica : replicas.values()) {
      if (replica.state == Replica.State.ONLINE && replica.lagMillis(nowMillis) <= lagMillisMax) {
        count++;
      }
    }
    return count;
    // exercise 4.5 end
  }

  /// Removes and disconnects a replica.
  void drop(Replica replica, String reason) {
    disconnect(replica, reason);
  }

  @Override
  boolean tryPartialResync(long nowMillis, Replica replica, String id, long firstByte) {
    return goesOn(nowMillis, replica, id, firstByte);
  }

  @Override
  void startSnapshotIfDue(long nowMillis) {
    maybeBeginSnapshot(nowMillis);
  }
}
