package dev.rediscover.net;

import dev.rediscover.sharding.Slots;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Three nodes that share the 16,384 slots: a cluster made of what you've written in six weeks.
///
/// ```
/// ./course lab slot-cluster
/// ```
///
/// Thread: any.
public final class SlotCluster implements AutoCloseable {
  private static final int NODES = 3;
  private static final long TICK_MILLIS = 100;

  private final List<SlotNode> nodes = new ArrayList<>();

  /// Serves on this machine.
  ///
  /// @param port of the first node, the others have the next ones; 0 for free ones
  /// @throws IOException if a port is taken
  SlotCluster(int port) throws IOException {
    try {
      for (int i = 0; i < NODES; i++) {
        nodes.add(new SlotNode(i, port == 0 ? 0 : port + i, this::moveLater));
      }
    } catch (IOException e) {
      close();
      throw e;
    }
    for (SlotNode node : nodes) {
      node.node()
          .inside(() -> {
            for (int slot = 0; slot < Slots.COUNT; slot++) {
              node.slots().owner(slot, nodes.get(slot * NODES / Slots.COUNT).self());
            }
          });
    }
  }

  /// Where a node listens.
  ///
  /// @param node from 0
  int port(int node) {
    return nodes.get(node).self().port();
  }

  /// Begins to move slots, and doesn't wait for it.
  ///
  /// @return whether there is a node of that id
  private boolean moveLater(int first, int last, String id) {
    for (int to = 0; to < nodes.size(); to++) {
      if (nodes.get(to).self().id().equals(id)) {
        int target = to;
        Thread.startVirtualThread(() -> {
          for (int slot = first; slot <= last; slot++) {
            move(slot, target);
          }
        });
        return true;
      }
    }
    return false;
  }

  /// Gives a slot to another node, key by key, while clients use it. One slot moves at a time.
  ///
  /// @return how many keys were moved
  synchronized int move(int slot, int to) {
    SlotNode target = nodes.get(to);
    SlotNode source = owner(slot);
    if (source == target) {
      return 0;
    }
    int keys = new SlotMove(slot, source, target).run();
    // The third node hears of it last. Until then it sends clients to the old owner, who sends them
    // on.
    for (SlotNode node : nodes) {
      node.node().inside(() -> node.slots().owner(slot, target.self()));
    }
    return keys;
  }

  /// The node that a slot belongs to.
  private SlotNode owner(int slot) {
    return nodes.stream()
        .filter(node -> node.node().ask(() -> node.slots().isMine(slot)))
        .findFirst()
        .orElseThrow();
  }

  /// Ends all nodes.
  @Override
  public void close() {
    nodes.forEach(SlotNode::close);
  }

  /// Serves until it is interrupted.
  ///
  /// @param arguments the port of the first node, 7000 if there is none
  public static void main(String... arguments) throws IOException, InterruptedException {
    int port = LabPorts.choose(NODES, arguments);
    SlotCluster cluster = new SlotCluster(port);
    Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
    System.out.println("Three nodes share 16,384 slots:");
    for (int i = 0; i < NODES; i++) {
      int first = (i * Slots.COUNT + NODES - 1) / NODES;
      int last = ((i + 1) * Slots.COUNT + NODES - 1) / NODES - 1;
      System.out.println("  port " + cluster.port(i) + " has " + first + " to " + last);
    }
    System.out.println(
        "Ctrl-C stops the nodes. Connect with: ./course lab connect " + cluster.port(0));
    while (true) {
      Thread.sleep(TICK_MILLIS);
      cluster.nodes.forEach(SlotNode::tick);
    }
  }
}
