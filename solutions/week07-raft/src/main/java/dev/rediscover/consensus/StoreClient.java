package dev.rediscover.consensus;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Sends commands to a group of servers that run a [StoreStateMachine].
@NullMarked
final class StoreClient {
  private StoreClient() {}

  /// Exercise 8.1, step 3: builds a client that tries each request at most `maxAttempts` times. The
  /// caller closes it.
  static RaftClient build(RaftGroup group, int maxAttempts) {
    // exercise 8.1 begin: build a client with a limited number of attempts
    TimeDuration pause = TimeDuration.valueOf(100, TimeUnit.MILLISECONDS);
    return RaftClient.newBuilder()
        .setRaftGroup(group)
        .setProperties(new RaftProperties())
        .setRetryPolicy(RetryPolicies.retryUpToMaximumCountWithFixedSleep(maxAttempts, pause))
        .build();
    // exercise 8.1 end
  }

  /// Exercise 8.1, step 3: sends a command such as `INCR hits` through the log, and returns its
  /// result.
  ///
  /// @throws IllegalArgumentException if the reply is an error, so the command had no effect
  /// @throws IOException if there is no reply, so the command may or may not take effect
  static @Nullable String write(RaftClient client, String command) throws IOException {
    // exercise 8.1 begin: send a write and decode its reply
    return decode(client.io().send(Message.valueOf(command)));
    // exercise 8.1 end
  }

  /// Exercise 8.1, step 3: sends a query such as `GET hits`, and returns its result or null. It
  /// throws the same exceptions as [#write(RaftClient, String)].
  static @Nullable String read(RaftClient client, String query) throws IOException {
    // exercise 8.1 begin: send a read and decode its reply
    return decode(client.io().sendReadOnly(Message.valueOf(query)));
    // exercise 8.1 end
  }

  // solution 8.1 begin
  private static @Nullable String decode(RaftClientReply reply) {
    String text = reply.getMessage().getContent().toStringUtf8();
    return switch (text.charAt(0)) {
      case '+' -> text.substring(1);
      case '_' -> null;
      default -> throw new IllegalArgumentException(text.substring(1));
    };
  }

  // solution 8.1 end
}
