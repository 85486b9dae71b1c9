package dev.rediscover.client;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;

/// Clients that outlast any test's timeout, because a busy machine can exceed their defaults.
public final class UntimedClients {
  private static final Duration TIMEOUT = Duration.ofHours(1);

  private UntimedClients() {}

  /// Settings for a test in which no node fails.
  public static ClientSettings settings(String... nodes) {
    return ClientSettings.of(nodes).timeout(TIMEOUT).replyTimeout(TIMEOUT);
  }

  /// A client that still leaves a silent member after the default time, but keeps retrying.
  public static GroupClient group(String... members) {
    var nodes = Stream.of(members).map(NodeAddress::parse).toList();
    return new GroupClient(
        UUID.randomUUID().toString(),
        new Sockets(ClientSettings.of(members)),
        new LeaderSearch(nodes, Backoff.DEFAULT, new SplittableRandom(1)),
        TIMEOUT.toMillis());
  }
}
