package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.consensus.Member;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A follower serves stale data only if it is configured to, only to READONLY connections, and only
/// within the bound.
@Timeout(240)
class RaftPartitionedFollowerTest {
  private static final String LONG_BOUND = "600000";

  @AutoClose private static RaftGroup group;

  private int follower;

  @BeforeAll
  @Timeout(120)
  static void start(@TempDir Path folder) throws IOException {
    group =
        new RaftGroup(folder, 3, "raft-follower-reads", "stale", "raft-stale-reads", LONG_BOUND);
  }

  @BeforeEach
  void chooseAFollower() {
    group.heal();
    group.write("old");
    follower = group.follower();
    configure("raft-follower-reads", "stale");
    configure("raft-stale-reads", LONG_BOUND);
    group.awaitOld(follower, ":1\r\n", "EXISTS", "old");
    Poll.until("the age is known", this::isWithinBound);
  }

  private void configure(String setting, String value) {
    assertThat(group.ask(follower, "CONFIG", "SET", setting, value)).isEqualTo("+OK\r\n");
  }

  private boolean isWithinBound() {
    RunningServer server = group.server(follower);
    return server.onEngine(server.node()::isWithinStaleBound);
  }

  @Test
  void staleData_areServedOnlyAfterReadOnly_andWithinTheBound() {
    group.isolate(follower);
    group.write("new");
    Poll.until(
        "the follower has no leader",
        () -> group.ask(follower, "GET", "old").startsWith("-CLUSTERDOWN"));
    assertThat(group.askOld(follower, "EXISTS", "old", "new")).isEqualTo(":1\r\n");
    assertThat(group.ask(follower, "KEYS", "*")).startsWith("-CLUSTERDOWN");
    configure("raft-follower-reads", "linearizable");
    assertThat(group.askOld(follower, "EXISTS", "old", "new")).startsWith("-CLUSTERDOWN");
    configure("raft-follower-reads", "stale");
    configure("raft-stale-reads", "500");
    Poll.until(
        "the data are too old",
        () -> group.askOld(follower, "GET", "old").startsWith("-CLUSTERDOWN"));
    group.heal();
    group.awaitOld(follower, ":2\r\n", "EXISTS", "old", "new");
  }

  /// A thawed follower is in the same position: it receives heartbeats of an unknown age.
  @Test
  void heartbeatsAlone_doNotKeepAFollowerWithinTheBound() {
    for (int other : List.of((follower + 1) % 3, (follower + 2) % 3)) {
      group.server(other).node().cut(Member.parse(group.address(follower)));
    }
    configure("raft-stale-reads", "500");
    Poll.until("the data are too old", () -> !isWithinBound());
    group.heal();
    Poll.until("the data are recent again", this::isWithinBound);
  }

  @Test
  void entriesThatWaitForABusyEngine_doNotCount() {
    configure("raft-stale-reads", "500");
    RunningServer server = group.server(follower);
    server.runOnEngine(
        () -> Poll.until("the data are too old", () -> !server.node().isWithinStaleBound()));
  }

  @Test
  void restartedMember_servesNothing_untilALeaderHasAnsweredIt() throws IOException {
    group.stopAll();
    group.start(follower);
    try {
      Poll.until(
          "the data are loaded",
          () -> !group.askOld(follower, "GET", "old").startsWith("-LOADING"));
      assertThat(group.askOld(follower, "GET", "old")).startsWith("-CLUSTERDOWN");
    } finally {
      group.start((follower + 1) % 3);
      group.start((follower + 2) % 3);
    }
    group.awaitOld(follower, ":1\r\n", "EXISTS", "old");
  }
}
