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
    // exercise 8.7 begin: record a reply unless one is pending
    if (markAt == NONE) {
      markAt = at;
      markIndex = committed;
    }
    // exercise 8.7 end
  }

  /// Exercise 8.7: the state machine has applied all entries through `index`. If that reaches the
  /// pending reply's commitIndex, the replica is fresh as of that reply's request.
  void applied(long index) {
    // exercise 8.7 begin: resolve the pending reply once it is applied
    if (markAt != NONE && index >= markIndex) {
      freshAt = markAt;
      markAt = NONE;
    }
    // exercise 8.7 end
  }

  /// Exercise 8.7: the replica's staleness, or [#UNKNOWN] if it has never caught up.
  long millis(long now) {
    // exercise 8.7 begin: return the replica's staleness
    return freshAt == NONE ? UNKNOWN : now - freshAt;
    // exercise 8.7 end
  }
}
