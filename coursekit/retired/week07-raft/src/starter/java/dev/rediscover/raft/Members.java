package dev.rediscover.raft;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/// The nodes that vote. Immutable.
///
/// @param ids their numbers
public record Members(SortedSet<Integer> ids) {
  public Members {
    ids = Collections.unmodifiableSortedSet(new TreeSet<>(ids));
  }

  /// The nodes 0, 1, 2 ...
  public static Members first(int count) {
    var ids = new TreeSet<Integer>();
    for (int id = 0; id < count; id++) {
      ids.add(id);
    }
    return new Members(ids);
  }

  /// Exercise 7.0: returns the quorum size, the smallest number of members that is more than half.
  public int majority() {
    throw new UnsupportedOperationException("exercise 7.0: return the size of a majority quorum");
  }

  public boolean has(int id) {
    return ids.contains(id);
  }

  /// Whether a majority of them is among these nodes.
  public boolean isMajority(Collection<Integer> nodes) {
    int count = 0;
    for (int node : nodes) {
      count += has(node) ? 1 : 0;
    }
    return count >= majority();
  }

  public Members with(int id) {
    var more = new TreeSet<>(ids);
    more.add(id);
    return new Members(more);
  }

  public Members without(int id) {
    var less = new TreeSet<>(ids);
    less.remove(id);
    return new Members(less);
  }

  /// How an entry of the log says it: `0 1 2`.
  public String text() {
    return String.join(" ", ids.stream().map(String::valueOf).toList());
  }

  /// Reads what [#text()] wrote.
  public static Members of(String text) {
    var ids = new TreeSet<Integer>();
    for (String id : text.isEmpty() ? new String[0] : text.split(" ")) {
      ids.add(Integer.valueOf(id));
    }
    return new Members(ids);
  }

  @Override
  public String toString() {
    return text();
  }
}
