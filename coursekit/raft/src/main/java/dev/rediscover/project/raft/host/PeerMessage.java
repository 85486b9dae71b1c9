package dev.rediscover.project.raft.host;

import dev.rediscover.project.raft.Rpc;
import org.jspecify.annotations.NullMarked;

/// What one host sends to another.
@NullMarked
sealed interface PeerMessage {
  /// A message from one Raft to another.
  record Consensus(Rpc rpc) implements PeerMessage {}

  /// A message from one [ExtendedModule] to another.
  record Extension(String text) implements PeerMessage {}

  /// Asks the leader of `term` to append a request.
  record Forward(long term, ClientRequest request) implements PeerMessage {}

  /// The leader has applied a forwarded request.
  record Result(long requestId, String value) implements PeerMessage {}

  /// A message with its sender. A lagging node needs the address to answer a member that is not yet
  /// in its configuration.
  ///
  /// @param address the sender's `host:port`, or the empty string if it is not a member
  record Envelope(int from, String address, PeerMessage message) {}
}
