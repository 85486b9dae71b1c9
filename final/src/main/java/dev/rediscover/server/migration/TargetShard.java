package dev.rediscover.server.migration;

import dev.rediscover.cluster.ClusterNode;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Follows the shard of a migration's target through failovers. The cluster map forgets whose
/// replica a node was once it is promoted, so this class remembers the replicas that it has seen.
///
/// Thread: engine.
@NullMarked
final class TargetShard {
  private final SlotOwnership ownership;
  private final Set<String> replicas = new HashSet<>();
  private String primary;

  TargetShard(SlotOwnership ownership, String target) {
    this.ownership = ownership;
    primary = target;
    noteReplicas();
  }

  /// Returns the ID of the target, or of the successor that [#followFailover()] has found.
  String primaryId() {
    return primary;
  }

  /// Returns that node, or null if it has left the cluster.
  @Nullable ClusterNode primary() {
    return ownership.map().find(primary);
  }

  void noteReplicas() {
    ClusterNode node = primary();
    if (node != null) {
      node.replicas().forEach(replica -> replicas.add(replica.id()));
    }
  }

  /// Moves on to a replica that has replaced the primary, and returns whether there is one.
  boolean followFailover() {
    ClusterNode old = primary();
    if (old == null || !old.slots().isEmpty()) {
      return false;
    }
    for (String id : replicas) {
      ClusterNode node = ownership.map().find(id);
      if (node != null && node.isPrimary() && node.configEpoch() > old.configEpoch()) {
        primary = id;
        return true;
      }
    }
    return false;
  }
}
