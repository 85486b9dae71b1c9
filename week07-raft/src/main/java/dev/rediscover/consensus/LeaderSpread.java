package dev.rediscover.consensus;

import java.util.Collection;

/// Balances the leaders of many Raft groups across the servers. A leader does more work than a
/// follower, and after a failure one server may lead every group.
///
/// Thread: any.
public final class LeaderSpread {
  /// A group's current state.
  ///
  /// @param leader its leader
  /// @param others its reachable followers
  public record Group(int number, Member leader, Collection<Member> others) {}

  /// A transfer of a group's leadership to one of its followers.
  public record Move(int group, Member to) {}

  private LeaderSpread() {}

  /// Exercise 8.9: the leadership transfer, from a group's leader to one of its `others`, with the
  /// largest difference in the number of groups led. The first one wins a tie.
  ///
  /// @return null if no transfer has a difference of two or more
  public static Move next(Collection<Group> groups) {
    throw new UnsupportedOperationException(
        "exercise 8.9: find the leadership transfer that improves the balance most");
  }

  /// How many groups a server leads.
  private static long led(Collection<Group> groups, Member server) {
    return groups.stream().filter(group -> group.leader().equals(server)).count();
  }
}
