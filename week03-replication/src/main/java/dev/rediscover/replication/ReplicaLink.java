package dev.rediscover.replication;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.ProtocolException;
import dev.rediscover.resp.Words;
import java.util.Arrays;
import java.util.List;

/// The side of replication that follows: a replica's link to its primary.
///
/// ```
///   DOWN -> CONNECTING -> PING -> (AUTH) -> PORT -> CAPABILITIES -> PSYNC --+-- +CONTINUE ----> ONLINE
///    ^                                                                      |                     ^
///    |                                                                      +-- +FULLRESYNC       |
///    +---- the connection ends, or the primary is silent for too long            |                |
///                                                         SNAPSHOT <-------------+                |
///                                                            | whole                              |
///                                                         LOADING --------------------------------+
/// ```
///
/// A pure state machine, as [Primary] is: it is told what happens, and says by [LinkEffects] what is to be
/// done.
///
/// Thread: engine.
/// Invariant: `stream.offset()` is the number of bytes of the primary's stream that this node has applied.
///
/// Exercises 4.2, 4.3 and 4.7. [ReplicaProtocol] handles PSYNC and the timers.
public final class ReplicaLink {
  /// How far the two have come.
  public enum State {
    DOWN,
    CONNECTING,
    PING,
    AUTH,
    PORT,
    CAPABILITIES,
    PSYNC,
    FRAME,
    SNAPSHOT,
    LOADING,
    ONLINE
  }

  private final WriteStream stream;
  LinkSettings settings;
  private final LinkEffects effects;
  private ReplicaProtocol protocol;

  State state = State.DOWN;
  private AnswerReader answers = new AnswerReader();
  private SnapshotFrame frame;
  StreamReader reader;

  /// What has come of the stream while the snapshot is loaded: see [#wantsBytes()].
  private byte[] early = new byte[0];

  /// Whether the primary has just asked how far this node is.
  private boolean asked;

  /// The stream that a snapshot is of, and its offset there.
  String snapshotId;

  long snapshotOffset;

  long heardMillis;
  long ackedMillis;
  long retryAtMillis;

  /// Whether the node may ask to go on where it is. Not if its data are not of any stream: it must begin
  /// with a snapshot.
  boolean hasHistory;

  /// Whether the primary is to be asked to take over.
  private boolean handsOver;

  /// @param hasHistory whether what the node holds is what the stream's history and offset say
  public ReplicaLink(
      WriteStream stream, LinkSettings settings, LinkEffects effects, boolean hasHistory) {
    this.stream = stream;
    this.settings = settings;
    this.effects = effects;
    this.hasHistory = hasHistory;
    this.protocol = new ReplicaProtocol(this, stream, effects);
  }

  /// From now on the link behaves so.
  public void settings(LinkSettings changed) {
    settings = changed;
  }

  /// Whether what the node holds is what the stream's history and offset say.
  public boolean hasHistory() {
    return hasHistory;
  }

  public State state() {
    return state;
  }

  /// Whether the snapshot that comes is of the stream that this node has followed: then what it holds is the
  /// same data, only older.
  public boolean knowsSnapshotsStream() {
    return hasHistory && stream.history().id().equals(snapshotId);
  }

  /// Whether the node follows its primary now.
  public boolean isOnline() {
    return state == State.ONLINE;
  }

  /// Whether the link can use more bytes now. While a snapshot is loaded it can't: leave them in the socket,
  /// so that the primary keeps them and not this node.
  public boolean wantsBytes() {
    return state != State.LOADING;
  }

  /// When the primary was last heard of.
  public long heardMillis() {
    return heardMillis;
  }

  /// What must be done as time passes: tries to connect, says how far the node is, gives up a primary that
  /// is silent.
  public void tick(long nowMillis) {
    protocol.tick(nowMillis);
  }

