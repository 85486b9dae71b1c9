package dev.rediscover.cluster;

import dev.rediscover.cluster.BusMessage.Header;

/// Decides whether a replica gets this node's vote to replace its primary.
///
/// At most one replica can win an epoch: each primary votes once in it, and a majority must.
final class Votes {
  private final ClusterMap map;
  private final Courier courier;

  Votes(ClusterMap map, Courier courier) {
    this.map = map;
    this.courier = courier;
  }

  /// Exercise 6.6: whether this node may vote: it is a primary with slots, the request's epoch is
  /// not older than its currentEpoch, and it has not voted in that epoch.
  boolean mayVote(Header request) {
    throw new UnsupportedOperationException(
        "exercise 6.6: return whether this node may vote in the request's epoch");
  }

  /// Exercise 6.6: whether the candidate is eligible: it is a replica of a known primary, that
  /// primary is marked FAIL or the request is forced, and this node's last vote to replace that
  /// primary is at least two node timeouts old.
  boolean mayWin(ClusterNode replica, Header request) {
    throw new UnsupportedOperationException(
        "exercise 6.6: return whether this replica may replace its primary now");
  }

  /// Exercise 6.6: whether no slot in the request is claimed by a node with a higher configEpoch
  /// than the request's.
  boolean isUpToDate(Header request) {
    throw new UnsupportedOperationException(
        "exercise 6.6: return whether the candidate's slot configuration is current");
  }
}
