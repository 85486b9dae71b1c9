package dev.rediscover.cluster;

/// The rule by which a [FailoverProtocol] decides that a node has failed.
final class Detector {
  /// For so many timeouts a report counts.
  private static final int REPORT_TIMEOUTS = 2;

  private final ClusterMap map;
  private final Courier courier;
  private final MembershipEffects effects;

  Detector(ClusterMap map, Courier courier, MembershipEffects effects) {
    this.map = map;
    this.courier = courier;
    this.effects = effects;
  }

  /// How many others say now that they can't reach it.
  int reports(ClusterNode node) {
    return node.reports.count(courier.now(), REPORT_TIMEOUTS * courier.settings().nodeTimeout());
  }

  /// Whether the node goes from PFAIL to FAIL now.
  boolean hasQuorum(ClusterNode node) {
    return isFailure(node);
  }

  /// Exercise 6.6: whether to promote a node from PFAIL to FAIL: this node has marked it PFAIL, and
  /// the valid failure reports, plus one if this node is a primary, reach a majority.
  private boolean isFailure(ClusterNode node) {
    throw new UnsupportedOperationException(
        "exercise 6.6: return whether the node goes from PFAIL to FAIL");
  }
}