  /// The connection stands.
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
      fail(nowMillis, "protocol error from the primary: " + broken.getMessage());
    }
  }

  /// @return how many bytes were dealt with
  private int take(long nowMillis, Slice bytes) {
    return switch (state) {
      case SNAPSHOT -> takeSnapshot(bytes);
      case LOADING -> keepEarly(bytes);
      case ONLINE -> takeStream(bytes);
      default -> answers.take(bytes, answer -> answered(nowMillis, answer));
    };
  }

  /// Exercise 4.2: handles one line from the primary in the states PING, AUTH, PORT, CAPABILITIES,
  /// PSYNC and FRAME, and advances the handshake. An error fails the link in state AUTH, and in
  /// state PING unless it is `-NOAUTH` or `-NOPERM`. Errors for REPLCONF are ignored. In state
  /// FRAME the line is the snapshot's header, which is reported with
  /// [LinkEffects#snapshotBegins(long)].
  private void answered(long nowMillis, String answer) {
    throw new UnsupportedOperationException(
        "exercise 4.2: handle the primary's reply and advance the handshake");
  }

  private static boolean isError(String answer) {
    return answer.startsWith("-");
  }

  private void logIn() {
    state = State.AUTH;
    effects.send(settings.login());
  }

  private void tellPort() {
    state = State.PORT;
    effects.send(settings.address());
  }

  /// The primary is this node's replica as yet: it is asked to take over, and this node goes on as its
  /// replica.
  public void handOver() {
    handsOver = true;
  }

  private void askForStream() {
    if (handsOver) {
      state = State.PSYNC;
      String next = Long.toString(stream.offset() + 1);
      effects.send(WriteStream.command("PSYNC", stream.history().id(), next, "FAILOVER"));
      return;
    }
    protocol.sendPsync();
  }

  /// The PSYNC command that asks for a partial resync.
  Slice partialResyncRequest() {
    return missing();
  }

  /// Exercise 4.3: returns the PSYNC command for a partial resync: the stream's replication ID and
  /// the number of the first missing byte, counted from 1.
  private Slice missing() {
    throw new UnsupportedOperationException(
        "exercise 4.3: return the PSYNC command for the first missing byte");
  }

  private void answeredPsync(long nowMillis, String answer) {
    protocol.onPsyncReply(nowMillis, answer);
    if (state != State.DOWN) {
      handsOver = false;
    }
  }

  /// Adopts a replication ID that differs from the current one.
  void adoptReplicationId(String id) {
    takeOver(id);
  }

  /// Exercise 4.7: adopts the new replication ID that `+CONTINUE` announced, at the current offset,
  /// and reports the change so that this node's own replicas reconnect.
  private void takeOver(String id) {
    throw new UnsupportedOperationException(
        "exercise 4.7: adopt the new replication ID, and notify the sub-replicas");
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

  /// A primary that has sent a snapshot by length goes on with the stream at once.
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

  /// Exercise 4.2: handles bytes of the replication stream. Complete commands and transactions are
  /// applied, and their bytes are passed to [#stream] unchanged. If they included a GETACK, one ACK
  /// is sent afterwards.
  ///
  /// @return the number of bytes consumed, which is all of them
  private int takeStream(Slice bytes) {
    throw new UnsupportedOperationException(
        "exercise 4.2: apply and forward the stream, and answer a GETACK");
  }

  private void apply(List<Words> commands) {
    Slice name = commands.isEmpty() ? new Slice() : commands.getFirst().word(0);
    if (name.equalsIgnoreCase("REPLCONF")) {
      asked = true;
    } else if (!name.equalsIgnoreCase("PING") && !commands.isEmpty()) {
      effects.apply(commands);
    }
  }

  /// Tells the primary how much this node has applied.
  void ack() {
    effects.send(WriteStream.command("REPLCONF", "ACK", Long.toString(stream.offset())));
  }

  void fail(long nowMillis, String reason) {
    closed(nowMillis, reason);
    effects.close(reason);
  }
}
