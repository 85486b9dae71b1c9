package dev.rediscover.replication;

import dev.rediscover.bytes.Slice;

/// A replica's link to its primary. The fields that the constructor assigns are inherited, and so
/// are `state`, `frame`, `reader`, `asked` and `execute(commands)`.
public final class ReplicaLink extends ReplicaLinkBase {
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

  /// @param hasHistory whether what the node holds is what the stream's history and offset say
  public ReplicaLink(
      WriteStream stream, LinkSettings settings, LinkEffects effects, boolean hasHistory) {
    this.stream = stream;
    this.settings = settings;
    this.effects = effects;
    this.hasHistory = hasHistory;
    this.protocol = new ReplicaProtocol(this, stream, effects);
  }

  /// Handles one line from the primary in the states PING, AUTH, PORT, CAPABILITIES,
  /// PSYNC and FRAME, and advances the handshake. An error fails the link in state AUTH, and in
  /// state PING unless it is `-NOAUTH` or `-NOPERM`. Errors for REPLCONF are ignored. In state
  /// FRAME the line is the snapshot's header, which is reported with
  /// [LinkEffects#snapshotBegins(long)].
  private void answered(long nowMillis, String answer) {
    switch (state) {
      case PING -> {
        if (isError(answer) && !answer.startsWith("-NOAUTH") && !answer.startsWith("-NOPERM")) {
          fail(nowMillis, "the primary answers PING with " + answer);
        } else if (settings.password().isEmpty()) {
          tellPort();
        } else {
          logIn();
        }
      }
      case AUTH -> {
        if (isError(answer)) {
          fail(nowMillis, "the primary refuses the login: " + answer);
        } else {
          tellPort();
        }
      }
      case PORT -> {
        state = State.CAPABILITIES;
        effects.send(WriteStream.command("REPLCONF", "capa", "eof", "capa", "psync2"));
      }
      case CAPABILITIES -> requestStream();
      case PSYNC -> dispatchPsyncReply(nowMillis, answer);
      case FRAME -> {
        frame = SnapshotFrame.of(answer);
        state = State.SNAPSHOT;
        effects.snapshotBegins(frame.length());
      }
      default -> throw new IllegalArgumentException("nothing was asked, and it says " + answer);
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

  /// Exercise 4.3: returns the PSYNC command for a partial resync: the stream's replication ID and
  /// the number of the first missing byte, counted from 1.
  private Slice missing() {
    throw new UnsupportedOperationException(
        "exercise 4.3: return the PSYNC command for the first missing byte");
  }

  /// Exercise 4.7: adopts the new replication ID that `+CONTINUE` announced, at the current offset,
  /// and reports the change so that this node's own replicas reconnect.
  private void takeOver(String id) {
    throw new UnsupportedOperationException(
        "exercise 4.7: adopt the new replication ID, and notify the sub-replicas");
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

  /// Tells the primary how much this node has applied.
  void ack() {
    effects.send(WriteStream.command("REPLCONF", "ACK", Long.toString(stream.offset())));
  }

  /// Closes the connection, which leaves the link DOWN.
  void fail(long nowMillis, String reason) {
    abort(nowMillis, reason);
  }

  /// The PSYNC command that asks for a partial resync.
  Slice partialResyncRequest() {
    return missing();
  }

  /// Adopts the replication ID from `+CONTINUE`, unless it is the current one.
  void adoptReplicationId(String id) {
    if (!id.equals(stream.history().id())) {
      takeOver(id);
    }
  }

  @Override
  void dispatchHandshakeLine(long nowMillis, String line) {
    answered(nowMillis, line);
  }

  @Override
  int dispatchStreamBytes(Slice bytes) {
    return takeStream(bytes);
  }
}
