package dev.rediscover.server.raft;

import static dev.rediscover.server.testing.WireText.bulk;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What clients see at a follower of a three-member Raft group: reads, roles and forwarding.
@Timeout(240)
class RaftFollowerTest {
  private static final String OK = "+OK\r\n";

  @AutoClose private static RaftGroup group;

  private final List<Wire> wires = new ArrayList<>();
  private int leaderIndex;
  private int followerIndex;
  private Wire leader;
  private Wire follower;

  /// A connection to the follower that is never forwarded.
  private Wire admin;

  @BeforeAll
  @Timeout(120)
  static void start(@TempDir Path folder) throws IOException {
    // Long enough that a busy machine keeps its leader.
    group =
        new RaftGroup(folder, 3, "raft-election-timeout", "10000", "repl-diskless-sync-delay", "0");
  }

  @BeforeEach
  void connectToBoth() {
    leaderIndex = group.leader();
    followerIndex = (leaderIndex + 1) % 3;
    leader = connect(leaderIndex);
    follower = connect(followerIndex);
    admin = connect(followerIndex);
    Poll.until(
        "the follower knows the leader",
        () -> admin.ask("RAFT", "LEADER").contains(group.address(leaderIndex)));
    assertThat(leader.ask("FLUSHALL")).isEqualTo(OK);
    assertThat(admin.ask("DBSIZE")).isEqualTo(":0\r\n");
  }

  @AfterEach
  void disconnect() {
    admin.ask("CONFIG", "SET", "raft-forward", "no");
    wires.forEach(Wire::close);
  }

  private Wire connect(int member) {
    wires.add(group.server(member).connect().patience(Duration.ofSeconds(WaitLimit.seconds())));
    return wires.getLast();
  }

  private void enableForwarding() {
    assertThat(admin.ask("CONFIG", "SET", "raft-forward", "yes")).isEqualTo(OK);
  }

  @Test
  void followerRead_seesEveryAcknowledgedWrite() {
    follower.ask("READONLY");
    for (int i = 1; i <= 30; i++) {
      leader.ask("SET", "key" + i, "" + i);
      switch (i % 3) {
        case 0 -> assertThat(follower.ask("GET", "key" + i)).isEqualTo(bulk("" + i));
        case 1 -> assertThat(admin.ask("DBSIZE")).isEqualTo(":" + i + "\r\n");
        default ->
            assertThat(follower.ask("EVAL_RO", "return redis.call('DBSIZE')", "0"))
                .isEqualTo(":" + i + "\r\n");
      }
    }
  }

  @Test
  void follower_isReportedAsAReplica() {
    int port = group.port(leaderIndex);
    assertThat(follower.ask("ROLE"))
        .startsWith("*5\r\n" + bulk("slave") + bulk("127.0.0.1") + ":" + port + "\r\n")
        .contains(bulk("connected"));
    assertThat(follower.ask("INFO", "replication"))
        .contains("role:slave", "master_port:" + port, "master_link_status:up");
    assertThat(follower.ask("HELLO")).contains(bulk("role") + bulk("replica"));
    assertThat(leader.ask("HELLO")).contains(bulk("role") + bulk("master"));
    assertThat(leader.ask("ROLE")).contains("master", bulk("" + group.port(followerIndex)));
    assertThat(leader.ask("INFO", "replication")).contains("role:master", "connected_slaves:2");
  }

  @Test
  void wait_countsFollowers() {
    leader.send("SET k v\r\nWAIT 1 0\r\nWAIT 2 0\r\n");
    assertThat(leader.reply() + leader.reply() + leader.reply()).isEqualTo(OK + ":1\r\n:2\r\n");
    assertThat(leader.ask("WAIT", "3", "1")).matches(":[12]\r\n");
    assertThat(follower.ask("WAIT", "1", "1")).startsWith("-ERR WAIT cannot be used with replica");
  }

  @Test
  void leader_refusesToBypassTheLog() {
    String port = "" + group.port(followerIndex);
    for (String command :
        List.of(
            "DEBUG POPULATE 10",
            "REPLICAOF NO ONE",
            "FAILOVER",
            "PSYNC ? -1",
            "SYNC",
            "MIGRATE 127.0.0.1 " + port + " k 0 100")) {
      assertThat(leader.ask(command.split(" "))).contains(" is not allowed in Raft mode");
    }
    leader.ask("DEBUG", "SET-DISABLE-DENY-SCRIPTS", "1");
    String reply = leader.ask("EVAL", "return redis.call('DEBUG', 'POPULATE', 1)", "0");
    leader.ask("DEBUG", "SET-DISABLE-DENY-SCRIPTS", "0");
    assertThat(reply).contains("DEBUG POPULATE is not allowed in Raft mode");
  }

