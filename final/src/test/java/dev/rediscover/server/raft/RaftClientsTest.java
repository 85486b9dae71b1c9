package dev.rediscover.server.raft;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.client.ClientSettings;
import dev.rediscover.client.ClusterClient;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.raft.shards.RaftShards;
import dev.rediscover.server.raft.shards.ShardSettings;
import dev.rediscover.server.testing.OtherClients;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.sharding.SlotSet;
import dev.rediscover.sharding.Slots;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Clients of a cluster, as they come, and three servers with a share in two groups: each client is told of one server that
/// it's to ask first.
@Timeout(240)
class RaftClientsTest {
  private static final int KEYS = 100;
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  @AutoClose private static RaftGroup group;

  private final List<Wire> wires = new ArrayList<>();

  @BeforeAll
  @Timeout(120)
  static void startAll(@TempDir Path folder) throws IOException {
    group = new RaftGroup(folder, 3, "raft-shards", "2", "raft-election-timeout", "10000");
    group.awaitLeaders();
    awaitSpread();
    group.awaitLeaders();
  }

  /// Two groups, so two servers lead: one that leads both hands one over, and clients would notice.
  private static void awaitSpread() {
    Poll.until(
        "two servers lead a group each",
        () -> {
          Set<Integer> leaders = new TreeSet<>();
          for (String line : group.ask(0, "CLUSTER", "NODES").split("\n")) {
            if (line.contains("master ")) {
              int port = Integer.parseInt(line.replaceAll(".*:(\\d+)@.*", "$1"));
              leaders.add(port % ShardSettings.PORT_DISTANCE);
            }
          }
          return leaders.size() == 2;
        });
  }

  @AfterEach
  void heal() {
    group.heal();
    wires.forEach(Wire::close);
  }

  @Test
  void jedis_findsTheLeaders() {
    assertThat(OtherClients.useJedis(group.port(0))).isEqualTo(6);
  }

  @Test
  void lettuce_findsTheLeaders() {
    assertThat(OtherClients.useLettuce(group.port(1))).isEqualTo(6);
  }

  @Test
  void ourClient_findsTheLeaders() {
    var settings = ClientSettings.of(group.address(2)).timeout(PATIENCE).replyTimeout(PATIENCE);
    try (ClusterClient client = ClusterClient.connect(settings)) {
      for (int i = 0; i < KEYS; i++) {
        assertThat(client.call("SET", "own:" + i, "" + i).text()).isEqualTo("OK");
        assertThat(client.call("GET", "own:" + i).text()).isEqualTo("" + i);
      }
    }
  }

  @Test
  void keysOfSeveralGroups_areNotForOneCommand() {
    assertThat(group.ask(0, "MSET", "a", "1", "b", "2")).startsWith("-CROSSSLOT ");
  }

  @Test
  void message_reachesThoseWhoListenToAServerOfAnotherGroup() {
    int other = group.port(0) + ShardSettings.PORT_DISTANCE;
    try (Wire listener = Wire.to(other).patience(PATIENCE)) {
      listener.ask("SUBSCRIBE", "news");
      group.ask(group.leader(), "PUBLISH", "news", "hello");
      assertThat(listener.reply()).endsWith("$5\r\nhello\r\n");
    }
  }

