package dev.rediscover.consensus;

import dev.rediscover.sharding.BoundedLoads;
import dev.rediscover.sharding.KeyHash;
import dev.rediscover.sharding.Ring;
import dev.rediscover.sharding.RingNode;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Which group has which slots, and which servers keep a group. Both follow from the ring of week 5, so whoever knows
/// the servers and the number of groups finds the same.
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
    // exercise 8.9 begin: assign every hash slot to a group
    List<RingNode> nodes =
        IntStream.range(0, groups).mapToObj(group -> RingNode.of("" + group)).toList();
    return Arrays.stream(BoundedLoads.slots(nodes)).mapToInt(Integer::parseInt).toArray();
    // exercise 8.9 end
  }

  /// Exercise 8.9: the servers that replicate a group: the preference list of its position on the
  /// ring, which is shorter than `copies` if there are too few servers.
  ///
  /// @param copies the replication factor
  public static List<Member> members(int group, List<Member> servers, int copies) {
    Map<String, Member> byName =
        servers.stream().collect(Collectors.toMap(Member::address, Function.identity()));
    List<RingNode> nodes = servers.stream().map(Member::address).map(RingNode::of).toList();
    long place = KeyHash.of("group " + group);
    // exercise 8.9 begin: choose the servers that replicate this group
    String[] names = new String[copies];
    int count = Ring.of(Ring.PLACES, nodes).preferred(place, names);
    return Arrays.stream(names, 0, count).map(byName::get).toList();
    // exercise 8.9 end
  }
}
