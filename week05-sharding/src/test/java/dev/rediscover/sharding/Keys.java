package dev.rediscover.sharding;

import dev.rediscover.lessons.Cohort;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Keys and nodes for the tests of this week.
final class Keys {
  private Keys() {}

  /// Hashes of keys, as a good hash gives them: the same in every run of a cohort.
  static long[] hashes(int count) {
    var random = new SplittableRandom(Cohort.seed("5/keys", 414));
    return random.longs(count).toArray();
  }

  /// Names of nodes: `n1` and so on.
  static List<String> nodes(int count) {
    return nodes("n", count);
  }

  static List<String> nodes(String prefix, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> prefix + i).toList();
  }

  /// Nodes of weight 1, each in a rack of its own, on a ring.
  static Ring ring(int places, List<String> names) {
    return unweighted(places, names.stream().map(RingNode::of).toList());
  }

  /// A ring on which all nodes have the same number of tokens, so that it needs nothing from 5.4.
  static Ring unweighted(int places, List<RingNode> nodes) {
    return Ring.of(places, nodes, _ -> places);
  }

  /// A circle with so many places for each node.
  static Circle circle(int places, List<String> names) {
    Circle circle = Circle.EMPTY;
    for (String name : names) {
      circle = circle.with(name, VirtualNodes.places(name, places));
    }
    return circle;
  }
}
