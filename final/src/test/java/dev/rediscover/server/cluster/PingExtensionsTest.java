package dev.rediscover.server.cluster;

import static dev.rediscover.lessons.fixture.RealRedis.Release.REDIS_7_4;
import static dev.rediscover.server.testing.ClusterFolder.ask;
import static dev.rediscover.server.testing.ClusterFolder.id;
import static dev.rediscover.server.testing.ClusterFolder.meet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shard IDs and CLUSTER FORGET travel between our nodes and those of Redis 7.4.
final class PingExtensionsTest {
  @TempDir Path folder;

  @AutoClose private ClusterFolder cluster;

  @BeforeEach
  void createCluster() {
    cluster = new ClusterFolder(folder, 2000);
  }

  private static String shardId(int port) {
    return ask(port, "CLUSTER", "MYSHARDID");
  }

  private static boolean knows(int port, String id) {
    return ask(port, "CLUSTER", "NODES").contains(id);
  }

  private static void join(int... ports) throws InterruptedException {
    for (int i = 1; i < ports.length; i++) {
      meet(ports[i], ports[0]);
    }
    for (int port : ports) {
      for (int other : ports) {
        Poll.until("the nodes know each other", () -> knows(port, id(other)));
      }
    }
  }

  @Test
  void replicas_adoptTheShardId_andKeepItAfterAFailoverAndARestart() throws Exception {
    int redis = cluster.theirs(REDIS_7_4).port();
    RunningServer ours = cluster.ours("replica");
    int second = cluster.ours().port();
    String shard = shardId(redis);
    assertThat(shardId(ours.port())).matches("[0-9a-f]{40}").isNotEqualTo(shard);
    join(redis, ours.port(), second);

    ask(ours.port(), "CLUSTER", "REPLICATE", id(redis));
    Poll.until("our replica has the shard ID", () -> shardId(ours.port()).equals(shard));
    assertThat(ask(ours.port(), "CLUSTER", "FAILOVER", "TAKEOVER")).isEqualTo("OK");
    ask(redis, "CLUSTER", "REPLICATE", id(second));
    Poll.until("Redis has our shard ID", () -> shardId(redis).equals(shardId(second)));

    ours.close();
    int restarted = cluster.ours("replica").port();
    assertThat(shardId(restarted)).isEqualTo(shard);
    ask(restarted, "CLUSTER", "RESET");
    assertThat(shardId(restarted)).isNotEqualTo(shard);
  }

  @Test
  void forget_reachesTheOtherNodes_inBothDirections() throws Exception {
    int redis = cluster.theirs(REDIS_7_4).port();
    int ours = cluster.ours().port();
    RunningServer first = cluster.ours();
    RunningServer second = cluster.ours();
    join(redis, ours, first.port(), second.port());
    String firstId = id(first.port());
    String secondId = id(second.port());
    first.close();
    second.close();

    assertThat(ask(redis, "CLUSTER", "FORGET", firstId)).isEqualTo("OK");
    assertThat(ask(ours, "CLUSTER", "FORGET", secondId)).isEqualTo("OK");

    Poll.until("both are forgotten", () -> !knows(ours, firstId) && !knows(redis, secondId));
    assertThat(ask(ours, "CLUSTER", "FORGET", firstId)).isEqualTo("OK");
    assertThat(ask(ours, "CLUSTER", "FORGET", "0".repeat(40))).contains("Unknown node");
  }

  @Test
  void aNodesFileOfRedis72_keepsItsShardIdAndHostname() throws Exception {
    String shard = "5".repeat(40);
    Files.writeString(
        Files.createDirectory(folder.resolve("moved")).resolve("nodes.conf"),
        String.format(
            Locale.ROOT,
            """
            %1$s :0@0,,tls-port=0,shard-id=%3$s myself,master - 0 0 0 connected
            %2$s 127.0.0.1:1@1,peer,tls-port=0,shard-id=%2$s master - 0 0 1 disconnected
            vars currentEpoch 1 lastVoteEpoch 0
            """,
            "a".repeat(40),
            "b".repeat(40),
            shard));
    int port = cluster.ours("moved").port();

    assertThat(shardId(port)).isEqualTo(shard);
    assertThat(ask(port, "CLUSTER", "NODES")).contains("@1,peer master").doesNotContain("=");
  }
}
