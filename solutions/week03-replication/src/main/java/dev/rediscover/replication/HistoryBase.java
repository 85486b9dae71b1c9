package dev.rediscover.replication;

import org.jspecify.annotations.NullMarked;

/// The given half of `History`: a node's replication IDs.
///
/// A replication ID is 40 random hex digits, and names one stream of writes. Two nodes with the
/// same ID and offset hold the same data.
///
/// A promoted replica starts a stream with a new ID, because the old primary may still be writing
/// to the old one. The two streams are equal up to the promotion, so the node remembers the old ID
/// and that offset, and the other replicas can follow it without a snapshot.
///
/// Thread: engine.
@NullMarked
@SuppressWarnings("NullAway.Init")
public abstract class HistoryBase {
  /// Stands for a missing replication ID.
  public static final String NO_ID = "0".repeat(40);

  /// Assigned by the constructor of `History`.
  String id;

  String secondId = NO_ID;
  long secondEnd = -1;

  HistoryBase() {}

  /// The ID of the stream that the node writes or follows.
  public String id() {
    return id;
  }

  /// The ID of the stream that it followed before, or [#NO_ID].
  public String secondId() {
    return secondId;
  }

  /// The offset up to which the two streams are equal, or -1 without a secondary ID.
  public long secondEnd() {
    return secondEnd;
  }

  /// Forgets both IDs, because the node has loaded a snapshot of this stream.
  public void replace(String newId) {
    id = newId;
    secondId = NO_ID;
    secondEnd = -1;
  }
}
