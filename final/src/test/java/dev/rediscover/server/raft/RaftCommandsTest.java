package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What commands do on servers that agree on every write.
@Timeout(240)
class RaftCommandsTest {
  private static final String OK = "+OK\r\n";

  @AutoClose private static RaftGroup group;

  @BeforeAll
  @Timeout(120)
  static void startAll(@TempDir Path folder) throws IOException {
    // However busy the machine is, the leader stays.
    group = new RaftGroup(folder, 3, "raft-election-timeout", "10000");
  }

  private static Wire leader() {
    return group.server(group.leader()).connect();
  }

  @Test
  void follower_sendsClientsToTheLeader_unlessTheyTakeOldData() {
    int follower = group.follower();
    assertThat(group.ask(group.leader(), "SET", "grape", "414")).isEqualTo(OK);
    assertThat(group.ask(follower, "GET", "grape"))
        .isEqualTo("-MOVED " + slot("grape") + " " + group.address(group.leader()) + "\r\n");
    group.awaitOld(follower, "$3\r\n414\r\n", "GET", "grape");
    assertThat(group.askOld(follower, "SET", "grape", "0")).startsWith("-MOVED ");
  }

  @Test
  void whoWaitsAtAFollower_isToldWhenTheLeadersWriteArrives() {
    int leader = group.leader();
    int follower = group.follower();
    group.ask(leader, "XADD", "news", "1-1", "what", "old");
    group.awaitOld(follower, ":1\r\n", "XLEN", "news");
    try (Wire reader = group.server(follower).connect()) {
      // Three servers and a disk have to agree: that takes its time on a busy machine.
      reader.patience(Duration.ofSeconds(WaitLimit.seconds()));
      reader.ask("READONLY");
      reader.sendCommand("XREAD", "BLOCK", "0", "STREAMS", "news", "$");
      Poll.until("it waits", () -> group.server(follower).node().engine.waiters().size() == 1);
      assertThat(group.ask(leader, "XADD", "news", "2-1", "what", "new")).contains("2-1");
      assertThat(reader.reply()).contains("2-1").contains("new");
    }
  }

  private static int slot(String key) {
    return Integer.parseInt(group.ask(0, "CLUSTER", "KEYSLOT", key).strip().substring(1));
  }

  @Test
  void follower_refusesWritesWithoutKeys() {
    group.write("grape");
    assertThat(group.ask(group.follower(), "FLUSHALL")).startsWith("-READONLY ");
    assertThat(group.ask(group.leader(), "EXISTS", "grape")).isEqualTo(":1\r\n");
  }

  @Test
  void cluster_tellsWhoLeads_onEachServer() {
    int leader = group.leader();
    String id = group.ask(leader, "CLUSTER", "MYID").split("\r\n")[1];
    for (int i = 0; i < 3; i++) {
      int which = i;
      Poll.until(
          "server " + i + " knows the leader",
          () -> group.ask(which, "CLUSTER", "INFO").contains("cluster_state:ok"));
      assertThat(group.ask(i, "CLUSTER", "SLOTS"))
          .startsWith(
              "*1\r\n*5\r\n:0\r\n:16383\r\n*4\r\n$9\r\n127.0.0.1\r\n:"
                  + group.port(leader)
                  + "\r\n$40\r\n"
                  + id);
      assertThat(group.ask(i, "CLUSTER", "NODES"))
          .contains(id + " " + group.address(leader) + "@")
          .contains(" connected 0-16383\n")
          .containsOnlyOnce("master")
          .containsOnlyOnce("myself");
      assertThat(group.ask(i, "CLUSTER", "SHARDS")).contains("master", "replica", "online");
    }
  }

  @Test
  void valueThatIsLargerThanAnEntry_arrivesWhole() {
    String large = "v".repeat(5_000_000);
    assertThat(group.ask(group.leader(), "SET", "large", large)).isEqualTo(OK);
    int follower = group.follower();
    group.awaitOld(follower, ":5000000\r\n", "STRLEN", "large");
    assertThat(group.askOld(follower, "GETRANGE", "large", "-3", "-1")).isEqualTo("$3\r\nvvv\r\n");
    assertThat(group.ask(group.leader(), "DEL", "large")).isEqualTo(":1\r\n");
  }

  @Test
  void transaction_isOneEntry_andFailsIfAWatchedKeyHasChanged() {
    try (Wire wire = leader();
        Wire other = leader()) {
      wire.ask("SET", "account", "10");
      wire.ask("WATCH", "account");
      wire.ask("MULTI");
      wire.ask("INCR", "account");
      assertThat(other.ask("INCRBY", "account", "100")).isEqualTo(":110\r\n");
      assertThat(wire.ask("EXEC")).isEqualTo("*-1\r\n");
      wire.ask("WATCH", "account");
      wire.ask("MULTI");
      wire.ask("DECRBY", "account", "60");
      wire.ask("INCRBY", "savings", "60");
      assertThat(wire.ask("EXEC")).isEqualTo("*2\r\n:50\r\n:60\r\n");
    }
    group.awaitOld(
        group.follower(), "*2\r\n$2\r\n50\r\n$2\r\n60\r\n", "MGET", "account", "savings");
  }

