package dev.rediscover.consensus;

import dev.rediscover.sharding.KeyHash;
import dev.rediscover.sharding.Ring;
import dev.rediscover.sharding.RingNode;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The placement of Multi-Raft: the group of each hash slot, and the servers of each group. Both
/// use week 5's ring, so every node computes the same placement without a metadata service.
///
/// ```
///   key ──▶ slot ── the ring of groups ──▶ group ── the ring of servers ──▶ its members
/// ```
///
/// Thread: any.
public final class GroupMap {
  private GroupMap() {}

  /// Exercise 8.9: assigns each of the 16,384 slots to a group by consistent hashing with bounded
  /// loads.
  ///
  /// @param groups how many there are. Their names on the ring are their numbers: `0`, `1` ...
  public static int[] slots(int groups) {
    throw new UnsupportedOperationException("exercise 8.9: assign every hash slot to a group");
  }

  /// The servers that replicate a group: the preference list of its position on the ring, which is
  /// shorter than `copies` if there are too few servers. Bug hunt 8.32 is about this method.
  ///
  /// @param copies the replication factor
  public static List<Member> members(int group, List<Member> servers, int copies) {
    Map<String, Member> byName =
        servers.stream().collect(Collectors.toMap(Member::address, Function.identity()));
    List<RingNode> nodes = servers.stream().map(Member::address).map(RingNode::of).toList();
    long place = KeyHash.of("group " + group);
    String[] names = new String[copies];
    int count = Ring.of(Ring.PLACES, nodes).preferred(place, names);
    return Arrays.stream(names, 0, count).map(byName::get).toList();
  }
}
