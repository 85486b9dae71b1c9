package dev.rediscover.web;

import dev.rediscover.web.NodeClient.Credentials;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.NullMarked;

/// Asks many nodes for their reports at the same time, and keeps the connections for the next
/// round.
///
/// Thread: one at a time.
@NullMarked
public final class Survey {
  /// A node to ask. Another `instance`, such as a new node or process ID, gets a new connection.
  public record Target(String instance, String host, int port, Credentials credentials) {}

  /// The system property with the client name whose replies a Raft leader does not hold until a
  /// majority confirms them. Only the playground sets it.
  public static final String OBSERVER_PROPERTY = "rediscover.observer";

  private final Map<Target, NodeClient> clients = new HashMap<>();
  private final String clientName;

  /// @param clientName empty for none
  public Survey(String clientName) {
    this.clientName = clientName;
  }

  /// Returns the reports of the nodes that answered in time.
  public Map<Target, NodeReport> ask(Set<Target> targets) {
    clients.forEach((target, client) -> {
      if (!targets.contains(target)) {
        client.close();
      }
    });
    clients.keySet().retainAll(targets);
    Map<Target, NodeReport> reports = new ConcurrentHashMap<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Target target : targets) {
        NodeClient client =
            clients.computeIfAbsent(
                target,
                _ ->
                    new NodeClient(target.host, target.port, target.credentials).named(clientName));
        threads.execute(() -> {
          try {
            reports.put(target, client.report());
          } catch (IOException _) {
            // The missing report tells the caller.
          }
        });
      }
    }
    return reports;
  }
}
