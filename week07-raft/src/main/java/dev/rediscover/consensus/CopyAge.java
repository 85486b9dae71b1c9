package dev.rediscover.consensus;

/// A follower's staleness. The follower asks its leader for the commitIndex (ReadIndex). Once it has
/// applied the log up to that index, it is fresh as of the time at which it sent the request.
///
/// Times are in milliseconds, from any start.
///
/// Thread: one.
final class CopyAge {
  /// Longer than any bound: this copy has never had all that its leader had.
  static final long UNKNOWN = Long.MAX_VALUE;

  private static final long NONE = Long.MIN_VALUE;

  /// The copy has everything that was committed at this time.
  private long freshAt = NONE;

  /// The pending reply: when its request was sent, and the leader's commitIndex in it.
  private long markAt = NONE;

  private long markIndex;

  /// Exercise 8.7: records a ReadIndex reply, unless an earlier one is still pending.
  ///
  /// @param at when the follower sent the request
  /// @param committed the leader's commitIndex in the reply
  void heard(long at, long committed) {
    throw new UnsupportedOperationException("exercise 8.7: record a reply unless one is pending");
  }

  /// Exercise 8.7: the state machine has applied all entries through `index`. If that reaches the
  /// pending reply's commitIndex, the replica is fresh as of that reply's request.
  void applied(long index) {
    throw new UnsupportedOperationException(
        "exercise 8.7: resolve the pending reply once it is applied");
  }

  /// Exercise 8.7: the replica's staleness, or [#UNKNOWN] if it has never caught up.
  long millis(long now) {
    throw new UnsupportedOperationException("exercise 8.7: return the replica's staleness");
  }
}
