package dev.rediscover.server.cluster;

import static dev.rediscover.server.testing.ClusterFolder.ask;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A replica in a cluster that was restarted: no setting says whom it follows, but its map does.
@Timeout(120)
class RestartedClusterReplicaTest {
  @TempDir Path folder;

  /// A key whose deadline is past is its primary's to delete: until then commands may come that mean it.
  @Test
  void replica_keepsDeadKeys_andNeedsNoSnapshot() throws Exception {
    try (ClusterFolder cluster = new ClusterFolder(folder, 15_000)) {
      RunningServer primary = cluster.ours("primary");
      RunningServer replica = cluster.ours("replica");
      int port = primary.port();
      ask(port, "CLUSTER", "ADDSLOTSRANGE", "0", "16383");
      ClusterFolder.meet(replica.port(), port);
      ClusterFolder.replicate(replica.port(), port);
      Poll.until("the primary serves", () -> ask(port, "SET", "k", "v").equals("OK"));
      ask(port, "DEBUG", "SET-ACTIVE-EXPIRE", "0");
      ask(port, "SET", "mortal", "v", "PX", "1");
      Poll.until("the replica has both", () -> ask(replica.port(), "DBSIZE").equals("2"));
      ask(replica.port(), "SAVE");
      String sent = primary.info("sync_full");
      replica.close();

      RunningServer again = cluster.ours("replica");
      Poll.until("the link is up", () -> again.info("master_link_status").equals("up"));
      assertThat(ask(again.port(), "DBSIZE")).as("keys after the restart").isEqualTo("2");
      assertThat(primary.info("sync_full")).as("snapshots that the primary sent").isEqualTo(sent);
      ask(port, "DEBUG", "SET-ACTIVE-EXPIRE", "1");
      Poll.until("the primary deletes it", () -> ask(again.port(), "DBSIZE").equals("1"));
    }
  }
}
