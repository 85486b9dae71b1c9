package dev.rediscover.playground;

import dev.rediscover.sharding.SlotSet;
import dev.rediscover.web.NodeLine;
import java.io.IOException;
import java.util.List;

/// A Redis Cluster: `./serve --cluster 3`.
final class ClusterPlayground extends Playground {
  private static final List<String> SETTINGS = List.of("--cluster-enabled", "yes");

  ClusterPlayground(PlaygroundOptions options) {
    super(options);
  }

  @Override
  boolean start() throws IOException {
    boolean isNew = Ports.known(options.folder()).isEmpty();
    List<Integer> ports = choosePorts();
    ports.forEach(port -> enter(port, SETTINGS));
    startAll();
    if (isNew || knowNobody()) {
      new Founding(operator).create(ports, options.primaries());
    }
    operator.await("the cluster to serve requests", () -> isServing(ports()));
    return isNew;
  }

  /// Whether the last start was cut short before the nodes had met.
  private boolean knowNobody() throws IOException {
    return operator.allReport(ports(), "INFO", "cluster_known_nodes:1\r\n") && ports().size() > 1;
  }

  private boolean isServing(List<Integer> ports) throws IOException {
    for (int port : ports) {
      if (!operator.ask(port, "CLUSTER", "INFO").contains("cluster_state:ok")
          || operator.ask(port, "INFO", "replication").contains("master_link_status:down")) {
        return false;
      }
    }
    return true;
  }

  /// Without another one it becomes a primary and takes its share of the slots.
  @Override
  void add(String of) throws IOException {
    NodeProcess node = enter(nextPort(), SETTINGS);
    node.start();
    awaitAnswer(node);
    int known = lines().getFirst().port();
    operator.ask(node.port(), "CLUSTER", "MEET", Operator.HOST, "" + known);
    String id = operator.ask(node.port(), "CLUSTER", "MYID");
    operator.await(
        "the new node to join the cluster",
        () ->
            operator.allReport(reachable().stream().map(NodeProcess::port).toList(), "NODES", id)
                && operator.ask(node.port(), "CLUSTER", "INFO").contains("cluster_state:ok"));
    if (of == null) {
      rebalance(id, 1);
    } else {
      operator.replicate(node.port(), of);
    }
  }

  /// It gives its slots to the others first.
  @Override
  void remove(String id) throws IOException {
    NodeLine gone = line(id);
    if (!gone.slots().isEmpty()) {
      if (owners().size() == 1) {
        throw new IOException("cannot remove the last primary that owns slots");
      }
      rebalance(id, 0);
    }
    String heir = owners().getFirst();
    for (NodeLine other : lines()) {
      if (id.equals(other.of())) {
        operator.replicate(other.port(), heir);
      }
    }
    NodeProcess node = at(gone.port());
    if (node != null) {
      delete(node);
    }
    for (NodeProcess each : reachable()) {
      operator.ask(each.port(), "CLUSTER", "FORGET", id);
    }
  }

  /// A node gets as many slots as the others, or none.
  private void rebalance(String id, int weight) throws IOException {
    SlotMover.rebalance(lines().getFirst().port(), id, weight, credentials());
  }

  @Override
  void move(SlotSet slots, String from, String to) throws IOException {
    SlotMover.move(slots, line(from).port(), to, credentials());
  }

  private List<String> owners() throws IOException {
    return lines().stream().filter(line -> !line.slots().isEmpty()).map(NodeLine::id).toList();
  }

  @Override
  void cut(NodeProcess node, boolean yes) throws IOException {
    node.say(yes ? "cut" : "heal");
    node.isCut(yes);
  }
}
