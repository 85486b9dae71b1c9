package dev.rediscover.replication;

import dev.rediscover.bytes.Slice;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The side of replication that is followed: what a node does for its replicas.
///
/// ```
///   PSYNC id n+1 ----> can it go on?  --yes--> +CONTINUE id ------------------------> ONLINE
///                            |                                                          ^
///                            no                                                         | its first ACK
///                            v                                                          |
///                          WAITS --> +FULLRESYNC id offset, the snapshot: SNAPSHOT --> LOADS
/// ```
///
/// A pure state machine: it is told what happens, with the time, and says by [PrimaryEffects] what is to
/// be done. It has no thread, no socket and no clock, so a simulator can run it as well as a server.
///
/// The stream itself is not sent by effects. Each replica is a reader of the backlog, and whoever has the
/// sockets takes from [#next(int, Slice)] as much as a socket will have. So a hundred replicas cost no more
/// memory than one, and a sync that takes long costs what was written meanwhile, up to a limit.
///
/// Thread: engine.
/// Invariant: the backlog keeps what each replica that [Replica#reads()] has not been sent.
///
/// Exercises 4.2, 4.3 and 4.5. [PrimaryProtocol] handles PSYNC and the timers.
public final class Primary {
  /// Ends a snapshot whose length nobody knows when it begins: a random text of so many bytes.
  static final int MARK_BYTES = 40;

  private final WriteStream stream;
  PrimarySettings settings;
  private final PrimaryEffects effects;
  private final Supplier<String> marks;
  private final Map<Integer, Replica> replicas = new LinkedHashMap<>();
  private PrimaryProtocol protocol;

  private boolean snapshotRuns;
  private String mark;
  long pingedMillis;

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

  /// From now on replicas are treated so.
  public void settings(PrimarySettings changed) {
    settings = changed;
  }

  /// The replicas, in the order that they came in.
  public Collection<Replica> replicas() {
    return replicas.values();
  }

  /// The replica of a connection, which is one from now on.
  public Replica replica(long nowMillis, int number) {
    return replicas.computeIfAbsent(number, _ -> new Replica(number, nowMillis));
  }

  /// A replica says what it has, and wants the rest.
  ///
  /// @param id the stream that its bytes are of, or `?` if it has none
  /// @param asked the first byte that it does not have, counted from 1
  public void psync(long nowMillis, int number, String id, long asked) {
    protocol.onPsync(nowMillis, replica(nowMillis, number), id, asked);
  }

  /// Replies `+CONTINUE` to a request that [History#canContinue] allows under either ID, and brings
  /// the replica online.
  void acceptPartialResync(long nowMillis, Replica replica, long firstByte) {
    goesOn(nowMillis, replica, stream.history().id(), firstByte);
  }

  /// Starts a snapshot for the replicas in state WAITS, if one is due.
  void startSnapshotIfDue(long nowMillis) {
    maybeBeginSnapshot(nowMillis);
  }

  /// Makes the backlog keep every byte that a replica has yet to be sent.
  void pinBacklog() {
    keepWhatIsNeeded();
  }

  /// Exercise 4.3: attempts a partial resync. If the history allows one, the replica becomes ONLINE
  /// at offset `asked - 1`, which counts as sent and as acknowledged, and gets `+CONTINUE` with the
  /// current replication ID. Otherwise nothing changes.
  ///
  /// @return whether the partial resync was accepted
  private boolean goesOn(long nowMillis, Replica replica, String id, long asked) {
    throw new UnsupportedOperationException(
        "exercise 4.3: accept a partial resync if the history and backlog allow it");
  }

  /// Exercise 4.2: starts a full resync if no snapshot is running and some replica has been in
  /// state WAITS for the snapshot delay. Every waiting replica enters SNAPSHOT at the current
  /// offset and gets the `+FULLRESYNC` and `$EOF:` lines before the snapshot begins. The backlog
  /// must keep the stream from that offset, and the stream must repeat its SELECT.
  private void maybeBeginSnapshot(long nowMillis) {
    throw new UnsupportedOperationException(
        "exercise 4.2: start a snapshot for the waiting replicas when one is due");
  }

  /// A replica begins at an offset, and its snapshot is not this primary's business: somebody sends it a
  /// file. The stream waits until [#goOn(long, int)].
  public void attach(long nowMillis, int number, long offset) {
    Replica replica = replica(nowMillis, number);
    replica.state = Replica.State.LOADS;
    replica.sent = offset;
    replica.isSilent = true;
    keepWhatIsNeeded();
  }

  /// A replica that was attached has its snapshot, and is sent the stream. It may never say how far it is: an
  /// old one does not, and a tool neither.
  public void goOn(long nowMillis, int number) {
    Replica replica = replicas.get(number);
    if (replica != null) {
      replica.state = Replica.State.ONLINE;
      replica.ackedMillis = nowMillis;
    }
  }