  @ParameterizedTest
  @ValueSource(strings = {"REPL_NONE", "REPL_AOF"})
  void script_cannotKeepAWriteOutOfTheLog(String flag) {
    leader.ask("EVAL", "redis.set_repl(redis." + flag + ") redis.call('SET', 'k', 'v')", "0");
    follower.ask("READONLY");
    assertThat(follower.ask("GET", "k")).isEqualTo(bulk("v"));
  }

  @Test
  void follower_neverEvicts() {
    leader.ask("SET", "k", "v");
    group.awaitOld(followerIndex, bulk("v"), "GET", "k");
    admin.ask("CONFIG", "SET", "replica-ignore-maxmemory", "no", "maxmemory-policy", "allkeys-lru");
    admin.ask("CONFIG", "SET", "maxmemory", "1");
    String keys = admin.ask("DBSIZE");
    admin.ask("CONFIG", "SET", "maxmemory", "0");
    assertThat(keys).isEqualTo(":1\r\n");
  }

  @Test
  void backupTool_getsACurrentSnapshotFromAFollower() {
    leader.ask("SET", "backed-up", "v");
    follower.ask("REPLCONF", "capa", "eof", "rdb-only", "1");
    assertThat(follower.sendCommand("SYNC").readUntil("backed-up")).contains("REDIS");
  }

  @Test
  void forwarding_keepsTheConnectionsState() {
    follower.ask("HELLO", "3", "SETNAME", "shop");
    follower.ask("SELECT", "1");
    follower.ask("READONLY");
    follower.ask("CLIENT", "SETINFO", "LIB-NAME", "lib");
    follower.ask("CLIENT", "NO-EVICT", "ON");
    assertThat(follower.ask("RAFT", "FORWARD")).isEqualTo(OK);
    assertThat(follower.ask("SET", "k", "v")).isEqualTo(OK);
    assertThat(follower.ask("GET", "missing")).isEqualTo("_\r\n");
    assertThat(follower.ask("CLIENT", "INFO"))
        .contains(" name=shop ", " db=1 ", "lib-name=lib", ":" + group.port(leaderIndex) + " ")
        .containsPattern(" flags=(re|er) ");
    assertThat(leader.ask("EXISTS", "k")).isEqualTo(":0\r\n");
  }

