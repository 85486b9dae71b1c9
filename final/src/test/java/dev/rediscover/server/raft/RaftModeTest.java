package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.consensus.Member;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.raft.log.AgreedLog;
import dev.rediscover.server.testing.CapturedLog;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Three servers that agree on every write, while some of them end or are cut off.
@Timeout(240)
class RaftModeTest {
  private static final String OK = "+OK\r\n";

  @TempDir private Path folder;
  @AutoClose private RaftGroup group;

  @BeforeEach
  @Timeout(120)
  void startAll() throws IOException {
    group =
        new RaftGroup(
            folder,
            3,
            "raft-entries-kept",
            "50",
            "raft-stale-reads",
            "500",
            "raft-election-timeout",
            "1000");
  }

  @Test
  void leaderThatDies_isReplaced_andNothingAcknowledgedIsLost() throws IOException {
    for (int i = 0; i < 100; i++) {
      group.write("key" + i);
    }
    int first = group.leader();
    group.stop(first);
    group.write("after");
    int second = group.leader();
    for (int i = 0; i < 100; i++) {
      assertThat(group.ask(second, "EXISTS", "key" + i)).as("key" + i).isEqualTo(":1\r\n");
    }
    group.start(first);
    group.awaitOld(first, "$1\r\n1\r\n", "GET", "after");
  }

  @Test
  void leader_handsOver_whenAsked() {
    int first = group.leader();
    int next = (first + 1) % 3;
    group.write("before");
    assertThat(group.ask(group.leader(), "RAFT", "NODES"))
        .contains(group.address(next), "leader", "follower");
    while (group.leader() != next) {
      group.ask(group.leader(), "RAFT", "TRANSFER", group.address(next));
    }
    assertThat(group.ask(next, "GET", "before")).isEqualTo("$1\r\n1\r\n");
    assertThat(group.ask(next, "INFO", "raft")).contains("raft_role:leader", "raft_members:3");
  }

  @Test
  void leaderThatIsCutOff_acknowledgesNothing_andForgetsWhatItWrote() {
    int old = group.leader();
    assertThat(group.ask(old, "SET", "grape", "before")).isEqualTo(OK);
    group.isolate(old);
    // Who waits is cut off as soon as the server learns that it doesn't lead any more.
    try (Wire wire = Wire.to(group.port(old))) {
      assertThat(wire.sendCommand("SET", "grape", "lost").readToEnd()).isEmpty();
    }
    Poll.until(
        "the minority refuses", () -> group.ask(old, "GET", "grape").startsWith("-CLUSTERDOWN"));
    int next = group.leader();
    assertThat(next).isNotEqualTo(old);
    assertThat(group.ask(next, "GET", "grape")).isEqualTo("$6\r\nbefore\r\n");
    assertThat(group.ask(next, "SET", "grape", "after")).isEqualTo(OK);
    group.heal();
    group.awaitOld(old, "$5\r\nafter\r\n", "GET", "grape");
  }

  @Test
  void leaderThatStepsDown_logsWhy_andInvalidatesNoLostWrite() {
    int old = group.leader();
    RunningServer server = group.server(old);
    try (var log = new CapturedLog(RaftMode.class);
        Wire tracking = server.connect();
        Wire writer = server.connect()) {
      tracking.ask("HELLO", "3");
      tracking.ask("CLIENT", "TRACKING", "ON", "BCAST");
      // The engine learns of the step-down in the iteration in which it runs the write.
      server.addCommand(
          "DEPOSE",
          (_, reply) -> {
            group.isolate(old);
            Poll.until("Ratis steps down", () -> !server.node().isRaftLeader());
            reply.ok();
          });
      assertThat(writer.send("DEPOSE now\r\nSET lost 1\r\n").readToEnd()).isEmpty();
      assertThat(tracking.readToEnd()).doesNotContain("lost");
      log.await(group.address(old) + " steps down as the leader of term ");
    }
  }

  @Test
  void followerThatIsCutOff_servesOldDataForAWhileOnly() {
    int follower = group.follower();
    group.write("grape");
    group.awaitOld(follower, "$1\r\n1\r\n", "GET", "grape");
    group.isolate(follower);
    Poll.until("it is too old", () -> group.askOld(follower, "GET", "grape").startsWith("-"));
    group.heal();
    group.awaitOld(follower, "$1\r\n1\r\n", "GET", "grape");
  }

  @Test
  void serverThatComesLater_getsASnapshot_andMayLeave() throws IOException {
    for (int i = 0; i < 120; i++) {
      group.write("key" + i);
    }
    int more = group.join();
    changeMembers(group::leader, "ADD", more);
    group.awaitOld(more, "$1\r\n1\r\n", "GET", "key119");
    changeMembers(group::leader, "REMOVE", more);
    group.write("after");
  }

  /// The new server has no entry left to store, so only its heartbeat replies show its progress.
  @Test
  void serverThatHasTheLogFromAFailedChange_isAddedToAnIdleGroup() throws IOException {
    int more = group.join();
    // Finding the leader writes a key, so the test must not do that again before the change.
    int leader = group.leader();
    AgreedLog log = group.server(leader).node().raftLog();
    List<Member> withDeadServer = new ArrayList<>(log.members());
    withDeadServer.addAll(Member.parse(group.address(more) + " 127.0.0.1:" + RaftGroup.freePort()));
    Poll.until(
        "the new server has the log from a change that times out",
        () -> {
          assertThat(log.change(withDeadServer).handle((_, failure) -> failure).join()).isNotNull();
          return appliedIndex(more).equals(appliedIndex(leader));
        });

    changeMembers(() -> leader, "ADD", more);

    assertThat(group.ask(group.leader(), "SET", "grape", "1")).isEqualTo(OK);
    group.awaitOld(more, "$1\r\n1\r\n", "GET", "grape");
  }

  private String appliedIndex(int server) {
    return RunningServer.value(group.ask(server, "INFO", "raft"), "raft_applied_index");
  }

  /// Repeats RAFT ADD or RAFT REMOVE until RAFT NODES shows the change.
  private void changeMembers(IntSupplier leader, String change, int server) {
    String address = group.address(server);
    Poll.until(
        "RAFT " + change + " takes effect",
        () -> {
          group.ask(leader.getAsInt(), "RAFT", change, address);
          boolean isListed = group.ask(leader.getAsInt(), "RAFT", "NODES").contains(address);
          return isListed == change.equals("ADD");
        });
  }
}
