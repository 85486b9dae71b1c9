package dev.rediscover.consensus;

import java.util.Collection;

/// Spreads the leaders of many groups over the servers: a leader does most of the work, and after a failure one server
/// may have them all.
///
/// Thread: any.
public final class LeaderSpread {
  /// A group as it is now.
  ///
  /// @param leader who leads it
  /// @param others who else could: its followers that can be reached
  public record Group(int number, Member leader, Collection<Member> others) {}

  /// A group is to be led by another one of its members.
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
