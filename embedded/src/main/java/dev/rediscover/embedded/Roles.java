package dev.rediscover.embedded;

import dev.rediscover.bytes.Slice;
import dev.rediscover.server.NodeStatus;
import dev.rediscover.server.replication.Following.LoginFailure;
import dev.rediscover.sharding.Slots;
import dev.rediscover.web.NodeLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds the nodes' current roles, and decides whether the topology is ready for clients. A node is
/// **reachable** if it is running and not partitioned.
///
/// Thread: any.
@NullMarked
record Roles(Topology topology, List<NodeRunner> nodes) {
  List<NodeRunner> replicas() {
    return select(status -> !status.isPrimary());
  }

  /// @param key null for the only primary
  NodeRunner primary(@Nullable String key) {
    if (topology.mode() == Topology.Mode.STANDALONE) {
      // Nothing promotes a replica here, so there is nothing to wait for.
      List<NodeRunner> primaries = select(NodeStatus::isPrimary);
      if (primaries.size() != 1) {
        throw new IllegalStateException(primaries.size() + " primaries are running");
      }
      return primaries.getFirst();
    }
    boolean isCluster = topology.mode() == Topology.Mode.CLUSTER;
    if (isCluster && key == null && topology.primaries() > 1) {
      throw new IllegalStateException("A cluster has several primaries: use primary(key)");
    }
    int slot = key == null ? 0 : Slots.of(Slice.of(key));
    Predicate<NodeStatus> accepts = isCluster ? it -> owns(it, slot) : NodeStatus::isPrimary;
    return Polling.await(
        () -> {
          var found = select(accepts).stream().filter(node -> !node.isPartitioned()).toList();
          return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
        },
        () -> "a primary: " + describe());
  }

  private static boolean owns(NodeStatus status, int slot) {
    return status.cluster().stream()
        .filter(NodeLine::isMyself)
        .flatMap(line -> line.slots().stream())
        .anyMatch(range -> range.getFirst() <= slot && slot <= range.getLast());
  }

  private List<NodeRunner> select(Predicate<NodeStatus> condition) {
    return nodes.stream().filter(node -> node.status().filter(condition).isPresent()).toList();
  }

  void awaitReady() {
    // The caller may have corrected the credentials of an earlier attempt.
    long startNanos = System.nanoTime();
    awaitReady(() -> {}, failure -> failure.attemptNanos() - startNanos > 0);
  }

  /// As [#awaitReady()], but all nodes must be running. A Raft member opens its log after it has
  /// started, so that can still fail.
  void awaitStarted() {
    awaitReady(this::checkRunning, _ -> true);
  }

  private void checkRunning() {
    for (NodeRunner node : nodes) {
      if (!node.isRunning()) {
        String reason = node.failure().orElse("the node on port " + node.port() + " was stopped");
        throw new UncheckedIOException(reason, new IOException(reason));
      }
    }
  }

  private static void checkLogin(int port, NodeStatus status, Predicate<LoginFailure> counts) {
    Optional<LoginFailure> failure = status.loginFailure().filter(counts);
    if (failure.isPresent()) {
      throw new IllegalStateException(
          "The replica on port " + port + " cannot log in: " + failure.get().message());
    }
  }

  private void awaitReady(Runnable check, Predicate<LoginFailure> counts) {
    // Replicas need only reach the offsets seen first, or constant writes could keep them behind.
    Map<Integer, Long> targets = new HashMap<>();
    Polling.await(
        () -> {
          Map<Integer, NodeStatus> statuses = reachable();
          check.run();
          statuses.forEach((port, status) -> checkLogin(port, status, counts));
          return Optional.of(statuses).filter(_ -> isReady(statuses, targets));
        },
        () -> "the nodes to be ready: " + describe());
  }

  /// The statuses of the reachable nodes, by port.
  private Map<Integer, NodeStatus> reachable() {
    Map<Integer, NodeStatus> statuses = new HashMap<>();
    for (NodeRunner node : nodes) {
      if (!node.isPartitioned()) {
        node.status().ifPresent(status -> statuses.put(node.port(), status));
      }
    }

    return statuses;
  }

  private boolean isReady(Map<Integer, NodeStatus> statuses, Map<Integer, Long> targets) {
    if (statuses.isEmpty()) {
      throw new IllegalStateException("No node is reachable: " + describe());
    }
    if (!statuses.values().stream().allMatch(NodeStatus::isServing)) {
      return false;
    }
    statuses.forEach((port, status) -> targets.merge(port, status.offset(), Math::min));
    for (NodeStatus status : statuses.values()) {
      int port = status.primaryPort();
      boolean followsOwnNode = nodes.stream().anyMatch(node -> node.port() == port);
      if (followsOwnNode
          && (!statuses.containsKey(port) || status.offset() < targets.getOrDefault(port, 0L))) {
        return false;
      }
    }
    return switch (topology.mode()) {
      case STANDALONE -> true;
      case CLUSTER -> statuses.values().stream().allMatch(it -> isCurrent(it.cluster(), statuses));
      case RAFT -> hasOneLeader(statuses);
    };
  }

  /// Whether one node's view of the cluster matches what the reachable nodes say of themselves.
  private static boolean isCurrent(List<NodeLine> view, Map<Integer, NodeStatus> statuses) {
    int matches = 0;
    for (NodeLine line : view) {
      NodeStatus status = statuses.get(line.port());
      if (status == null && !line.slots().isEmpty()) {
        return false;
      }
      if (status != null && line.isReplica() != status.isPrimary() && isHealthy(line)) {
        matches++;
      }
    }
    return matches == statuses.size();
  }

  private static boolean isHealthy(NodeLine line) {
    return line.flags().stream().allMatch("nofailover"::equals);
  }

  private boolean hasOneLeader(Map<Integer, NodeStatus> statuses) {
    long leaders =
        statuses.entrySet().stream()
            .map(
                node -> node.getValue().isPrimary() ? node.getKey() : node.getValue().primaryPort())
            .distinct()
            .count();
    return leaders == 1 && statuses.size() > nodes.size() / 2;
  }

  private String describe() {
    return String.join(", ", nodes.stream().map(it -> it.port() + " " + state(it)).toList());
  }

  private static String state(NodeRunner node) {
    NodeStatus status = node.status().orElse(null);
    if (status == null) {
      return node.failure().map(reason -> "failed (" + reason + ")").orElse("is stopped");
    }
    if (node.isPartitioned()) {
      return "is partitioned";
    }
    String role = status.isPrimary() ? "is a primary" : "is a replica";
    return status.isServing() ? role : role + " that is loading or lacks its peers";
  }
}