  /// More of the snapshot that [PrimaryEffects#beginSnapshot()] has begun.
  public void snapshotBytes(Slice bytes) {
    for (Replica replica : in(Replica.State.SNAPSHOT)) {
      effects.send(replica.number(), bytes);
    }
  }

  /// Exercise 4.2: ends the running snapshot. Its replicas get the bare EOF mark and enter LOADS,
  /// with their timeout counting from now. The next snapshot starts if one is due.
  ///
  /// @param whole false if the snapshot failed, in which case its replicas are dropped instead
  public void snapshotEnded(long nowMillis, boolean whole) {
    throw new UnsupportedOperationException(
        "exercise 4.2: finish the snapshot, and start the next one if it is due");
  }

  /// Whether a snapshot is still wanted: nobody waits for it any more if all its replicas are gone.
  public boolean snapshotIsWanted() {
    return !in(Replica.State.SNAPSHOT).isEmpty();
  }

  /// Exercise 4.2: handles `REPLCONF ACK`. It records the time and the acknowledged offset, which
  /// never decreases. A replica in state LOADS becomes ONLINE.
  public void ack(long nowMillis, int number, long offset) {
    Replica replica = replicas.get(number);
    if (replica == null) {
      return;
    }
    replica.isSilent = false;
    throw new UnsupportedOperationException(
        "exercise 4.2: record the acknowledgement, which brings a loading replica online");
  }

  /// Something has come from a replica, if only an empty line. One that loads a snapshot has no other way
  /// to say that it lives.
  public void heard(long nowMillis, int number) {
    Replica replica = replicas.get(number);
    if (replica != null) {
      protocol.onKeepalive(nowMillis, replica);
    }
  }

  /// Exercise 4.5: returns the number of ONLINE replicas that have acknowledged at least this
  /// offset, which is the reply to WAIT.
  public int acknowledged(long offset) {
    throw new UnsupportedOperationException(
        "exercise 4.5: count the online replicas that have acknowledged the offset");
  }

  /// Exercise 4.5: returns the number of ONLINE replicas with a recent acknowledgement, as
  /// `min-replicas-to-write` requires.
  ///
  /// @param lagMillisMax the greatest age that still counts
  public int inTouch(long nowMillis, long lagMillisMax) {
    throw new UnsupportedOperationException(
        "exercise 4.5: count the online replicas whose lag is within the limit");
  }

  /// What must be done as time passes: pings, snapshots that were put off, replicas that are silent.
  public void tick(long nowMillis) {
    if (replicas.isEmpty()) {
      // Who comes next hears by its handshake that this node lives.
      pingedMillis = nowMillis;
      return;
    }
    protocol.sendHeartbeats(nowMillis);
    for (Replica replica : List.copyOf(replicas.values())) {
      protocol.checkReplica(nowMillis, replica);
    }
    maybeBeginSnapshot(nowMillis);
  }

  /// The connection of a replica has ended.
  public void closed(int number) {
    replicas.remove(number);
    keepWhatIsNeeded();
  }

  /// Ends the connections of all replicas: the stream that they follow is no more.
  public void closeAll(String reason) {
    for (Replica replica : List.copyOf(replicas.values())) {
      drop(replica, reason);
    }
  }

  /// Exercise 4.2: sets `into` to the next bytes of the replication stream for a replica, without
  /// consuming them. It is empty if the replica is unknown, is not ONLINE or has been sent
  /// everything.
  ///
  /// @return `into`
  public Slice next(int number, Slice into) {
    throw new UnsupportedOperationException(
        "exercise 4.2: return the next unsent bytes for an online replica");
  }

  /// Exercise 4.2: records that the replica's socket accepted this many bytes from [#next(int,
  /// Slice)], so that the backlog need not keep them for it.
  public void sent(int number, int bytes) {
    throw new UnsupportedOperationException(
        "exercise 4.2: advance the replica's send offset, and update what the backlog keeps");
  }

  private void keepWhatIsNeeded() {
    long from = Long.MAX_VALUE;
    for (Replica replica : replicas.values()) {
      if (replica.reads()) {
        from = Math.min(from, replica.sent);
      }
    }
    stream.backlog().keepFrom(from);
  }

  private List<Replica> in(Replica.State state) {
    List<Replica> found = new ArrayList<>();
    for (Replica replica : replicas.values()) {
      if (replica.state == state) {
        found.add(replica);
      }
    }
    return found;
  }

  void drop(Replica replica, String reason) {
    replicas.remove(replica.number());
    keepWhatIsNeeded();
    effects.close(replica.number(), reason);
  }

  private void send(int number, String line) {
    effects.send(number, Slice.of((line + "\r\n").getBytes(StandardCharsets.US_ASCII)));
  }
}
