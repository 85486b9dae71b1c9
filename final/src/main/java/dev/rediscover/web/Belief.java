package dev.rediscover.web;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What one node says about itself and its peers. It may be outdated, as behind a partition.
///
/// @param self the node's own line of CLUSTER NODES
/// @param view all of those lines
@NullMarked
public record Belief(NodeLine self, List<NodeLine> view, NodeReport report) {
  /// Returns null for a cluster node that is loading, and for a Raft member that has not opened its
  /// log or is not in its own configuration, because their replies do not say who they are.
  static @Nullable Belief of(NodeReport report) {
    if (report.agrees() && report.number("raft_term") == null) {
      return null;
    }
    List<NodeLine> view =
        report.isStandalone() ? List.of(NodeLine.alone(report)) : NodeLine.all(report.nodes());
    return view.stream()
        .filter(NodeLine::isMyself)
        .findFirst()
        .map(self -> new Belief(self, view, report))
        .orElse(null);
  }

  /// Whether it is a primary or a Raft leader. CLUSTER NODES does not tell the latter, because it
  /// names the last leader until there is another.
  boolean leads() {
    return report.agrees() ? "leader".equals(report.info().get("raft_role")) : !self.isReplica();
  }

  /// The ID of its primary or leader, or null if it knows none.
  @Nullable String follows() {
    if (!report.agrees()) {
      return self.of();
    }
    String leader = report.info().get("raft_leader");
    return view.stream()
        .filter(line -> !line.isMyself() && line.name().equals(leader))
        .map(NodeLine::id)
        .findFirst()
        .orElse(null);
  }

  long term() {
    return Objects.requireNonNullElse(report.number("raft_term"), 0L);
  }

  MemberLog log() {
    return MemberLog.of(report);
  }

  public boolean isClusterUp() {
    return !"fail".equals(report.cluster().get("cluster_state"));
  }

  /// Whether it answers `CLUSTERDOWN` for the keys of its shard or Raft group.
  boolean refusesClients() {
    return report.agrees() ? "".equals(report.info().get("raft_leader")) : !isClusterUp();
  }

  boolean hasLostItsPrimary() {
    return "down".equals(report.info().get("master_link_status"));
  }

  /// Its line about a node, or null if it does not know that node.
  @Nullable NodeLine about(String id) {
    return view.stream().filter(line -> line.id().equals(id)).findFirst().orElse(null);
  }
}
