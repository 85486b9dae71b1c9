package dev.rediscover.server.migration;

import static dev.rediscover.server.testing.ClusterFolder.ask;
import static dev.rediscover.server.testing.ClusterFolder.id;
import static dev.rediscover.server.testing.ClusterFolder.meet;
import static dev.rediscover.server.testing.ConfiguredServer.concat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.Replies;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// CLUSTER REBALANCE on a cluster of three nodes, of which one has all slots.
@Timeout(120)
final class RebalanceTest {
  private static final int KEYS = 5000;
  private static final int SLOTS = 16_384;

  @TempDir private Path folder;

  @AutoClose private ClusterFolder cluster;
  private final int[] ports = new int[3];

  @BeforeEach
  void start() throws Exception {
    cluster = new ClusterFolder(folder, 5000);
    for (int node = 0; node < ports.length; node++) {
      ports[node] = cluster.ours().port();
      ask(ports[node], "CLUSTER", "SET-CONFIG-EPOCH", "" + (node + 1));
    }
    ask(ports[0], "CLUSTER", "ADDSLOTSRANGE", "0", "" + (SLOTS - 1));
    for (int node = 1; node < ports.length; node++) {
      meet(ports[0], ports[node]);
    }
    for (int port : ports) {
      Poll.until(
          "all know each other", () -> knows(port, "known_nodes:3") && knows(port, "state:ok"));
    }
  }

  private static boolean knows(int port, String fact) {
    return ask(port, "CLUSTER", "INFO").contains("cluster_" + fact);
  }

  private static String rebalance(int port, String... options) {
    return Replies.ask(port, concat(new String[] {"CLUSTER", "REBALANCE"}, options));
  }

  /// How many slots a node has, as it says itself.
  private static int slots(int port) {
    int sum = 0;
    String mine = ask(port, "CLUSTER", "NODES").replaceAll("(?s).*?([^\n]*myself[^\n]*).*", "$1");
    String[] words = mine.split(" ");
    for (int i = 8; i < words.length; i++) {
      String[] ends = words[i].split("-");
      sum += Integer.parseInt(ends[ends.length - 1]) - Integer.parseInt(ends[0]) + 1;
    }
    return sum;
  }

  private void awaitSlots(int... wanted) {
    for (int node = 0; node < ports.length; node++) {
      int port = ports[node];
      int its = wanted[node];
      Poll.until("node " + node + " has " + its + " slots", () -> Math.abs(slots(port) - its) <= 1);
    }
  }

  @Test
  void emptyNodes_getTheirShare_withTheKeys() throws Exception {
    ask(ports[0], "DEBUG", "POPULATE", "" + KEYS);
    assertThat(rebalance(ports[1])).as("empty nodes were not asked for").isEqualTo("*0\r\n");
    String plan = rebalance(ports[1], "EMPTY", "SIMULATE");
    assertThat(plan).startsWith("*2\r\n");
    assertThat(slots(ports[0])).isEqualTo(SLOTS);
    // Not the owner: it asks the owner.
    assertThat(rebalance(ports[1], "EMPTY")).isEqualTo(plan);
    awaitSlots(SLOTS / 3, SLOTS / 3, SLOTS / 3);
    int keys = 0;
    for (int port : ports) {
      keys += Integer.parseInt(ask(port, "DBSIZE"));
    }
    assertThat(keys).isEqualTo(KEYS);
    Poll.until("all see it", () -> rebalance(ports[2]).equals("*0\r\n"));
  }

  @Test
  void weights_decide() throws Exception {
    rebalance(ports[0], "WEIGHT", id(ports[1]), "3");
    awaitSlots(SLOTS / 4, SLOTS * 3 / 4, 0);
  }

  @Test
  void whatCanNotBe_isRefused_andNothingMoves() {
    String me = id(ports[0]);
    String other = "0".repeat(40);
    assertThat(rebalance(ports[0], "WEIGHT", other, "1"))
        .isEqualTo("-ERR Unknown node " + other + "\r\n");
    assertThat(rebalance(ports[0], "WEIGHT", me, "-1"))
        .startsWith("-ERR a weight must be a non-negative number");
    assertThat(rebalance(ports[0], "WEIGHT", me, "0")).startsWith("-ERR No node is left");
    assertThat(rebalance(ports[0], "WEIGHT", me)).startsWith("-ERR syntax error");
    assertThat(rebalance(ports[0], "NOW")).startsWith("-ERR syntax error");
    assertThat(slots(ports[0])).isEqualTo(SLOTS);
  }
}
