package dev.rediscover.server.testing.faults;

import dev.rediscover.lessons.fixture.Poll;
import java.util.List;
import java.util.stream.IntStream;

/// The checks of the cluster fault tests that cover every node, not only the owner of a slot.
public final class ClusterAudit {
  private ClusterAudit() {}

  static String address(ClusterProcesses cluster, int node) {
    return "127.0.0.1:" + cluster.port(node);
  }

  /// The nodes that hold the slots of a primary. Only the first primary has a replica.
  static List<Integer> shard(int primary) {
    return primary == 0 ? List.of(0, ClusterProcesses.REPLICA) : List.of(primary);
  }

  public static List<String> shardAddresses(ClusterProcesses cluster, int primary) {
    return shard(primary).stream().map(node -> address(cluster, node)).toList();
  }

  /// Checks that no other shard has kept keys of the slot, and that the replica equals its primary.
  ///
  /// @throws AssertionError if that does not become true
  public static void checkAllNodes(ClusterProcesses cluster, int slot, int owner) {
    IntStream.rangeClosed(0, ClusterProcesses.REPLICA)
        .filter(node -> !shard(owner).contains(node))
        .forEach(node -> checkHasNoKeys(address(cluster, node), slot));
    MemberAudit.checkDigests(shardAddresses(cluster, 0));
  }

  private static void checkHasNoKeys(String address, int slot) {
    try (var node = new MemberReader(address)) {
      Poll.until(
          address + " has no keys of slot " + slot + ", which it does not own",
          () -> node.read("CLUSTER", "COUNTKEYSINSLOT", "" + slot).equals(List.of("0")));
    }
  }
}