  /// The commands with which Valkey GLIDE's standalone client opens a connection.
  private static String glideHandshake(Wire wire, String library) {
    wire.ask("HELLO", "3");
    wire.ask("CLIENT", "SETINFO", "LIB-NAME", library);
    return wire.ask("INFO", "REPLICATION");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GlideJS", "GlideJava", "GlidePy(tag)", "valkey-glide"})
  void forwarding_showsGlideAPrimary(String library) {
    assertThat(glideHandshake(connect(followerIndex), library)).contains("role:slave");
    enableForwarding();
    assertThat(glideHandshake(follower, library)).contains("role:master");
    assertThat(follower.ask("ROLE")).contains(bulk("master"));
    assertThat(follower.ask("HELLO")).contains(bulk("role") + bulk("master"));
    assertThat(follower.ask("SET", "k", "v")).isEqualTo(OK);
    assertThat(leader.ask("GET", "k")).isEqualTo(bulk("v"));
  }

  @Test
  void forwarding_showsOnePrimaryToAGlideClientWithEveryAddress() {
    enableForwarding();
    group.server(leaderIndex).stopClock();
    Wire direct = connect(leaderIndex);
    try {
      assertThat(glideHandshake(direct, "GlideJS")).contains("role:master");
      assertThat(glideHandshake(follower, "GlideJS")).contains("role:slave");
    } finally {
      group.server(leaderIndex).withMovingClock();
    }

    // That client has started, so later probes come from other clients.
    direct.ask("PING");
    assertThat(follower.ask("INFO", "REPLICATION")).contains("role:slave");
    assertThat(glideHandshake(connect(followerIndex), "GlideJS")).contains("role:master");
    assertThat(glideHandshake(connect(followerIndex), "GlideJS")).contains("role:master");
  }

  @Test
  void forwarding_leavesOtherQuestionsAboutTheRoleWithTheFollower() {
    enableForwarding();
    assertThat(admin.ask("INFO", "replication")).contains("role:slave");
    assertThat(glideHandshake(connect(followerIndex), "redis-py")).contains("role:slave");
    Wire reader = connect(followerIndex);
    reader.ask("READONLY");
    assertThat(glideHandshake(reader, "GlideJS")).contains("role:slave");
    follower.ask("CLIENT", "SETINFO", "LIB-NAME", "GlideJS");
    assertThat(follower.ask("INFO")).contains("role:slave");
    assertThat(follower.ask("INFO", "raft")).contains("raft_role:follower");
  }

  @Test
  void forwarding_keepsPipelinedCommands_andHalfOfOne() {
    follower.send("PING\r\nRAFT FORWARD\r\n" + "INCR n\r\n".repeat(200) + "*2\r\n$4\r\nINCR\r\n$1");
    assertThat(follower.reply() + follower.reply()).isEqualTo("+PONG\r\n" + OK);
    for (int i = 1; i <= 200; i++) {
      assertThat(follower.reply()).isEqualTo(":" + i + "\r\n");
    }
    assertThat(follower.send("\r\nn\r\nGET ").reply()).isEqualTo(":201\r\n");
    assertThat(follower.send("n\r\n").reply()).isEqualTo(bulk("201"));
  }

  @Test
  void forwarding_answersAClientThatHasStoppedSending() {
    enableForwarding();
    String large = "x".repeat(300_000);
    follower.sendCommand("INCR", "n").sendCommand("SET", "k", large).sendCommand("GET", "k");
    assertThat(follower.halfClose().readToEnd()).isEqualTo(":1\r\n" + OK + bulk(large));
  }

  @Test
  void forwarding_endsWithTheProtocolErrorOfTheClient() {
    enableForwarding();
    assertThat(follower.send("INCR n\r\n*x\r\n").readToEnd()).startsWith(":1\r\n-ERR Protocol");
  }

  @Test
  void forwarding_keepsTheUser_andNeverFallsBackToDefault() {
    enableForwarding();
    admin.ask("ACL", "SETUSER", "bob", "on", ">secret", "+@all", "~bob:*");
    follower.ask("AUTH", "bob", "secret");
    assertThat(follower.ask("SET", "bob:k", "v")).startsWith("-WRONGPASS ").contains("leader");
    assertThat(follower.ask("ROLE")).contains("slave");
    leader.ask("ACL", "SETUSER", "bob", "on", ">secret", "+@all", "~bob:*");
    assertThat(follower.ask("SET", "bob:k", "v")).isEqualTo(OK);
    assertThat(follower.ask("ACL", "WHOAMI")).isEqualTo(bulk("bob"));
    assertThat(follower.ask("SET", "other", "v")).startsWith("-NOPERM ");
  }

  @Test
  void forwarding_keepsTheMembersLoginFromARestrictedClient() {
    leader.ask("ACL", "SETUSER", "member", "on", ">secret", "+@all", "~*", "&*");
    admin.ask("CONFIG", "SET", "masteruser", "member", "masterauth", "secret");
    admin.ask("ACL", "SETUSER", "default", "-lolwut");
    follower.ask("RAFT", "FORWARD");
    String user = follower.ask("ACL", "WHOAMI");
    admin.ask("ACL", "SETUSER", "default", "+@all");
    admin.ask("CONFIG", "SET", "masteruser", "", "masterauth", "");
    assertThat(user).isEqualTo(bulk("default"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SHUTDOWN ABORT",
        "ACL SETUSER eve",
        "ACL DELUSER eve",
        "ACL LOAD",
        "ACL SAVE",
        "CONFIG SET masterauth secret",
        "CONFIG SET notify-keyspace-events Egx protected-mode no",
        "CONFIG REWRITE",
        "SAVE",
        "BGSAVE"
      })
  void forwardedConnection_doesNotAdministerTheLeader(String command) {
    enableForwarding();
    assertThat(follower.ask("SET", "k", "v")).isEqualTo(OK);
    assertThat(follower.ask(command.split(" "))).startsWith("-ERR").contains("direct connection");
    follower.ask("RESET");
    assertThat(follower.ask(command.split(" "))).contains("direct connection");
  }

  @Test
  void forwardedConnection_configuresTheLeadersNotifications() {
    enableForwarding();
    assertThat(follower.ask("SET", "k", "v")).isEqualTo(OK);
    assertThat(follower.ask("CONFIG", "SET", "notify-keyspace-events", "Eg")).isEqualTo(OK);
    assertThat(leader.ask("CONFIG", "GET", "notify-keyspace-events")).endsWith(bulk("gE"));
    assertThat(leader.ask("CONFIG", "SET", "notify-keyspace-events", "")).isEqualTo(OK);
  }

  @Test
  void forwarding_doesNotMakeARemoteClientLocal() {
    RunningServer server = group.server(leaderIndex);
    server.onEngine(() -> setDebugAccess(server, "local"));
    try {
      follower.ask("HELLO", "2", "FORWARDED", "REMOTE");
      follower.ask("RAFT", "FORWARD");
      assertThat(follower.ask("DEBUG", "SLEEP", "0")).startsWith("-ERR DEBUG command not allowed");
      assertThat(leader.ask("DEBUG", "SLEEP", "0")).isEqualTo(OK);
    } finally {
      server.onEngine(() -> setDebugAccess(server, "yes"));
    }
  }

  private static String setDebugAccess(RunningServer server, String level) {
    server.node().config.security.enableDebugCommand.set(level);
    return level;
  }

  @Test
  void forwarding_keepsAnOpenTransaction_andTheReplyMode() {
    enableForwarding();
    follower.send("MULTI\r\nECHO a\r\nINCR n\r\nEXEC\r\n");
    assertThat(follower.reply() + follower.reply() + follower.reply() + follower.reply())
        .isEqualTo(OK + "+QUEUED\r\n+QUEUED\r\n*2\r\n" + bulk("a") + ":1\r\n");
    assertThat(connect(followerIndex).send("CLIENT REPLY SKIP\r\nINCR n\r\nINCR n\r\n").reply())
        .isEqualTo(":3\r\n");
    Wire silent = connect(followerIndex);
    silent.send("CLIENT REPLY OFF\r\nMULTI\r\nINCR n\r\nEXEC\r\nCLIENT REPLY ON\r\nGET n\r\n");
    assertThat(silent.reply() + silent.reply()).isEqualTo(OK + bulk("4"));
  }

  @Test
  void forwarding_doesNotReviveAFailedTransaction() {
    enableForwarding();
    follower.ask("MULTI");
    follower.ask("NO-SUCH-COMMAND");
    assertThat(follower.ask("INCR", "n")).isEqualTo("+QUEUED\r\n");
    assertThat(follower.ask("EXEC")).startsWith("-EXECABORT");
    follower.ask("READONLY");
    follower.ask("WATCH", "n");
    leader.ask("SET", "n", "10");
    follower.ask("MULTI");
    follower.ask("INCR", "n");
    assertThat(follower.ask("EXEC")).isEqualTo("*-1\r\n");
    assertThat(follower.ask("INCR", "n")).isEqualTo(":11\r\n");
  }

  @Test
  void forwarding_keepsSubscriptionsAndTracking() {
    follower.ask("HELLO", "3");
    follower.ask("SUBSCRIBE", "news");
    follower.ask("CLIENT", "TRACKING", "ON");
    follower.ask("RAFT", "FORWARD");
    assertThat(follower.ask("GET", "k")).contains("invalidate");
    assertThat(follower.reply()).isEqualTo("_\r\n");
    assertThat(leader.ask("PUBLISH", "news", "hello")).isEqualTo(":1\r\n");
    assertThat(follower.reply()).endsWith(bulk("hello"));
    leader.ask("SET", "k", "v");
    assertThat(follower.reply()).contains("invalidate").endsWith(bulk("k"));
  }

  @Test
  void forwarding_usesTheNamesOfRenameCommand() {
    for (int member : List.of(leaderIndex, followerIndex)) {
      RunningServer server = group.server(member);
      server.runOnEngine(() -> server.node().engine.renames().rename("DECR", "LOWER"));
    }
    enableForwarding();
    follower.send("LOWER n\r\nDECR n\r\n" + "LOWER n\r\n".repeat(100));
    assertThat(follower.reply()).isEqualTo(":-1\r\n");
    assertThat(follower.reply()).startsWith("-ERR unknown command 'DECR'");
    for (int i = 2; i <= 101; i++) {
      assertThat(follower.reply()).isEqualTo(":-" + i + "\r\n");
    }
  }

  @Test
  void forwarding_loadsScriptsWhereTheyWillRun() {
    enableForwarding();
    String sha = follower.ask("SCRIPT", "LOAD", "return 7").split("\r\n", -1)[1];
    assertThat(connect(followerIndex).ask("EVALSHA", sha, "0")).isEqualTo(":7\r\n");
  }

  @Test
  void forwardedConnection_endsWithTheTermOfItsLeader() {
    enableForwarding();
    assertThat(follower.ask("SET", "k", "v")).isEqualTo(OK);
    int next = (leaderIndex + 2) % 3;
    Poll.until(
        "the transfer",
        () -> {
          group.ask(leaderIndex, "RAFT", "TRANSFER", group.address(next));
          return admin.ask("RAFT", "LEADER").contains(group.address(next));
        });
    assertThat(follower.readToEnd()).isEmpty();
    Poll.until("a read", () -> group.ask(followerIndex, "GET", "k").equals(bulk("v")));
  }
}
