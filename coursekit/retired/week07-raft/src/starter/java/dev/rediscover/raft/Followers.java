package dev.rediscover.raft;

import java.util.TreeMap;

/// What a leader knows of the logs of the others.
final class Followers {
  /// One of them.
  static final class Follower {
    /// What it's sent next: a guess.
    long next;

    /// Up to where its log is known to be the leader's.
    long match;

    /// What it was last told of the commit.
    long toldCommit;

    /// Whether an answer to some entries is still to come.
    boolean isWaiting;

    private Follower(long next) {
      this.next = next;
    }
  }

  private final TreeMap<Integer, Follower> all = new TreeMap<>();
  private long firstNext;

  /// This node leads from now on. It knows nothing of the others, and hopes that they have everything.
  void begin(long last) {
    all.clear();
    firstNext = last + 1;
  }

  Follower get(int id) {
    return all.computeIfAbsent(id, _ -> new Follower(firstNext));
  }

  /// A follower has answered.
  ///
  /// @return whether that's news. An answer that comes twice must not be followed by two messages: they would be answered
  ///     by two more, without end.
  boolean answered(int from, boolean isMatched, long index) {
    long next = get(from).next;
    learn(from, isMatched, index);
    return get(from).next != next;
  }

  /// Exercise 7.3: updates matchIndex and nextIndex from an AppendEntries reply, which may be stale
  /// or duplicated. matchIndex never decreases, and nextIndex stays above it.
  private void learn(int from, boolean isMatched, long index) {
    Follower follower = get(from);
    follower.isWaiting = false;
    throw new UnsupportedOperationException(
        "exercise 7.3: update matchIndex and nextIndex from this reply");
  }

  /// Exercise 7.4: the leader's new commitIndex: the highest index stored on a majority of
  /// `members`, if that entry is from the current term. The leader counts only if it is a member.
  ///
  /// An entry from an older term can be overwritten even if a majority stores it (Figure 8).
  ///
  /// @param self the leader, whose matchIndex is the end of its log
  /// @param commit the current commitIndex; the result is never lower
  long committable(int self, Members members, RaftLog log, long term, long commit) {
    throw new UnsupportedOperationException("exercise 7.4: compute the leader's commitIndex");
  }
}
