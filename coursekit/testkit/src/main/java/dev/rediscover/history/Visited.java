package dev.rediscover.history;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Where a search has been. Thread: one.
final class Visited {
  /// What was done and what came of it. All up to `from` is done, so only what is behind it is kept.
  private record Place(int from, BitSet behind, Object value) {}

  /// Which commands without an answer were used up on the ways to a place.
  private final Map<Place, List<BitSet>> places = new HashMap<>();

  /// Notes a place.
  ///
  /// @return false if the search was there before with no less left to try
  boolean isNew(BitSet done, BitSet used, Object value) {
    int from = done.nextClearBit(0);
    BitSet behind = done.get(from, Math.max(from, done.length()));
    List<BitSet> ways =
        places.computeIfAbsent(new Place(from, behind, value), _ -> new ArrayList<>(1));
    if (isCovered(used, ways)) {
      return false;
    }
    ways.add((BitSet) used.clone());
    return true;
  }

  /// Whether one of some sets has nothing that this one hasn't.
  static boolean isCovered(BitSet set, List<BitSet> others) {
    for (BitSet other : others) {
      BitSet more = (BitSet) other.clone();
      more.andNot(set);
      if (more.isEmpty()) {
        return true;
      }
    }
    return false;
  }
}
