package dev.rediscover.consensus;

import java.io.IOException;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.RaftGroup;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Sends commands to a group of servers that run a [StoreStateMachine].
@NullMarked
final class StoreClient {
  private StoreClient() {}

  /// Exercise 8.1, step 3: builds a client that tries each request at most `maxAttempts` times. The
  /// caller closes it.
  static RaftClient build(RaftGroup group, int maxAttempts) {
    throw new UnsupportedOperationException(
        "exercise 8.1: build a client with a limited number of attempts");
  }

  /// Exercise 8.1, step 3: sends a command such as `INCR hits` through the log, and returns its
  /// result.
  ///
  /// @throws IllegalArgumentException if the reply is an error, so the command had no effect
  /// @throws IOException if there is no reply, so the command may or may not take effect
  static @Nullable String write(RaftClient client, String command) throws IOException {
    throw new UnsupportedOperationException("exercise 8.1: send a write and decode its reply");
  }

  /// Exercise 8.1, step 3: sends a query such as `GET hits`, and returns its result or null. It
  /// throws the same exceptions as [#write(RaftClient, String)].
  static @Nullable String read(RaftClient client, String query) throws IOException {
    throw new UnsupportedOperationException("exercise 8.1: send a read and decode its reply");
  }
}
