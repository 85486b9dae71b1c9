package dev.rediscover.server.replication;

/// What a [Following] tells the node that follows.
///
/// Thread: engine.
interface FollowingNode {
  /// The link is up or down: what clients may do may be something else now.
  void updateGate();

  /// The other node is the primary: it goes on where this one is, or sends its data.
  void isAccepted();

  /// A full resync has replaced the dataset, and no later command has been applied yet.
  void fullResyncCompleted();

  /// Only the first writes of a transaction were applied, so clients must not read the data set.
  void transactionTorn();

  /// Whether this node has replicas of its own.
  boolean hasReplicas();

  /// Disconnects them, which frees the part of the backlog that they have not read.
  void dropReplicas(String reason);

  /// The link has ended.
  void isRefused(String reason);
}
