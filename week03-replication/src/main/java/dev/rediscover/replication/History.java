package dev.rediscover.replication;

/// Decides whether a replica can resume. It inherits the replication `id`, and the previous one in
/// `secondId`, whose stream equals this one up to offset `secondEnd` (-1 if there is none).
public final class History extends HistoryBase {
  public History(String id) {
    this.id = id;
  }

  /// Exercise 4.3: whether a replica can have a partial resync: its replication ID equals [#id],
  /// and the backlog holds its offset. The given lines pass on a request with [#secondId].
  ///
  /// @param otherId the replica's replication ID
  /// @param offset the replica's replication offset
  public boolean canContinue(String otherId, long offset, Backlog backlog) {
    if (secondEnd >= 0 && secondId.equals(otherId)) {
      return canContinueSecondary(offset, backlog);
    }
    throw new UnsupportedOperationException(
        "exercise 4.3: return whether a partial resync is possible");
  }

  /// Exercise 4.6: promotes this node. It takes a new replication ID, and its current one becomes
  /// the secondary ID, valid up to `offset`.
  ///
  /// @param newId a replication ID that has never been used
  /// @param offset this node's replication offset
  public void promote(String newId, long offset) {
    throw new UnsupportedOperationException(
        "exercise 4.6: take the new replication ID, and keep the old one as secondary");
  }

  /// Exercise 4.7: adopts the primary's replication ID. If it differs from the current one, that
  /// becomes the secondary ID, valid up to `offset`. Otherwise nothing changes.
  ///
  /// @param offset this node's replication offset
  public void renamed(String newId, long offset) {
    throw new UnsupportedOperationException(
        "exercise 4.7: adopt the primary's replication ID if it has changed");
  }

  /// Exercise 4.8, step 3: whether a replica at this offset of [#secondId] can have a partial
  /// resync.
  private boolean canContinueSecondary(long offset, Backlog backlog) {
    throw new UnsupportedOperationException(
        "exercise 4.8: return whether the secondary ID allows a partial resync");
  }
}
