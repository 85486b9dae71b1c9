package dev.rediscover.raft;

/// A place in a log: the number of an entry, from 1, and the term in which a leader made it. Two logs that have an
/// entry of the same term at the same place are the same up to there.
///
/// @param term the term, 0 before the first entry
/// @param index the number, 0 before the first entry
public record Position(long term, long index) {
  /// Before the first entry.
  public static final Position START = new Position(0, 0);

  /// Exercise 7.1: whether a log that ends here is at least as up-to-date as one that ends at
  /// `other` (section 5.4.1 of the Raft paper).
  public boolean isAtLeast(Position other) {
    // exercise 7.1 begin: is this log at least as up-to-date as the other?
    return term > other.term || term == other.term && index >= other.index;
    // exercise 7.1 end
  }

  /// `3/7` for entry 7 of term 3.
  @Override
  public String toString() {
    return term + "/" + index;
  }
}
