package dev.rediscover.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// How nodes get to know each other, and what they tell each other of themselves, in virtual time.
class AcquaintanceTest {
  /// The first link ends with the MEET on its way.
  @Test
  void meet_thatIsLost_isSaidAgain() {
    VirtualCluster cluster = new VirtualCluster(1);
    VirtualCluster.Node first = cluster.add("");
    VirtualCluster.Node second = cluster.add("");
    first.operate(operations -> operations.meet("10.0.0.1", 1, 2));
    while (first.membership.sent()[BusCounts.type(hello(BusMessage.Kind.MEET))] == 0) {
      cluster.run(1);
    }
    cluster.cutAll();
    cluster.run(500);
    assertThat(second.sees(first)).as("whom the second node knows").isNotNull();
    assertThat(first.sees(second)).as("whom the first node knows").isNotNull();
  }

  private static BusMessage.Body hello(BusMessage.Kind kind) {
    return new BusMessage.Hello(kind, java.util.List.of(), "");
  }

  /// Adds nodes, each of which meets the next one.
  private static void addChain(VirtualCluster cluster, int size) {
    for (int i = 0; i < size; i++) {
      int epoch = i + 1;
      cluster.add("").operate(operations -> operations.configEpoch(epoch));
    }
    for (int i = 0; i + 1 < size; i++) {
      int next = i + 1;
      cluster.node(i).operate(operations -> operations.meet("10.0.0." + next, 1, next + 1));
    }
  }

  /// The disk is slow, and a node that joins would stop everybody if all that is said of it were synced at once.
  @Test
  void chain_joinsWithFewWritesToTheDisk() {
    int size = 20;
    VirtualCluster cluster = new VirtualCluster(1);
    addChain(cluster, size);
    cluster.run(5000);
    for (int i = 0; i < size; i++) {
      assertThat(cluster.node(i).membership.map().size())
          .as("nodes that %d knows", i)
          .isEqualTo(size);
      assertThat(cluster.node(i).saves).as("writes to the disk of node %d", i).isLessThan(10);
    }
  }

  /// A primary that ends must know at once whom it can't hand over to.
  @Test
  void changedSetting_isToldAtOnce() {
    VirtualCluster cluster = VirtualCluster.ofPrimaries(3, 1);
    cluster.run(3000);
    VirtualCluster.Node replica = cluster.node(3);
    replica.membership.settings(cluster.now(), VirtualCluster.settings(3, true));
    cluster.run(1);
    assertThat(cluster.node(0).sees(replica).is(Flags.NO_FAILOVER)).isTrue();
  }

  /// As on a machine that has much else to do.
  @Test
  void chain_ofSlowNodes_joins() {
    int size = 5;
    for (int seed = 1; seed <= 3; seed++) {
      VirtualCluster cluster = new VirtualCluster(seed);
      cluster.slow(3000);
      addChain(cluster, size);
      cluster.run(40_000);
      for (int i = 0; i < size; i++) {
        assertThat(cluster.node(i).membership.map().size())
            .as("nodes that %d knows, seed %d", i, seed)
            .isEqualTo(size);
      }
    }
  }

  /// The others still tell of a node that isn't any more, and it lived where this one is.
  @Test
  void nodeThatWasReset_doesNotLearnItsOldSelf() {
    VirtualCluster cluster = VirtualCluster.ofPrimaries(3, 7);
    VirtualCluster.Node replica = cluster.node(3);
    cluster.run(2000);
    String oldId = replica.membership.map().myself().id();
    replica.operate(it -> it.reset(true));
    cluster.node(0).operate(it -> it.meet("10.0.0.3", 1, 4));
    cluster.run(5000);
    assertThat(replica.sees(cluster.node(1))).isNotNull();
    assertThat(replica.membership.map().find(oldId)).isNull();
  }
}
