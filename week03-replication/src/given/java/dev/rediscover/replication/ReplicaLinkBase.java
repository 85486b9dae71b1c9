package dev.rediscover.replication;

import dev.rediscover.bytes.Slice;
import dev.rediscover.replication.ReplicaLink.State;
import dev.rediscover.resp.ProtocolException;
import dev.rediscover.resp.Words;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The given half of [ReplicaLink]: its fields, and the dispatch of events and received bytes.
///
/// ```
///   DOWN -> CONNECTING -> PING -> (AUTH) -> PORT -> CAPABILITIES -> PSYNC
///
///   PSYNC -- +FULLRESYNC --> FRAME -> SNAPSHOT -> LOADING -> ONLINE
///   PSYNC -- +CONTINUE ------------------------------------> ONLINE
///
///   Every state leads to DOWN if the connection ends, or the primary is silent for too long.
/// ```
///
/// Like a primary, a link is a pure state machine: it receives events with their time, and acts
/// through [LinkEffects].
///
/// The constructor of `ReplicaLink` assigns the fields. The abstract methods lead to its private
/// ones.
///
/// Thread: engine.
/// Invariant: `stream.offset()` counts the primary's bytes that this node has applied.
@NullMarked
@SuppressWarnings("NullAway.Init")
public abstract class ReplicaLinkBase {
  /// The keepalive of a replica that has no offset to acknowledge yet.
  static final Slice NEWLINE = Slice.of("\n");

  WriteStream stream;
  LinkSettings settings;
  LinkEffects effects;
  ReplicaProtocol protocol;

  /// Decides where received bytes go.
  State state = State.DOWN;

  AnswerReader answers = new AnswerReader();
  SnapshotFrame frame;

  /// Parses the stream in state ONLINE, and buffers an unfinished command.
  StreamReader reader;

  /// The bytes of the stream that arrived while the snapshot was loading: see [#wantsBytes()].
  byte[] early = new byte[0];

  /// Whether the primary has just sent a GETACK.
  boolean asked;

  /// The replication ID that `+FULLRESYNC` announced.
  String snapshotId;

  /// The offset that `+FULLRESYNC` announced.
  long snapshotOffset;

  /// When the connection was made, or bytes last came from the primary.
  long heardMillis;

  /// When the last heartbeat was sent.
  long ackedMillis;

  /// The earliest time of the next connection attempt.
  long retryAtMillis;

  /// Whether the node's data matches the ID and offset of [#stream].
  boolean hasHistory;

  /// Whether the next PSYNC asks the primary to take over, as the FAILOVER command requires.
  boolean handsOver;

  ReplicaLinkBase() {}

  /// Runs `answered`, which advances the handshake.
  abstract void dispatchHandshakeLine(long nowMillis, String line);

  /// Runs `takeStream` of exercise 4.2.
  abstract int dispatchStreamBytes(Slice bytes);

  /// Changes the settings, with immediate effect.
  public void settings(LinkSettings changed) {
    settings = changed;
  }

  /// Whether the node's data matches the ID and offset of its stream.
  public boolean hasHistory() {
    return hasHistory;
  }

  public State state() {
    return state;
  }

  /// Whether the announced snapshot has this node's replication ID, so that the node holds an older
  /// version of the same data.
  public boolean knowsSnapshotsStream() {
    return hasHistory && stream.history().id().equals(snapshotId);
  }

  /// Whether the node follows its primary now.
  public boolean isOnline() {
    return state == State.ONLINE;
  }

  /// Whether the link can use more bytes. While a snapshot loads they should stay in the socket, so
  /// that the primary buffers them and this node does not.
  public boolean wantsBytes() {
    return state != State.LOADING;
  }

  /// When bytes last came from the primary.
  public long heardMillis() {
    return heardMillis;
  }

  /// Runs the timers: reconnects, the timeout and heartbeats.
  public void tick(long nowMillis) {
    protocol.tick(nowMillis);
  }

  /// The connection has been made.
  public void connected(long nowMillis) {
    heardMillis = nowMillis;
    answers = new AnswerReader();
    state = State.PING;
    effects.send(WriteStream.command("PING"));
  }

  /// The connection has ended, or could not be made.
  ///
  /// @param reason a sentence for the log
  public void closed(long nowMillis, String reason) {
    boolean wasOnline = isOnline();
    state = State.DOWN;
    protocol.onDisconnect(nowMillis, wasOnline);
  }

  /// Bytes have come from the primary.
  ///
  /// @param bytes valid during the call only
  public void received(long nowMillis, Slice bytes) {
    heardMillis = nowMillis;
    Slice rest = Slice.of(bytes.array(), bytes.offset(), bytes.length());
    try {
      while (!rest.isEmpty() && state != State.DOWN) {
        int taken = take(nowMillis, rest);
        rest.set(rest.array(), rest.offset() + taken, rest.length() - taken);
      }
    } catch (ProtocolException | IllegalArgumentException broken) {
      abort(nowMillis, "protocol error from the primary: " + broken.getMessage());
    }
  }

  /// Returns the number of bytes consumed.
  private int take(long nowMillis, Slice bytes) {
    return switch (state) {
      case SNAPSHOT -> takeSnapshot(bytes);
      case LOADING -> keepEarly(bytes);
      case ONLINE -> dispatchStreamBytes(bytes);
      default -> answers.take(bytes, answer -> dispatchHandshakeLine(nowMillis, answer));
    };
  }

  /// Makes the next PSYNC promote its receiver, which is still this node's replica.
  public void handOver() {
    handsOver = true;
  }

  void requestStream() {
    if (handsOver) {
      state = State.PSYNC;
      String next = Long.toString(stream.offset() + 1);
      effects.send(WriteStream.command("PSYNC", stream.history().id(), next, "FAILOVER"));
      return;
    }
    protocol.sendPsync();
  }

  void dispatchPsyncReply(long nowMillis, String answer) {
    protocol.onPsyncReply(nowMillis, answer);
    if (state != State.DOWN) {
      handsOver = false;
    }
  }

  private int takeSnapshot(Slice bytes) {
    int behind = frame.take(bytes, this::passOn);
    if (behind < 0) {
      return bytes.length();
    }
    state = State.LOADING;
    early = new byte[0];
    effects.load();
    return bytes.length() - behind;
  }

  /// After a snapshot with a length, the primary sends the stream without waiting for an ACK.
  private int keepEarly(Slice bytes) {
    int length = early.length;
    early = Arrays.copyOf(early, length + bytes.length());
    bytes.copyTo(early, length);
    return bytes.length();
  }

  private void passOn(Slice bytes) {
    if (!bytes.isEmpty()) {
      effects.snapshotBytes(bytes);
    }
  }

  /// The snapshot was loaded, or could not be.
  public void loaded(long nowMillis, boolean well) {
    if (state != State.LOADING) {
      return;
    }
    protocol.onSnapshotLoaded(nowMillis, well);
    byte[] kept = early;
    early = new byte[0];
    if (isOnline()) {
      received(nowMillis, Slice.of(kept));
    }
  }

  /// Executes commands, skips PING, and sets [#asked] on a GETACK.
  void execute(List<Words> commands) {
    Slice name = commands.isEmpty() ? new Slice() : commands.getFirst().word(0);
    if (name.equalsIgnoreCase("REPLCONF")) {
      asked = true;
    } else if (!name.equalsIgnoreCase("PING") && !commands.isEmpty()) {
      effects.apply(commands);
    }
  }

  void abort(long nowMillis, String reason) {
    closed(nowMillis, reason);
    effects.close(reason);
  }
}
