package dev.rediscover.consensus;

import java.io.IOException;
import java.util.UUID;
import org.apache.ratis.client.RaftClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Sends writes to the store, and retries them without the risk of executing one twice.
///
/// Thread: one at a time, because a session has only one command outstanding.
@NullMarked
final class SessionClient {
  private final String id = UUID.randomUUID().toString();
  private final RaftClient client;
  private final int maxAttempts;

  /// The sequence number of the latest command.
  private long sequence;

  /// @param maxAttempts how often to send each command at most; at least 1
  SessionClient(RaftClient client, int maxAttempts) {
    this.client = client;
    this.maxAttempts = maxAttempts;
  }

  /// Exercise 8.3, step 2: executes a command once, and returns its result.
  ///
  /// @throws IllegalArgumentException if the reply is an error, so the command had no effect
  /// @throws IOException if no attempt got a reply, so the command takes effect at most once
  @Nullable String write(String command) throws IOException {
    throw new UnsupportedOperationException(
        "exercise 8.3: send the command in this session, and retry it");
  }
}
