package dev.rediscover.replication;

/// Which stream of writes a node's data is made of, and how far: what decides whether another node can go
/// on from where it is, or must begin anew with a snapshot.
///
/// A stream is named by a random id, 40 hex digits. A position in it is a number of bytes. Two nodes that
/// say the same id and the same number hold the same data.
///
/// A replica that becomes a primary begins a stream with a new id: the old primary, cut off, may be
/// writing on in the old one, and what either writes from here on is not what the other writes. But up to
/// this point the streams are the same. So the node remembers the old id with the offset up to which it
/// holds: the other replicas of the old primary then go on without a snapshot.
///
/// Thread: engine.
///
/// Exercises 4.3, 4.6, 4.7 and 4.8.
public final class History {
  /// The id of no stream.
  public static final String NO_ID = "0".repeat(40);

  private String id;
  private String secondId = NO_ID;

  /// Up to here the second stream is the same as the first.
  private long secondEnd = -1;

  /// A stream that begins here, or that another node has begun.
  public History(String id) {
    this.id = id;
  }

  /// The stream that the node writes, or follows.
  public String id() {
    return id;
  }

  /// The stream that it has followed before, or [#NO_ID].
  public String secondId() {
    return secondId;
  }

  /// Up to which offset the second stream is the same as the first; -1 if there is none.
  public long secondEnd() {
    return secondEnd;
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

  /// Exercise 4.8, step 3: whether a replica at this offset of [#secondId] can have a partial
  /// resync.
  private boolean canContinueSecondary(long offset, Backlog backlog) {
    throw new UnsupportedOperationException(
        "exercise 4.8: return whether the secondary ID allows a partial resync");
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

  /// The node has loaded a snapshot: all that it held before is gone.
  public void replace(String newId) {
    id = newId;
    secondId = NO_ID;
    secondEnd = -1;
  }
}
