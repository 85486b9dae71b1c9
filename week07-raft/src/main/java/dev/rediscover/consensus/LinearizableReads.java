package dev.rediscover.consensus;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.client.RaftClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Two ways to read the store that see every acknowledged write, even during a partition.
@NullMarked
final class LinearizableReads {
  private LinearizableReads() {}

  /// Exercise 8.4, step 1: sends a query such as `GET hits` as a log entry. Its result and its
  /// exceptions are those of [StoreClient#read(RaftClient, String)].
  static @Nullable String throughLog(RaftClient client, String query) throws IOException {
    throw new UnsupportedOperationException("exercise 8.4: read through the log");
  }

  /// Exercise 8.4, step 3: completes once the member's state machine has every write that was
  /// acknowledged before this call. It fails with an [IOException] if that cannot be established.
  static CompletableFuture<Void> readIndex(RaftMember member) {
    throw new UnsupportedOperationException(
        "exercise 8.4: wait until this member may answer a read");
  }
}