  @Test
  void uncommittedWrites_areShownToNoListener_untilTheyAreCommitted() {
    int leader = leaderOfFirstGroup();
    String key = keyOfFirstGroup();
    Wire writer = connect(leader, 0);
    writer.ask("FLUSHALL");
    writer.ask("CONFIG", "SET", "notify-keyspace-events", "K$");
    Map<String, Wire> listeners = new LinkedHashMap<>();
    listeners.put("subscriber", listen(leader, 0, "SUBSCRIBE news"));
    listeners.put("shard subscriber", listen(leader, 0, "SSUBSCRIBE " + key));
    listeners.put("notifications", listen(leader, 0, "PSUBSCRIBE __keyspace*"));
    listeners.put("tracking", listen(leader, 0, "HELLO 3", "CLIENT TRACKING ON BCAST"));
    listeners.put("monitor", listen(leader, 0, "MONITOR"));
    Wire otherGroup = listen(leader, 1, "SUBSCRIBE news");

    group.isolate(leader);
    writer.send(
        ("PUBLISH news plain\r\nMULTI\r\nPUBLISH news queued\r\nEXEC\r\n")
            + "EVAL \"redis.call('PUBLISH', 'news', 'scripted')\" 0\r\n"
            + ("SPUBLISH " + key + " " + key + "\r\nPUBLISH news " + key + "\r\n")
            + ("SET " + key + " v\r\n"));
    RunningServer server = group.server(leader);
    server.await("the last write", () -> server.node().engine.databases().get(0).size() > 0);
    // A scheduled task runs in a later iteration, after the output of this one has been flushed.
    server.node().eventLoop().schedule(() -> {}, 1, MILLISECONDS).syncUninterruptibly();
    assertThat(otherGroup.ask("PING")).contains("pong");
    listeners.forEach((name, wire) -> assertThat(wire.isSilent()).as(name).isTrue());
    assertThat(writer.isSilent()).isTrue();

    group.heal();
    listeners.values().forEach(wire -> assertThat(wire.readUntil(key)).endsWith(key));
    assertThat(otherGroup.readUntil(key)).containsSubsequence("plain", "queued", "scripted");
  }

  @Test
  void busyScript_doesNotReleaseUncommittedOutput() {
    int leader = leaderOfFirstGroup();
    Wire subscriber = listen(leader, 0, "SUBSCRIBE news");
    Wire other = connect(leader, 0);
    Wire writer = connect(leader, 0);
    writer.ask("CONFIG", "SET", "busy-reply-threshold", "1");
    writer.send(
        ("SET " + keyOfFirstGroup() + " v\r\n")
            + "EVAL \"redis.call('PUBLISH', 'news', 'early') while true do end\" 0\r\n");
    try {
      Poll.until("the script is busy", () -> isBusy(leader));
      assertThat(other.ask("PING")).startsWith("-BUSY");
      assertThat(writer.isSilent()).as("the reply to SET is held").isTrue();
      assertThat(subscriber.isSilent()).as("the message is held").isTrue();
    } finally {
      other.ask("SCRIPT", "KILL");
    }
    assertThat(writer.reply()).isEqualTo("+OK\r\n");
    assertThat(subscriber.reply()).contains("early");
    writer.reply();
    writer.ask("CONFIG", "SET", "busy-reply-threshold", "5000");
  }

  /// A PING that runs just before the script waits for the commit, so this does not wait for one.
  private boolean isBusy(int member) {
    try (Wire wire = group.server(member).connect().sendCommand("PING")) {
      return Poll.within(Duration.ofMillis(200), () -> !wire.isSilent())
          && wire.reply().startsWith("-BUSY");
    }
  }

  @Test
  void followerRead_seesEveryAcknowledgedWrite_andOnlyKeysOfItsGroup() {
    int leader = leaderOfFirstGroup();
    String key = keyOfFirstGroup();
    Wire writer = connect(leader, 0);
    Wire reader = listen((leader + 1) % 3, 0, "READONLY");
    for (int i = 0; i < 10; i++) {
      writer.ask("SET", key, "" + i);
      assertThat(reader.ask("GET", key)).isEqualTo("$1\r\n" + i + "\r\n");
    }
    assertThat(listen(leader, 1, "READONLY").ask("GET", key)).startsWith("-MOVED ");
  }

  private static int leaderOfFirstGroup() {
    return group.awaitInfo("raft_role:leader");
  }

  private static String keyOfFirstGroup() {
    SlotSet slots = new RaftShards(2).get(0).slots();
    return Stream.iterate(0, i -> i + 1)
        .map(i -> "key" + i)
        .filter(key -> slots.has(Slots.of(Slice.of(key))))
        .findFirst()
        .orElseThrow();
  }

  private Wire connect(int member, int shard) {
    wires.add(Wire.to(group.port(member) + shard * ShardSettings.PORT_DISTANCE).patience(PATIENCE));
    return wires.getLast();
  }

  private Wire listen(int member, int shard, String... commands) {
    Wire wire = connect(member, shard);
    for (String command : commands) {
      assertThat(wire.ask(command.split(" "))).doesNotStartWith("-");
    }
    return wire;
  }
}
