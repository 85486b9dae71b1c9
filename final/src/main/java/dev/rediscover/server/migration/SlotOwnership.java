package dev.rediscover.server.migration;

import dev.rediscover.cluster.ClusterMap;
import dev.rediscover.cluster.ClusterNode;
import dev.rediscover.cluster.Flags;
import dev.rediscover.connection.Clients;
import dev.rediscover.server.cluster.ClusterBus;
import dev.rediscover.server.cluster.ClusterGate;
import dev.rediscover.sharding.SlotOwner;
import dev.rediscover.sharding.SlotSet;
import dev.rediscover.sharding.SlotTable;
import java.util.function.IntPredicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads and changes who owns and serves slots, in this node's view of the cluster.
///
/// Thread: engine.
@NullMarked
record SlotOwnership(ClusterBus cluster, SlotTable table, ClusterGate gate, Clients clients) {
  static SlotSet filter(SlotSet slots, IntPredicate test) {
    SlotSet matching = new SlotSet();
    slots.forEach(slot -> {
      if (test.test(slot)) {
        matching.add(slot);
      }
    });
    return matching;
  }

  ClusterMap map() {
    return cluster.membership().map();
  }

  boolean isReplica() {
    return map().myself().isReplica();
  }

  boolean isOwnedBy(String node, int slot) {
    SlotOwner owner = table.owner(slot);
    return owner != null && owner.id().equals(node);
  }

  /// Returns why the source may no longer hand the slots over, or null if it may. The target's new
  /// epoch would override that of a replica that replaces the source, and discard its writes.
  @Nullable String obstacle(String sourceId, SlotSet slots) {
    ClusterNode source = map().find(sourceId);
    if (isReplica()) {
      return "this node is now a replica";
    } else if (source == null || source.is(Flags.FAILED)) {
      return "the source has failed";
    }
    boolean isOwner = filter(slots, slot -> !isOwnedBy(sourceId, slot)).isEmpty();
    return isOwner ? null : "the source no longer owns the slots";
  }

  /// Returns those of the slots that this node owns.
  SlotSet owned(SlotSet slots) {
    return filter(slots, table::isMine);
  }

  /// Returns those of the slots that this node neither owns nor imports key by key.
  SlotSet foreign(SlotSet slots) {
    return filter(slots, slot -> !table.isMine(slot) && table.importingFrom(slot) == null);
  }

  /// Makes writes to the slots wait, and optionally reads.
  void pause(SlotSet slots, boolean includingReads) {
    slots.forEach(slot -> table.hold(slot, true, includingReads));
  }

  /// Answers commands on paused slots with an error, until [#resume].
  void refuse(SlotSet slots) {
    slots.forEach(gate.slotsInDoubt()::add);
    clients.resumeHeld();
  }

  void resume(SlotSet slots) {
    slots.forEach(gate.slotsInDoubt()::remove);
    slots.forEach(slot -> table.hold(slot, false, false));
    clients.resumeHeld();
  }

  /// Lets paused clients receive CLUSTERDOWN if the cluster has stopped serving.
  void releaseClientsIfDown() {
    if (!table.isServing()) {
      clients.resumeHeld();
    }
  }

  /// Claims the slots with a config epoch above `epoch`, which overrides any earlier claim.
  void claim(SlotSet slots, long epoch) {
    cluster.membership().operate(cluster.now(), node -> node.take(slots, epoch));
  }

  /// Assigns the slots to the target, unless gossip has already done so.
  void release(SlotSet slots, String target) {
    SlotSet owned = owned(slots);
    if (!owned.isEmpty()) {
      cluster.membership().operate(cluster.now(), node -> node.leave(owned, target));
    }
  }
}
