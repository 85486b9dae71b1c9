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
    // exercise 8.9 begin: find the leadership transfer that improves the balance most
    Move best = null;
    long most = 1;
    for (Group group : groups) {
      for (Member other : group.others()) {
        long difference = led(groups, group.leader()) - led(groups, other);
        if (difference > most) {
          most = difference;
          best = new Move(group.number(), other);
        }
      }
    }
    return best;
    // exercise 8.9 end
  }

  /// How many groups a server leads.
  private static long led(Collection<Group> groups, Member server) {
    return groups.stream().filter(group -> group.leader().equals(server)).count();
  }
}
