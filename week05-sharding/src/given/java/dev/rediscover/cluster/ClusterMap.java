package dev.rediscover.cluster;

import dev.rediscover.sharding.SlotOwner;
import dev.rediscover.sharding.SlotSet;
import dev.rediscover.sharding.SlotTable;
import dev.rediscover.sharding.Slots;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The nodes that are known here, who owns each slot, and the epochs. The [SlotTable] of the same slots, which
/// clients are served by, changes with it.
///
/// Thread: engine.
/// Invariant: a slot is in the set of its owner and in no other.
public final class ClusterMap {
  /// How long a forgotten node stays forgotten, whatever others say.
  private static final long FORGOTTEN_MILLIS = 60_000;

  private final Map<String, ClusterNode> nodes = new TreeMap<>();
  private final ClusterNode[] owners = new ClusterNode[Slots.COUNT];
  private final Map<String, Long> forgotten = new HashMap<>();
  private final SlotTable table;
  private Endpoint endpoint = Endpoint.IP;

  /// Slots whose owner no longer says that they are its own, while nobody else does.
  final SlotSet unclaimed = new SlotSet();

  ClusterNode myself;
  long currentEpoch;

  /// The epoch of the last vote that this node gave.
  long votedEpoch;

  ClusterMap(SlotTable table) {
    this.table = table;
  }

  /// This node.
  public ClusterNode myself() {
    return myself;
  }

  public long currentEpoch() {
    return currentEpoch;
  }

  /// Who owns a slot, or null.
  public ClusterNode owner(int slot) {
    return owners[slot];
  }

  /// Whether a slot has an owner that says so itself, as far as it was heard.
  public boolean isClaimed(int slot) {
    return owners[slot] != null && !unclaimed.has(slot);
  }

  /// The node with that id, or null.
  public ClusterNode find(String id) {
    return nodes.get(id);
  }

  /// All nodes, by their ids. It is a copy.
  public List<ClusterNode> nodes() {
    return new ArrayList<>(nodes.values());
  }

  public int size() {
    return nodes.size();
  }

  SlotTable table() {
    return table;
  }

  void add(ClusterNode node) {
    nodes.put(node.id, node);
  }

  /// Its handshake is over: now its id is known.
  void rename(ClusterNode node, String id) {
    nodes.remove(node.id);
    node.id = id;
    nodes.put(id, node);
  }

  void be(ClusterNode node) {
    myself = node;
    table.self(node.id);
  }

  /// Nobody owns what it owned, and it has reported nothing.
  void remove(ClusterNode node) {
    node.slots.copy().forEach(slot -> give(slot, null));
    for (int slot = 0; slot < Slots.COUNT; slot++) {
      if (table.migratingTo(slot) != null && table.migratingTo(slot).id().equals(node.id)) {
        table.migrateTo(slot, null);
      }
      if (table.importingFrom(slot) != null && table.importingFrom(slot).id().equals(node.id)) {
        table.importFrom(slot, null);
      }
    }
    nodes.values().forEach(other -> other.reports.remove(node.id));
    List.copyOf(node.replicas).forEach(replica -> replica.follow(null));
    node.follow(null);
    nodes.remove(node.id);
  }

  void forget(ClusterNode node, long now) {
    forgotten.put(node.id, now + FORGOTTEN_MILLIS);
    remove(node);
  }

  boolean isForgotten(String id, long now) {
    forgotten.values().removeIf(until -> until < now);
    return forgotten.containsKey(id);
  }

  /// Gives a slot to a node; null for nobody.
  void give(int slot, ClusterNode owner) {
    if (owners[slot] != null) {
      owners[slot].slots.remove(slot);
    }
    owners[slot] = owner;
    unclaimed.remove(slot);
    if (owner != null) {
      if (owner.slots.isEmpty() && nodes.values().stream().anyMatch(ClusterNode::isReplica)) {
        owner.set(Flags.MIGRATE_TO, true);
      }
      owner.slots.add(slot);
    }
    table.owner(slot, owner == null ? null : asOwner(owner));
  }

  /// A node as clients are told of it.
  SlotOwner asOwner(ClusterNode node) {
    return new SlotOwner(node.id, endpoint.of(node), node.port);
  }

  /// The address of a node is another: clients are to be sent there.
  void moved(ClusterNode node) {
    SlotOwner owner = asOwner(node);
    node.slots.forEach(slot -> table.owner(slot, owner));
    for (int slot = 0; slot < Slots.COUNT; slot++) {
      if (table.migratingTo(slot) != null && table.migratingTo(slot).id().equals(node.id)) {
        table.migrateTo(slot, owner);
      }
    }
  }

  void endpoint(Endpoint preferred) {
    if (preferred != endpoint) {
      endpoint = preferred;
      nodes.values().forEach(this::moved);
    }
  }

  /// No slot is on its way any more.
  void stopMoves() {
    for (int slot = 0; slot < Slots.COUNT; slot++) {
      table.migrateTo(slot, null);
      table.importFrom(slot, null);
    }
  }

  /// Primaries with slots: of those a majority decides.
  public int voters() {
    return (int) nodes.values().stream().filter(ClusterNode::votes).count();
  }

  int majority() {
    return voters() / 2 + 1;
  }

  /// Takes a higher epoch than all that are known, without asking anybody. If another node does the same, their
  /// collision is resolved later.
  ///
  /// @return whether it was necessary
  boolean bumpEpoch() {
    long highest = currentEpoch;
    for (ClusterNode node : nodes.values()) {
      highest = Math.max(highest, node.configEpoch);
    }
    if (myself.configEpoch != 0 && myself.configEpoch == highest) {
      return false;
    }
    currentEpoch = highest + 1;
    myself.configEpoch = currentEpoch;
    return true;
  }

  @Override
  public String toString() {
    return "ClusterMap[currentEpoch=" + currentEpoch + ", nodes=" + nodes.values() + "]";
  }
}
