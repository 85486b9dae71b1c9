package dev.rediscover.replication;

import static dev.rediscover.replication.Wire.id;

import dev.rediscover.bytes.Slice;
import java.util.List;

/// A replica's link, and the primary's side of its conversation. The replica starts at offset 700
/// of replication ID b.
final class LinkFixture {
  /// The time at which a test starts, which the failure screens call t.
  static final long T = 1_700_000_000_123L;

  /// The offset of the primary's snapshot.
  static final long START = 5_000_000_000L;

  static final String FULLRESYNC = "+FULLRESYNC " + id('a') + " " + START + "\r\n";
  static final String SET_A = "*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\n1\r\n";

  /// The effect of sending a bare newline to the primary.
  static final String KEEPALIVE = "send raw: \n";

  final Wire wire = new Wire();
  final WriteStream stream = new WriteStream(id('b'), 1 << 20);
  final ReplicaLink link;

  LinkFixture(LinkSettings settings, boolean hasHistory) {
    stream.restart(id('b'), 700);
    link = new ReplicaLink(stream, settings, wire, hasHistory);
  }

  /// Delivers bytes from the primary at time t, and returns the effects.
  List<String> receive(String text) {
    link.received(T, Slice.of(text));
    return wire.wanted();
  }

  /// Runs the handshake on a new connection, and returns the effects of its last reply.
  List<String> handshake() {
    link.connected(T);
    receive("+PONG\r\n+OK\r\n");
    return receive("+OK\r\n");
  }

  /// Runs a full resync up to state LOADING.
  void receiveSnapshot() {
    handshake();
    receive(FULLRESYNC + "$5\r\nREDIS");
  }

  String position() {
    return Wire.shorten(stream.history().id()) + " at " + stream.offset();
  }
}
