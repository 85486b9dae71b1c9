package dev.rediscover.playground;

import dev.rediscover.playground.Change.Outcome;
import dev.rediscover.sharding.Slots;
import dev.rediscover.web.ClusterModel;
import dev.rediscover.web.NodeState;
import dev.rediscover.web.NodeState.Membership;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A Redis Cluster: `./serve --cluster 3`.
@NullMarked
final class ClusterPlayground extends Playground {
  private static final List<String> SETTINGS = List.of("--cluster-enabled", "yes");
  private static final String ALONE = "cluster_known_nodes:1\r\n";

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
      awaitAnswer(node);
    }
    // A replica can begin to load again at any time.
    operator.await("the nodes to load their data", this::findInterruptedChanges);
    for (NodeProcess node : nodes()) {
      removed.tell(node);
    }
    List<Integer> members = members().stream().map(NodeProcess::port).toList();
    // The last start may have been cut short before the nodes had met.
    boolean areAlone =
        operator.retry("the nodes to respond", () -> operator.allReport(members, "INFO", ALONE));
    if (isNew || (members.size() > 1 && areAlone)) {
      new Founding(operator).create(members, options.primaries());
    }
    operator.await("the cluster to serve requests", () -> isServing(members));
    return isNew;
  }

  /// Completes a removal that has only the deletion left, and recognizes unfinished additions.
  private boolean findInterruptedChanges() throws IOException {
    boolean isFounded = !operator.allReport(ports(), "INFO", ALONE);
    for (NodeProcess node : nodes()) {
      String info = operator.ask(node.port(), "CLUSTER", "INFO");
      boolean isUnused = info.contains(ALONE) && info.contains("cluster_slots_assigned:0\r\n");
      if (removed.ids().contains(operator.ask(node.port(), "CLUSTER", "MYID"))) {
        delete(node);
      } else if (ClusterJoin.isMarked(node) || (isFounded && isUnused)) {
        node.membership(Membership.UNFINISHED);
      }
    }
    return true;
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
    int port = nextPort();
    ClusterJoin.mark(folder(port), primary);
    return addition(launch(port, SETTINGS, Membership.JOINING), true);
  }

  @Override
  Change join(ClusterModel model, NodeProcess node) throws IOException {
    requireAllShards(model);
    requireReachable(node);
    return addition(node, false);
  }

  private Change addition(NodeProcess node, boolean isNew) throws IOException {
    var join = new ClusterJoin(this, node, newMover());
    node.membership(Membership.JOINING);
    return new Change(
        now -> {
          requireReachable(node);
          requireAllShards(now);
        },
        join::run,
        join::finish,
        () -> {
          String change = "The addition of " + node.port();
          if (isNew && !join.mayOwnSlots()) {
            discard(node, join.metId());
            return Outcome.undone(change);
          }
          node.membership(Membership.UNFINISHED);
          return Outcome.unfinished(
              change, "Press Finish adding to resume it, or Remove to undo it.");
        });
  }

  private SlotMover newMover() {
    return new SlotMover(operator, watch()::latest);
  }

  /// A primary gives its slots to the others first, and its replicas follow one of those.
  @Override
  Change remove(ClusterModel model, NodeState gone) {
    NodeProcess node = process(gone);
    requireAllShards(model);
    if (model.owners().stream().allMatch(owner -> owner.id().equals(gone.id()))) {
      throw new Refusal("It is the last primary that owns slots.");
    }
    Membership before = node.facts().membership();
    node.membership(Membership.LEAVING);
    return new Change(
        ClusterPlayground::requireAllShards,
        () -> newMover().drain(gone.id()),
        () -> discard(node, gone.id()),
        () -> {
          node.membership(before);
          return Outcome.unfinished("The removal of " + node.port(), "Press Remove to resume it.");
        });
  }

  /// Deletes a node that owns no slots, and makes the others forget it.
  ///
  /// @param id null if no other node can know it
  private void discard(NodeProcess node, @Nullable String id) throws IOException {
    if (id != null) {
      removed.add(id);
    }
    delete(node);
    nodes().forEach(this::tellInBackground);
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
        () -> newMover().move(slot, target),
        () -> {},
        () ->
            Outcome.unfinished(
                "The migration of slot " + slot,
                "If the slot does not arrive at " + model.label(target) + ", press Move again."));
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
    if (!model.isMember(node)) {
      throw new Refusal(model.label(node) + " is not fully added.");
    }
  }

  private static void requireConnected(ClusterModel model, NodeState node) {
    if (!node.isConnected()) {
      throw new Refusal(model.faults(List.of(node)) + ".");
    }
  }
}
