package dev.rediscover.client;

import java.time.Duration;

/// Clients that outlast any test's timeout, because a busy machine can exceed their defaults.
public final class UntimedClients {
  private static final Duration TIMEOUT = Duration.ofHours(1);

  private UntimedClients() {}

  /// Settings for a test in which no node fails.
  public static ClientSettings settings(String... nodes) {
    return ClientSettings.of(nodes).timeout(TIMEOUT).replyTimeout(TIMEOUT);
  }
}
