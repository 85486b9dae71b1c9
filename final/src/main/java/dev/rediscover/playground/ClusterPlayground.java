package dev.rediscover.playground;

import dev.rediscover.sharding.SlotSet;
import dev.rediscover.sharding.Slots;
import dev.rediscover.web.ClusterModel;
import dev.rediscover.web.NodeState;
import dev.rediscover.web.NodeState.Membership;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A Redis Cluster: `./serve --cluster 3`.
@NullMarked
final class ClusterPlayground extends Playground {
  private static final List<String> SETTINGS = List.of("--cluster-enabled", "yes");

  private final RemovedNodes removed;

  ClusterPlayground(PlaygroundOptions options) {
    super(options);
    removed = new RemovedNodes(options.folder(), operator);
  }

  @Override
  boolean start() throws IOException {
    boolean isNew = Ports.known(options.folder()).isEmpty();
    List<Integer> ports = choosePorts();
    removed.load();
    launchAll(ports, SETTINGS);
    for (NodeProcess node : nodes()) {
      removed.tell(node);
    }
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

  @Override
  void restart(NodeProcess node) throws IOException {
    node.start();
    tellInBackground(node);
  }

  private void tellInBackground(NodeProcess node) {
    Thread.startVirtualThread(() -> {
      try {
        removed.tell(node);
      } catch (IOException failed) {
        watch().note("The playground " + failed.getMessage());
      }
    });
  }

  @Override
  void cut(NodeProcess node, boolean yes) {
    node.say(yes ? "cut" : "heal");
    node.isCut(yes);
  }

  /// A new primary takes its share of the slots.
  @Override
  Change add(ClusterModel model, @Nullable NodeState primary) throws IOException {
    if (primary != null) {
      requirePrimary(model, primary);
    }
    requireAllShards(model);
    int seed = model.owners().getFirst().port();
    NodeProcess node = launch(nextPort(), SETTINGS, Membership.JOINING);
    var hasMet = new AtomicBoolean();
    return new Change(
        now -> {
          requireReachable(node);
          requireAllShards(now);
        },
        () -> {
          awaitAnswer(node);
          String id = operator.ask(node.port(), "CLUSTER", "MYID");
          hasMet.set(true);
          operator.ask(node.port(), "CLUSTER", "MEET", Operator.HOST, "" + seed);
          operator.await("the new node to join the cluster", () -> hasJoined(node, id));
          if (primary == null) {
            SlotMover.rebalance(seed, id, 1, credentials());
          } else {
            operator.replicate(node.port(), primary.id());
          }
        },
        _ -> {
          if (hasMet.get()) {
            node.membership(Membership.MEMBER);
          } else {
            delete(node);
          }
        });
  }

  private boolean hasJoined(NodeProcess node, String id) throws IOException {
    List<Integer> connected =
        nodes().stream()
            .filter(each -> each.isRunning() && !each.isCut())
            .map(NodeProcess::port)
            .toList();
    return operator.allReport(connected, "NODES", id)
        && operator.ask(node.port(), "CLUSTER", "INFO").contains("cluster_state:ok");
  }

  /// A primary gives its slots to the others first, and its replicas follow one of those.
  @Override
  Change remove(ClusterModel model, NodeState gone) {
    NodeProcess node = process(gone);
    requireAllShards(model);
    int heir =
        model.owners().stream()
            .filter(owner -> !owner.id().equals(gone.id()))
            .findFirst()
            .orElseThrow(() -> new Refusal("It is the last primary that owns slots."))
            .port();
    node.membership(Membership.LEAVING);
    return new Change(
        ClusterPlayground::requireAllShards,
        () -> {
          if (model.ownsSlots(gone)) {
            SlotMover.rebalance(heir, gone.id(), 0, credentials());
          }
        },
        isDrained -> {
          if (!isDrained) {
            node.membership(Membership.MEMBER);
            return;
          }
          removed.add(gone.id());
          delete(node);
          nodes().forEach(this::tellInBackground);
        });
  }

  @Override
  Change move(ClusterModel model, int slot, NodeState target) {
    NodeState source =
        model.owner(slot).orElseThrow(() -> new Refusal("No node owns slot " + slot + "."));
    if (source.id().equals(target.id())) {
      throw new Refusal(model.label(target) + " owns it already.");
    }
    requirePrimary(model, target);
    Change.Guard guard =
        now -> {
          requireAllShards(now);
          now.find(target.id()).ifPresent(node -> requireConnected(now, node));
        };
    guard.check(model);
    return new Change(
        guard,
        () -> SlotMover.move(SlotSet.of(slot, slot), source.port(), target.id(), credentials()),
        _ -> {});
  }

  @Override
  Set<String> removed() {
    return removed.ids();
  }

  private static void requireAllShards(ClusterModel model) {
    List<NodeState> lost = model.owners().stream().filter(node -> !node.isConnected()).toList();
    if (!lost.isEmpty()) {
      String shards = lost.size() == 1 ? "its shard is" : "their shards are";
      throw new Refusal(model.faults(lost) + ", so " + shards + " down.");
    }
    if (IntStream.range(0, Slots.COUNT).anyMatch(slot -> model.owner(slot).isEmpty())) {
      throw new Refusal("Some slots are unassigned.");
    }
  }

  private static void requirePrimary(ClusterModel model, NodeState node) {
    requireConnected(model, node);
    if (!node.leads()) {
      throw new Refusal(model.label(node) + " is not a primary.");
    }
  }

  private static void requireConnected(ClusterModel model, NodeState node) {
    if (!node.isConnected()) {
      throw new Refusal(model.faults(List.of(node)) + ".");
    }
  }
}
