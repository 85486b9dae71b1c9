package dev.rediscover.client;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/// How a client finds its cluster, and how patient it is. Each method gives new settings:
///
/// ```java
/// ClientSettings.of("10.0.0.1:6379", "10.0.0.2:6379").password("secret").timeout(Duration.ofSeconds(10))
/// ```
///
/// Thread: any.
///
/// @param seeds nodes to ask for the others: one that answers is enough
/// @param user whose password it is; `default` unless you say otherwise
/// @param password null for none
/// @param timeout how long a request may take with all that is tried for it
/// @param replyTimeout how long one node may be silent before it counts as failed. Commands that wait by themselves,
///     such as BLPOP, have all of `timeout`
/// @param connections to each node, at the most. So many requests can be with a node at once
/// @param readsFromReplicas whether replicas answer reads. They may lag behind
public record ClientSettings(
    List<NodeAddress> seeds,
    String user,
    String password,
    Duration timeout,
    Duration replyTimeout,
    int connections,
    boolean readsFromReplicas) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(1);
  private static final int CONNECTIONS = 8;

  /// @throws IllegalArgumentException if there is nobody to ask, no time or no connection
  public ClientSettings {
    seeds = List.copyOf(seeds);
    if (seeds.isEmpty()) {
      throw new IllegalArgumentException("at least one seed node is required");
    }
    if (timeout.toMillis() < 1 || replyTimeout.toMillis() < 1) {
      throw new IllegalArgumentException("timeouts must be at least 1 ms");
    }
    if (connections < 1) {
      throw new IllegalArgumentException("connections must be at least 1: " + connections);
    }
  }

  /// The usual settings for the cluster that some nodes belong to.
  ///
  /// @param nodes each as `host:port`
  public static ClientSettings of(String... nodes) {
    List<NodeAddress> seeds = Arrays.stream(nodes).map(NodeAddress::parse).toList();
    return new ClientSettings(seeds, "default", null, TIMEOUT, REPLY_TIMEOUT, CONNECTIONS, false);
  }

  public ClientSettings password(String newPassword) {
    return login(user, newPassword);
  }

  public ClientSettings login(String newUser, String newPassword) {
    return new ClientSettings(
        seeds, newUser, newPassword, timeout, replyTimeout, connections, readsFromReplicas);
  }

  public ClientSettings timeout(Duration newTimeout) {
    return new ClientSettings(
        seeds, user, password, newTimeout, replyTimeout, connections, readsFromReplicas);
  }

  public ClientSettings replyTimeout(Duration newTimeout) {
    return new ClientSettings(
        seeds, user, password, timeout, newTimeout, connections, readsFromReplicas);
  }

  public ClientSettings connections(int newCount) {
    return new ClientSettings(
        seeds, user, password, timeout, replyTimeout, newCount, readsFromReplicas);
  }

  public ClientSettings readFromReplicas() {
    return new ClientSettings(seeds, user, password, timeout, replyTimeout, connections, true);
  }

  /// Without the password.
  @Override
  public String toString() {
    return "client of " + seeds + " as " + user;
  }
}
