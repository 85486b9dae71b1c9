package dev.rediscover.server.cluster;

import static dev.rediscover.server.testing.ClusterFolder.ask;
import static dev.rediscover.server.testing.ClusterFolder.at;
import static dev.rediscover.server.testing.ClusterFolder.id;
import static dev.rediscover.server.testing.ClusterFolder.replicate;
import static dev.rediscover.server.testing.ClusterFolder.tool;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Our nodes and real redis-servers in one cluster.
@Timeout(120)
class MixedClusterTest {
  @TempDir Path folder;

  @AutoClose private ClusterFolder cluster;

  @BeforeEach
  void begin() {
    cluster = new ClusterFolder(folder, 2000);
  }

  /// A node that has just joined takes a moment to learn who owns what.
  private static boolean agree(int port) {
    return tool("check", at(port)).contains("All nodes agree about slots configuration");
  }

  private static boolean isOk(int port) {
    return ask(port, "CLUSTER", "INFO").contains("cluster_state:ok");
  }

  private static boolean isPrimary(int port) {
    return ask(port, "ROLE").contains("master");
  }

  private static boolean isInSync(int port) {
    return ask(port, "INFO", "replication").contains("master_link_status:up");
  }

  @Test
  void deadPrimary_isReplacedByTheOtherKindOfNode() throws Exception {
    RealRedis theirPrimary = cluster.theirs();
    RunningServer ourPrimary = cluster.ours("primary");
    int third = cluster.ours("third").port();
    int theirs = theirPrimary.port();
    int ours = ourPrimary.port();
    String made = tool("create", at(theirs), at(ours), at(third), "--cluster-yes");
    assertThat(made).contains("All 16384 slots covered");
    int ourReplica = cluster.ours("replica").port();
    int theirReplica = cluster.theirs().port();
    for (int replica : new int[] {ourReplica, theirReplica}) {
      Poll.until("all agree about the slots", () -> agree(third));
      assertThat(tool("add-node", at(replica), at(third))).contains("New node added correctly");
      // Until then the tool asks the old ones only, and they agree.
      String id = id(replica);
      Poll.until("the new node is known", () -> ask(third, "CLUSTER", "NODES").contains(id));
    }
    replicate(ourReplica, theirs);
    replicate(theirReplica, ours);
    ClusterFolder.awaitElectable(ourReplica, ours, third);
    ClusterFolder.awaitElectable(theirReplica, ourReplica, third);
    Poll.until("all serve", () -> isOk(theirs) && isOk(ours) && isOk(third));

    theirPrimary.close();
    Poll.until("our replica takes over from theirs", () -> isPrimary(ourReplica));
    Poll.until("the cluster serves again", () -> isOk(third) && isOk(ours) && isOk(ourReplica));

    ourPrimary.close();
    Poll.until("their replica takes over from ours", () -> isPrimary(theirReplica));
    Poll.until("the cluster serves again", () -> isOk(third) && isOk(theirReplica));
  }

  @Test
  void handover_goesBothWays() throws Exception {
    // A stall of half the node timeout resets a bus link, and a manual failover is not retried.
    cluster = new ClusterFolder(folder, 10_000);
    int theirs = cluster.theirs().port();
    int ours = cluster.ours("ours").port();
    int voter = cluster.theirs().port();
    assertThat(tool("create", at(theirs), at(ours), at(voter), "--cluster-yes"))
        .contains("All 16384 slots covered");
    int replica = cluster.ours("replica").port();
    assertThat(tool("add-node", at(replica), at(ours))).contains("New node added correctly");
    replicate(replica, theirs);
    ClusterFolder.awaitElectable(replica, theirs, ours, voter);
    assertThat(ask(replica, "CLUSTER", "FAILOVER")).isEqualTo("OK");
    Poll.until("ours is the primary", () -> isPrimary(replica) && !isPrimary(theirs));
    Poll.until("theirs follows", () -> isInSync(theirs));
    String primary = id(replica);
    String follower = id(theirs);
    for (int node : new int[] {ours, voter, replica}) {
      Poll.until(
          "all know it",
          () ->
              ask(node, "CLUSTER", "NODES")
                  .matches("(?s).*" + follower + " \\S+ slave " + primary + ".*"));
    }
    ClusterFolder.awaitElectable(theirs, ours, voter, replica);
    assertThat(ask(theirs, "CLUSTER", "FAILOVER")).isEqualTo("OK");
    Poll.until("theirs is the primary again", () -> isPrimary(theirs) && !isPrimary(replica));
  }

  @Test
  void node_comesBackWithItsMap() throws Exception {
    RunningServer first = cluster.ours("again");
    String id = id(first.port());
    assertThat(ask(first.port(), "CLUSTER", "ADDSLOTSRANGE", "0", "99")).isEqualTo("OK");
    first.close();
    int port = cluster.ours("again").port();
    assertThat(id(port)).isEqualTo(id);
    assertThat(ask(port, "CLUSTER", "NODES")).contains("myself,master").contains(" 0-99");
  }
}
