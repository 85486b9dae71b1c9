package dev.rediscover.server.cluster;

import static dev.rediscover.server.testing.ClusterFolder.ask;
import static dev.rediscover.server.testing.ClusterFolder.meet;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.ClusterFolder;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Nodes that get to know each other.
@Timeout(120)
class MeetTest {
  private static final int NODES = 8;

  @TempDir Path folder;

  /// Each node meets the next one, while that is being met: the rest they hear from each other.
  @Test
  void nodesOfAChain_allKnowEachOther() throws Exception {
    try (ClusterFolder cluster = new ClusterFolder(folder, 3000)) {
      int[] ports = new int[NODES];
      for (int i = 0; i < NODES; i++) {
        ports[i] = cluster.ours().port();
      }
      for (int i = 0; i + 1 < NODES; i++) {
        meet(ports[i], ports[i + 1]);
      }
      for (int port : ports) {
        Poll.until(
            "all know all",
            () -> ask(port, "CLUSTER", "INFO").contains("cluster_known_nodes:" + NODES));
      }
    }
  }
}
