package dev.rediscover.server.testing;

import dev.rediscover.sharding.Slots;

/// The `nodes.conf` of a cluster whose nodes have already met, which saves seconds of gossip. The
/// first nodes are primaries with equal slot ranges, and the others replicate them in turn.
public final class NodesConf {
  private NodesConf() {}

  /// The ID of one of up to nine nodes.
  public static String id(int node) {
    return Integer.toString(node + 1).repeat(40);
  }

  /// The file of the node `self`.
  public static String of(int self, int primaries, int[] ports, int[] busPorts) {
    var file = new StringBuilder();
    for (int node = 0; node < ports.length; node++) {
      int primary = node % primaries;
      file.append(id(node) + " 127.0.0.1:" + ports[node] + "@" + busPorts[node]);
      file.append(node == self ? " myself," : " ");
      file.append(node == primary ? "master -" : "slave " + id(primary));
      file.append(" 0 0 " + (primary + 1) + " connected");
      if (node == primary) {
        int first = Slots.COUNT * node / primaries;
        file.append(" " + first + "-" + (Slots.COUNT * (node + 1) / primaries - 1));
      }
      file.append('\n');
    }
    return file + "vars currentEpoch " + primaries + " lastVoteEpoch 0\n";
  }
}
