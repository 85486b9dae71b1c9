package dev.rediscover.raft;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/// The heartbeats of a leader, in rounds, and who has answered which. When a majority has answered a round, this node
/// was still the leader when that round began.
final class Rounds {
  private record Round(long number, long beganAt) {}

  private final Map<Integer, Long> answered = new HashMap<>();
  private final Deque<Round> open = new ArrayDeque<>();
  private long last;
  private long confirmed;
  private long confirmedAt;

  /// This node leads from now on: a majority has just said so.
  void begin(long now) {
    answered.clear();
    open.clear();
    confirmed = last;
    confirmedAt = now;
  }

  /// Begins another round.
  ///
  /// @return its number
  long next(long now) {
    open.add(new Round(++last, now));
    return last;
  }

  /// The number of the last round that was begun.
  long last() {
    return last;
  }

  /// The last round that a majority has answered.
  long confirmed() {
    return confirmed;
  }

  /// When that one began.
  long confirmedAt() {
    return confirmedAt;
  }

  void answered(int from, long round, int self, Members members) {
    answered.merge(from, round, Math::max);
    confirmed = Math.max(confirmed, byMajority(self, members));
    while (!open.isEmpty() && open.getFirst().number() <= confirmed) {
      confirmedAt = open.removeFirst().beganAt();
    }
  }

  /// Exercise 7.2: the newest heartbeat round that a majority of `members` has acknowledged. The
  /// leader has acknowledged all of its own rounds, but it counts only if it is a member.
  private long byMajority(int self, Members members) {
    // exercise 7.2 begin: find the newest round acknowledged by a majority
    long[] rounds =
        members.ids().stream()
            .mapToLong(id -> id == self ? last : answered.getOrDefault(id, 0L))
            .toArray();
    Arrays.sort(rounds);
    return rounds[rounds.length - members.majority()];
    // exercise 7.2 end
  }
}
