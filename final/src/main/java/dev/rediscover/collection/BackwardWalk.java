package dev.rediscover.collection;

import java.util.function.IntConsumer;

/// A walk through a large sorted set from its last member to the first, with pauses in which it may change.
///
/// It remembers a place between two members and not one of them, so it does not matter which are gone when
/// it goes on. A member that keeps its score is shown once; one that moves may be shown again, or never.
///
/// Thread: engine.
public final class BackwardWalk {
  private final ScoredTable set;

  /// All members before it are still to be shown.
  private Edge edge = Edge.END;

  BackwardWalk(ScoredTable set) {
    this.set = set;
  }

  /// Shows the next members.
  ///
  /// @param most how many at most
  /// @param visitor sees their handles in [SortedSetValue#table()]; must not change the sorted set
  /// @return whether there are more
  public boolean step(int most, IntConsumer visitor) {
    int to = set.countBefore(edge);
    int from = Math.max(0, to - most);
    if (from < to) {
      set.handles(from, to, true, visitor);
      edge = set.edgeBefore(from);
    }
    return from > 0;
  }
}
