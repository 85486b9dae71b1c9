package dev.rediscover.server.cluster;

import static dev.rediscover.lessons.fixture.RealRedis.Release.REDIS_7_0;
import static dev.rediscover.lessons.fixture.RealRedis.Release.REDIS_7_4;
import static dev.rediscover.lessons.fixture.RealRedis.freePort;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.Script;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Our node and a real one begin with the same `nodes.conf`. So they must send clients to the same places, in the
/// same words.
@Timeout(60)
class RedirectsDifferentialTest {
  private static final String WAITS = "blocked";

  @TempDir Path folder;

  private List<String> settings(String name, String nodes, String coverage) throws IOException {
    Path own = Files.createDirectories(folder.resolve(name));
    Files.writeString(own.resolve("nodes.conf"), nodes);
    List<String> settings = new ArrayList<>(List.of("dir", own.toString()));
    settings.addAll(List.of("cluster-enabled", "yes", "cluster-port", "" + freePort()));
    // The other nodes aren't there. So that nobody minds, they have an hour to answer.
    settings.addAll(List.of("cluster-node-timeout", "3600000"));
    settings.addAll(List.of("cluster-require-full-coverage", coverage));
    return settings;
  }

  private void compare(
      RealRedis.Release release, String nodes, String coverage, String state, String... scripts)
      throws IOException, InterruptedException {
    String[] ourSettings = settings("ours", nodes, coverage).toArray(String[]::new);
    String[] theirFlags = ClusterFolder.flags(settings("theirs", nodes, coverage));
    try (RunningServer ours = RunningServer.startedNow(ourSettings);
        RealRedis theirs = RealRedis.started(release, theirFlags)) {
      awaitState(ours.port(), state);
      awaitState(theirs.port(), state);
      for (String script : scripts) {
        String wanted = withReplies(script);
        assertThat(play(ours.port(), wanted)).isEqualTo(play(theirs.port(), wanted));
      }
    }
  }

  private static void awaitState(int port, String state) {
    try (Wire wire = Wire.to(port)) {
      Poll.until(
          () -> "the cluster's state is " + state,
          Poll.limit(2),
          () -> wire.ask("CLUSTER", "INFO").contains("cluster_state:" + state));
    }
  }

  private static String play(int port, String script) {
    try (Script playing = new Script(port)) {
      return playing.play(script);
    }
  }

  /// Every command has a reply but the one before `blocked`.
  private static String withReplies(String script) {
    String[] lines = script.strip().split("\n");
    StringBuilder all = new StringBuilder();
    for (int i = 0; i < lines.length; i++) {
      boolean waits = i + 1 < lines.length && lines[i + 1].strip().startsWith(WAITS);
      boolean replies = !waits && !lines[i].strip().startsWith(WAITS);
      all.append(lines[i]).append(replies ? " = ?\n" : "\n");
    }
    return all.toString();
  }

  @Test
  void primary_saysWhatRedisSays() throws Exception {
    compare(REDIS_7_4, RedirectScripts.PRIMARY, "no", "ok", RedirectScripts.OF_A_PRIMARY);
  }

  /// Redis 7.4.7 drops the connection in this setup.
  @Test
  void shardChannels_areRedirectedAsInRedis70() throws Exception {
    compare(REDIS_7_0, RedirectScripts.PRIMARY, "no", "ok", RedirectScripts.SHARD_CHANNELS);
  }

  @Test
  void whoWaitsInVain_isToldWhereToGo() throws Exception {
    compare(REDIS_7_0, RedirectScripts.PRIMARY, "no", "ok", RedirectScripts.WHILE_WAITING);
  }

  @Test
  void replica_saysWhatRedisSays() throws Exception {
    compare(REDIS_7_4, RedirectScripts.REPLICA, "no", "ok", RedirectScripts.OF_A_REPLICA);
  }

  @Test
  void clusterThatIsDown_saysWhatRedisSays() throws Exception {
    compare(REDIS_7_0, RedirectScripts.PRIMARY, "yes", "fail", RedirectScripts.WHILE_DOWN);
  }
}
