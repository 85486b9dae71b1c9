package dev.rediscover.replication;

import dev.rediscover.bytes.Slice;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The given half of [Primary]: its fields, the table of replicas and the dispatch of events.
///
/// ```
///   PSYNC id n+1 --> can it resume? --yes--> +CONTINUE id -------------------> ONLINE
///                          |                                                     ^
///                          no                                      its first ACK |
///                          v                                                     |
///                        WAITS --> +FULLRESYNC id offset, then SNAPSHOT ------> LOADS
/// ```
///
/// A primary is a pure state machine: it receives events with their time, and acts through
/// [PrimaryEffects]. It has no thread, socket or clock, so it also runs in the simulator.
///
/// The stream itself is not sent through effects. Each replica reads the shared backlog, and the
/// server takes from [Primary#next(int, Slice)] as much as the socket accepts. A hundred replicas
/// therefore need no more memory than one.
///
/// The constructor of `Primary` assigns the fields. The abstract methods lead to its private ones.
///
/// Thread: engine.
/// Invariant: the backlog keeps what each replica that [Replica#reads()] has not been sent.
@NullMarked
@SuppressWarnings("NullAway.Init")
public abstract class PrimaryBase {
  /// The length of the random EOF mark, which ends a snapshot of unknown length.
  static final int MARK_BYTES = 40;

  /// The keepalive for a replica that does not receive the stream yet.
  static final Slice NEWLINE = Slice.of("\n");

  WriteStream stream;
  PrimarySettings settings;
  PrimaryEffects effects;
  Supplier<String> marks;
  PrimaryProtocol protocol;

  /// The replicas by connection number, in order of arrival.
  final Map<Integer, Replica> replicas = new LinkedHashMap<>();

  boolean snapshotRuns;

  /// The EOF mark of the running snapshot.
  String mark;

  /// When the last heartbeat was sent. While there is no replica, it is the time of the last tick.
  long pingedMillis;

  PrimaryBase() {}

  /// Runs `goesOn` of exercise 4.3, which replies `+CONTINUE` if the history allows it.
  ///
  /// @return whether the partial resync was accepted
  abstract boolean tryPartialResync(long nowMillis, Replica replica, String id, long firstByte);

  /// Runs `maybeBeginSnapshot` of exercise 4.2 for the replicas in state WAITS.
  abstract void startSnapshotIfDue(long nowMillis);

  /// Accepts a partial resync, for an `onPsync` that has checked the history itself.
  void acceptPartialResync(long nowMillis, Replica replica, long firstByte) {
    tryPartialResync(nowMillis, replica, stream.history().id(), firstByte);
  }

  /// Changes the settings, with immediate effect.
  public void settings(PrimarySettings changed) {
    settings = changed;
  }

  /// The replicas, in order of arrival.
  public Collection<Replica> replicas() {
    return replicas.values();
  }

  /// The replica on a connection, which is registered if it is new.
  public Replica replica(long nowMillis, int number) {
    return replicas.computeIfAbsent(number, _ -> new Replica(number, nowMillis));
  }

  /// Handles `PSYNC id asked`.
  ///
  /// @param id the replica's replication ID, or `?` if it has none
  /// @param asked the first byte that it lacks, counted from 1
  public void psync(long nowMillis, int number, String id, long asked) {
    protocol.onPsync(nowMillis, replica(nowMillis, number), id, asked);
  }

  /// Registers a replica whose snapshot the server sends from a file. Its stream starts at this
  /// offset, and is held back until [#goOn(long, int)].
  public void attach(long nowMillis, int number, long offset) {
    Replica replica = replica(nowMillis, number);
    replica.state = Replica.State.LOADS;
    replica.sent = offset;
    replica.isSilent = true;
    pinBacklog();
  }

  /// Releases the stream for an attached replica. It may never send an ACK, because clients of the
  /// old SYNC command do not.
  public void goOn(long nowMillis, int number) {
    Replica replica = replicas.get(number);
    if (replica != null) {
      replica.state = Replica.State.ONLINE;
      replica.ackedMillis = nowMillis;
    }
  }

  /// Sends the next bytes of the snapshot that [PrimaryEffects#beginSnapshot()] started.
  public void snapshotBytes(Slice bytes) {
    for (Replica replica : replicasIn(Replica.State.SNAPSHOT)) {
      effects.send(replica.number(), bytes);
    }
  }

  /// Whether any replica still receives the running snapshot.
  public boolean snapshotIsWanted() {
    return !replicasIn(Replica.State.SNAPSHOT).isEmpty();
  }

  /// Bytes of any kind have come from a replica, if only a keepalive.
  public void heard(long nowMillis, int number) {
    Replica replica = replicas.get(number);
    if (replica != null) {
      protocol.onKeepalive(nowMillis, replica);
    }
  }

  /// Runs the timers: heartbeats, timeouts and delayed snapshots.
  public void tick(long nowMillis) {
    if (replicas.isEmpty()) {
      // The handshake shows the next replica that this node is alive.
      pingedMillis = nowMillis;
      return;
    }
    protocol.sendHeartbeats(nowMillis);
    for (Replica replica : List.copyOf(replicas.values())) {
      protocol.checkReplica(nowMillis, replica);
    }
    startSnapshotIfDue(nowMillis);
  }

  /// The connection of a replica has ended.
  public void closed(int number) {
    replicas.remove(number);
    pinBacklog();
  }

  /// Disconnects all replicas, because the stream that they follow has ended.
  public void closeAll(String reason) {
    for (Replica replica : List.copyOf(replicas.values())) {
      disconnect(replica, reason);
    }
  }

  /// Makes the backlog keep every byte that a replica has yet to be sent.
  void pinBacklog() {
    long from = Long.MAX_VALUE;
    for (Replica replica : replicas.values()) {
      if (replica.reads()) {
        from = Math.min(from, replica.sent);
      }
    }
    stream.backlog().keepFrom(from);
  }

  List<Replica> replicasIn(Replica.State state) {
    List<Replica> found = new ArrayList<>();
    for (Replica replica : replicas.values()) {
      if (replica.state == state) {
        found.add(replica);
      }
    }
    return found;
  }

  void disconnect(Replica replica, String reason) {
    replicas.remove(replica.number());
    pinBacklog();
    effects.close(replica.number(), reason);
  }

  /// Sends a line, and adds `\r\n`.
  void sendLine(int number, String line) {
    effects.send(number, Slice.of((line + "\r\n").getBytes(StandardCharsets.US_ASCII)));
  }
}
