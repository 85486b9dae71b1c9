package dev.rediscover.playground;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.rediscover.web.NodeLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/// The IDs of the nodes that were removed from a cluster playground, one per line of a file.
/// CLUSTER FORGET lasts only a minute, after which a node that was stopped meanwhile would gossip
/// the removed node back, so each node is told again when it starts.
///
/// Thread: any.
@NullMarked
final class RemovedNodes {
  private final Path file;
  private final Operator operator;
  private final Set<String> ids = ConcurrentHashMap.newKeySet();

  RemovedNodes(Path folder, Operator operator) {
    this.file = folder.resolve("removed-nodes");
    this.operator = operator;
  }

  void load() throws IOException {
    if (Files.exists(file)) {
      ids.addAll(Files.readAllLines(file));
    }
  }

  void add(String id) throws IOException {
    Files.writeString(file, id + "\n", CREATE, APPEND);
    ids.add(id);
  }

  Set<String> ids() {
    return Set.copyOf(ids);
  }

  /// Returns when the node knows no removed node, or has stopped. It passes each CLUSTER FORGET on
  /// to its peers.
  void tell(NodeProcess node) throws IOException {
    operator.await(
        "node " + node.port() + " to forget the removed nodes",
        () -> ids.isEmpty() || !node.isRunning() || forget(node.port()));
  }

  private boolean forget(int port) throws IOException {
    List<NodeLine> view = operator.view(port);
    if (view.stream()
        .anyMatch(line -> line.isMyself() && line.of() != null && ids.contains(line.of()))) {
      // A replica cannot forget its own primary.
      NodeLine heir =
          view.stream()
              .filter(line -> !line.slots().isEmpty() && !ids.contains(line.id()))
              .findFirst()
              .orElseThrow(() -> new IOException("no primary is known"));
      operator.ask(port, "CLUSTER", "REPLICATE", heir.id());
    }
    for (NodeLine line : view) {
      if (ids.contains(line.id())) {
        operator.ask(port, "CLUSTER", "FORGET", line.id());
      }
    }
    return true;
  }
}
