package dev.rediscover.consensus;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.jspecify.annotations.NullMarked;

/// Sets up the Ratis servers that run a [StoreStateMachine].
@NullMarked
final class StoreServer {
  private StoreServer() {}

  /// Exercise 8.1, step 2: describes a group to its servers and clients.
  ///
  /// @param addresses each member's `host:port`, by its name
  static RaftGroup group(UUID groupId, Map<String, String> addresses) {
    throw new UnsupportedOperationException("exercise 8.1: describe the group and its members");
  }

  /// Exercise 8.1, step 2: returns the settings of the member `self`.
  static RaftProperties properties(RaftPeer self, Path directory) {
    throw new UnsupportedOperationException(
        "exercise 8.1: set the directory and the address, and add the given tuning");
  }

  /// Exercise 8.1, step 2: builds the server of the member `id`, without starting it.
  static RaftServer build(RaftGroup group, RaftPeerId id, Path directory, StateMachine machine)
      throws IOException {
    RaftServer.Builder builder =
        RaftServer.newBuilder().setParameters(new CommitGuard().parameters());
    throw new UnsupportedOperationException(
        "exercise 8.1: build a server for a new or an existing directory");
  }
}
