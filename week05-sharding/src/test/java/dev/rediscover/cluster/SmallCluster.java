package dev.rediscover.cluster;

import dev.rediscover.cluster.BusMessage.Header;
import dev.rediscover.sharding.SlotSet;
import dev.rediscover.sharding.SlotTable;
import java.util.SplittableRandom;

/// Five primaries, `a` to `e`, with ten slots each, and `r`, a replica of `b`. The node under test is `a`. A node
/// fails after 1,000 ms without an answer.
class SmallCluster extends NoEffects {
  static final int TIMEOUT = 1000;

  /// The clock's first reading: milliseconds since 1970, so it is far above 2^31.
  static final long START = 1_800_000_000_000L;

  private static final MembershipSettings SETTINGS = settings(TIMEOUT);

  final ClusterMap map = new ClusterMap(new SlotTable());
  final Courier courier = new Courier(map, this, new SplittableRandom(1), SETTINGS);

  SmallCluster() {
    StringBuilder nodes = new StringBuilder();
    for (int i = 0; i < 5; i++) {
      char name = (char) ('a' + i);
      nodes.append(id(name)).append(" 10.0.0.").append(i).append(":1@2 ");
      nodes.append(i == 0 ? "myself,master" : "master").append(" - 0 0 ").append(i + 1);
      nodes.append(" connected ").append(10 * i).append('-').append(10 * i + 9).append('\n');
    }
    nodes.append(id('r') + " 10.0.0.9:1@2 slave " + id('b') + " 0 0 2 connected\n");
    NodesText.read(nodes + "vars currentEpoch 5 lastVoteEpoch 0\n", map, 0);
    map.nodes().forEach(node -> node.link = Link.accepted(0, "", ""));
    at(START);
  }

  static MembershipSettings settings(int timeout) {
    return new MembershipSettings(timeout, false, false, 0, 1000, 1, true, "10.0.0.1", 1, 2, "");
  }

  static String id(char name) {
    return String.valueOf(name).repeat(40);
  }

  ClusterNode node(char name) {
    return map.find(id(name));
  }

  /// It is this time now, in milliseconds.
  SmallCluster at(long millis) {
    courier.begin(millis);
    return this;
  }

  /// What `r` says when it asks for a vote.
  ///
  /// @param configEpoch that it knows its primary's slots by
  static Header request(long epoch, long configEpoch) {
    return request(epoch, configEpoch, 0);
  }

  /// @param marks 0, or [BusMessage#FORCED] if an operator wants it
  static Header request(long epoch, long configEpoch, int marks) {
    return request(epoch, configEpoch, marks, SlotSet.of(10, 19));
  }

  /// A vote request that claims other slots than those of `b`.
  static Header request(long epoch, long configEpoch, int marks, SlotSet slots) {
    return new Header(id('r'), epoch, configEpoch, 0, slots, id('b'), "", 1, 2, 2, true, marks);
  }
}