  @Test
  void clientsThatWaitForAKey_areServedInTheirOrder() {
    try (Wire first = leader();
        Wire second = leader();
        Wire third = leader()) {
      first.sendCommand("BLPOP", "jobs", "0");
      awaitWaiting(1);
      second.sendCommand("BLMOVE", "jobs", "done", "LEFT", "LEFT", "0");
      awaitWaiting(2);
      assertThat(third.ask("RPUSH", "jobs", "a", "b", "c")).isEqualTo(":3\r\n");
      assertThat(first.reply()).isEqualTo("*2\r\n$4\r\njobs\r\n$1\r\na\r\n");
      assertThat(second.reply()).isEqualTo("$1\r\nb\r\n");
    }
    int follower = group.follower();
    group.awaitOld(follower, "*1\r\n$1\r\nc\r\n", "LRANGE", "jobs", "0", "-1");
    group.awaitOld(follower, "*1\r\n$1\r\nb\r\n", "LRANGE", "done", "0", "-1");
  }

  private static void awaitWaiting(int clients) {
    RunningServer server = group.server(group.leader());
    Poll.until(
        clients + " clients wait", () -> server.info("blocked_clients").equals("" + clients));
  }

  @Test
  void keyWhoseDeadlineIsPast_goesWhenTheLeaderSaysSo() {
    int leader = group.leader();
    int follower = group.follower();
    RunningServer server = group.server(leader);
    // A leader that doesn't look for dead keys, and isn't asked for this one, doesn't remove it.
    group.ask(leader, "DEBUG", "SET-ACTIVE-EXPIRE", "0");
    long before = Long.parseLong(group.ask(leader, "DBSIZE").strip().substring(1));
    group.ask(leader, "SET", "short", "1", "PX", "1");
    group.awaitOld(follower, ":" + (before + 1) + "\r\n", "DBSIZE");
    group.awaitOld(follower, "$-1\r\n", "GET", "short");
    assertThat(group.ask(follower, "DBSIZE")).isEqualTo(":" + (before + 1) + "\r\n");
    assertThat(server.info("expired_keys")).isEqualTo("0");
    group.ask(leader, "DEBUG", "SET-ACTIVE-EXPIRE", "1");
    Poll.until(
        "the follower hears of it",
        () -> group.ask(follower, "DBSIZE").equals(":" + before + "\r\n"));
  }

  @Test
  void clientThatAsksForIt_isPassedOnToTheLeader() {
    try (Wire wire = group.server(group.follower()).connect()) {
      assertThat(wire.ask("RAFT", "FORWARD")).isEqualTo(OK);
      assertThat(wire.ask("SET", "melon", "x".repeat(100_000))).isEqualTo(OK);
      assertThat(wire.ask("MULTI")).isEqualTo(OK);
      assertThat(wire.ask("APPEND", "melon", "y")).isEqualTo("+QUEUED\r\n");
      assertThat(wire.ask("EXEC")).isEqualTo("*1\r\n:100001\r\n");
      assertThat(wire.ask("GET", "melon")).endsWith("xy\r\n");
      assertThat(wire.ask("INFO", "raft")).contains("raft_role:leader");
    }
  }

  @Test
  void clientThatIsPassedOn_hasANodesRights_onlyIfItHadAll() {
    int follower = group.follower();
    group.ask(group.leader(), "ACL", "SETUSER", "node", "on", ">n", "+@all", "~*", "&*");
    group.ask(follower, "CONFIG", "SET", "masteruser", "node", "masterauth", "n");
    group.ask(follower, "ACL", "SETUSER", "alice", "on", "nopass", "+raft");
    try (Wire all = group.server(follower).connect();
        Wire alice = group.server(follower).connect()) {
      assertThat(all.ask("RAFT", "FORWARD")).isEqualTo(OK);
      assertThat(all.ask("ACL", "WHOAMI")).endsWith("node\r\n");
      assertThat(alice.ask("AUTH", "alice", "x")).isEqualTo(OK);
      assertThat(alice.ask("RAFT", "FORWARD")).isEqualTo(OK);
      assertThat(alice.ask("RAFT", "LEADER")).startsWith("-WRONGPASS ");
    } finally {
      group.ask(follower, "CONFIG", "SET", "masteruser", "", "masterauth", "");
    }
  }

  @Test
  void message_reachesThoseWhoListenToAnyServer_once() {
    List<Wire> listeners = new ArrayList<>();
    try (Wire wire = leader()) {
      for (int i = 0; i < group.size(); i++) {
        listeners.add(group.server(i).connect());
        listeners.get(i).ask("SUBSCRIBE", "news");
      }
      wire.ask("PUBLISH", "news", "first");
      wire.ask("PUBLISH", "news", "second");
      for (Wire listener : listeners) {
        assertThat(listener.reply()).endsWith("$5\r\nfirst\r\n");
        assertThat(listener.reply()).endsWith("$6\r\nsecond\r\n");
      }
    } finally {
      listeners.forEach(Wire::close);
    }
    assertThat(group.ask(group.follower(), "PUBLISH", "news", "third")).startsWith("-MOVED ");
  }

  @Test
  void snapshot_takesThePlaceOfTheLog() {
    group.write("grape");
    assertThat(group.ask(group.leader(), "RAFT", "SNAPSHOT")).isEqualTo(OK);
    assertThat(group.ask(group.follower(), "RAFT", "SNAPSHOT")).isEqualTo(OK);
    assertThat(group.ask(group.follower(), "RAFT", "TRANSFER", group.address(0)))
        .startsWith("-ERR Only the leader");
  }
}
