package dev.rediscover.server.migration;

import static dev.rediscover.lessons.fixture.RealRedis.freePort;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// CLUSTER MIGRATESLOTS between two nodes of ours.
@Timeout(60)
final class SlotMovesTest {
  private static final int CLIENTS = 4;
  private static final int KEYS = 50;

  @TempDir private Path folder;

  private RunningServer first;
  private RunningServer second;

  @BeforeEach
  void start() throws Exception {
    first = node("first");
    second = node("second");
    ask(first, "CLUSTER", "ADDSLOTSRANGE", "0", "9999");
    ask(second, "CLUSTER", "ADDSLOTSRANGE", "10000", "16383");
    ask(second, "CLUSTER", "SET-CONFIG-EPOCH", "2");
    ask(first, "CLUSTER", "MEET", "127.0.0.1", "" + second.port(), busPort(second));
    Poll.soon("both serve", () -> isOk(first) && isOk(second));
  }

  @AfterEach
  void stop() {
    first.close();
    second.close();
  }

  private RunningServer node(String name) throws IOException {
    return RunningServer.startedNow(
        "dir",
        Files.createDirectories(folder.resolve(name)).toString(),
        "cluster-enabled",
        "yes",
        "cluster-port",
        "" + freePort(),
        "repl-diskless-sync-delay",
        "0",
        "cluster-node-timeout",
        "10000");
  }

  private static String ask(RunningServer node, String... words) {
    try (Wire wire = node.connect()) {
      return wire.ask(words);
    }
  }

  private static String busPort(RunningServer node) {
    return ask(node, "CONFIG", "GET", "cluster-port").strip().replaceAll("(?s).*\r\n", "");
  }

  private static String id(RunningServer node) {
    return ask(node, "CLUSTER", "MYID").replaceAll("(?s)^\\$40\r\n|\r\n$", "");
  }

  private static boolean isOk(RunningServer node) {
    return ask(node, "CLUSTER", "INFO").contains("cluster_state:ok");
  }

  /// How many moves a node knows of that are in a state.
  private static int moves(RunningServer node, String state) {
    return ask(node, "CLUSTER", "GETSLOTMIGRATIONS").split("\r\n" + state + "\r\n", -1).length - 1;
  }

  private void migrate(RunningServer from, RunningServer to, int firstSlot, int lastSlot) {
    assertThat(
            ask(
                from,
                "CLUSTER",
                "MIGRATESLOTS",
                "SLOTSRANGE",
                "" + firstSlot,
                "" + lastSlot,
                "NODE",
                id(to)))
        .isEqualTo("+OK\r\n");
  }

  /// Counts up keys of its own, wherever they are, and expects each answer to be one more than the last.
  ///
  /// @return how often each was counted up
  private Callable<Map<String, Integer>> client(int number, AtomicBoolean isOver) {
    return () -> {
      Map<String, Integer> counts = new HashMap<>();
      try (Wire one = first.connect();
          Wire other = second.connect()) {
        Wire wire = one;
        for (int i = 0; !isOver.get(); i++) {
          String key = "client" + number + ":" + i % KEYS;
          String reply = wire.ask("INCR", key);
          while (reply.startsWith("-MOVED")) {
            wire = reply.strip().endsWith(":" + first.port()) ? one : other;
            reply = wire.ask("INCR", key);
          }
          int expected = counts.merge(key, 1, Integer::sum);
          assertThat(reply).as(key).isEqualTo(":" + expected + "\r\n");
        }
      }
      return counts;
    };
  }

  @Test
  void slotsMove_underWriteLoad_noWriteIsLost_noClientSeesAnError() throws Exception {
    AtomicBoolean isOver = new AtomicBoolean();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Map<String, Integer>>> clients = new ArrayList<>();
      for (int number = 0; number < CLIENTS; number++) {
        clients.add(threads.submit(client(number, isOver)));
      }
      try {
        for (int round = 0; round < 6; round++) {
          RunningServer from = round % 2 == 0 ? first : second;
          RunningServer to = round % 2 == 0 ? second : first;
          migrate(from, to, 0, 4999);
          int moved = round + 1;
          Poll.soon("both know that", () -> moves(from, "success") == moved);
          Poll.soon("both know that", () -> moves(to, "success") == moved);
        }
      } finally {
        isOver.set(true);
      }
      for (Future<Map<String, Integer>> client : clients) {
        assertThat(client.get()).isNotEmpty();
      }
    }
    assertThat(ask(first, "CLUSTER", "NODES")).contains(" 0-9999");
  }

  private static final String[][] VALUES = {
    {"SET", "{v}string", "x".repeat(100_000)},
    {"SET", "{v}number", "42"},
    {"RPUSH", "{v}list", "a", "b", "c"},
    {"SADD", "{v}set", "1", "2", "x"},
    {"HSET", "{v}hash", "field", "value", "other", "1"},
    {"ZADD", "{v}sorted", "1.5", "one", "-3", "two"},
    {"SET", "{v}mortal", "soon", "PX", "3600000"}
  };

  @Test
  void valuesOfAllTypes_andDeadlines_arriveAsTheyWere() throws Exception {
    for (String[] command : VALUES) {
      ask(first, command);
    }
    String slot = ask(first, "CLUSTER", "KEYSLOT", "{v}").strip().substring(1);
    String[] digests = digests(first);
    String[] expireTime = {"PEXPIRETIME", "{v}mortal"};
    String deadline = ask(first, expireTime);
    migrate(first, second, Integer.parseInt(slot), Integer.parseInt(slot));
    Poll.soon("the slot moves", () -> moves(first, "success") == 1);
    assertThat(digests(second)).isEqualTo(digests);
    assertThat(ask(second, expireTime)).isEqualTo(deadline);
    assertThat(ask(first, "DBSIZE")).isEqualTo(":0\r\n");
    assertThat(ask(first, "GET", "{v}number"))
        .isEqualTo("-MOVED " + slot + " 127.0.0.1:" + second.port() + "\r\n");
  }

  private static String[] digests(RunningServer node) {
    String[] digests = new String[VALUES.length];
    for (int i = 0; i < digests.length; i++) {
      digests[i] = ask(node, "DEBUG", "DIGEST-VALUE", VALUES[i][1]);
    }
    return digests;
  }

  private String populate() {
    ask(first, "DEBUG", "POPULATE", "2000");
    return ask(first, "DEBUG", "DIGEST");
  }

  /// Begins a move that stays in the middle until `CLIENT UNPAUSE`: the target agrees, and lets all that comes wait.
  private void migrateHalf() throws InterruptedException {
    ask(second, "CLIENT", "PAUSE", "60000", "WRITE");
    migrate(first, second, 0, 9000);
    Poll.soon("the snapshot is on its way", () -> moves(first, "stream") == 1);
  }

  private void expectNothingHasChanged(String digest) throws InterruptedException {
    Poll.soon("the target has nothing of it", () -> keysIn(second) == 0);
    assertThat(ask(first, "DEBUG", "DIGEST")).isEqualTo(digest);
    assertThat(ask(first, "CLUSTER", "NODES")).contains(" 0-9999");
    assertThat(ask(first, "SET", "a", "1")).startsWith("-MOVED");
    assertThat(ask(first, "SET", "b", "1")).isEqualTo("+OK\r\n");
  }

  @Test
  void cancelledInTheMiddle_everythingIsAsBefore() throws Exception {
    String digest = populate();
    migrateHalf();
    assertThat(ask(first, "CLUSTER", "CANCELSLOTMIGRATIONS")).isEqualTo("+OK\r\n");
    assertThat(moves(first, "cancelled")).isEqualTo(1);
    ask(second, "CLIENT", "UNPAUSE");
    Poll.soon("the target knows it", () -> moves(second, "failed") == 1);
    expectNothingHasChanged(digest);
  }

  @Test
  void cutInTheMiddle_everythingIsAsBefore() throws Exception {
    String digest = populate();
    migrateHalf();
    ask(second, "CLIENT", "KILL", "TYPE", "normal");
    Poll.soon("the source knows it", () -> moves(first, "failed") == 1);
    ask(second, "CLIENT", "UNPAUSE");
    expectNothingHasChanged(digest);
  }

  @Test
  void replicaOfTheSourceTakesOverInTheMiddle_itHasAllSlots() throws Exception {
    String digest = populate();
    try (RunningServer replica = node("replica")) {
      ask(first, "CLUSTER", "MEET", "127.0.0.1", "" + replica.port(), busPort(replica));
      String primary = id(first);
      Poll.soon("they meet", () -> ask(replica, "CLUSTER", "NODES").contains(primary));
      ask(replica, "CLUSTER", "REPLICATE", primary);
      Poll.soon("it has all keys", () -> ask(replica, "DBSIZE").equals(":2000\r\n"));
      ClusterFolder.awaitElectable(replica.port(), first.port(), second.port());
      migrateHalf();
      ask(replica, "CLUSTER", "FAILOVER", "TAKEOVER");
      Poll.soon("the source gives up", () -> moves(first, "failed") == 1);
      ask(second, "CLIENT", "UNPAUSE");
      Poll.soon("the target has nothing of it", () -> keysIn(second) == 0);
      assertThat(ask(replica, "DEBUG", "DIGEST")).isEqualTo(digest);
      assertThat(ask(replica, "CLUSTER", "NODES")).containsPattern("myself,master[^\n]* 0-9999");
    }
  }

  /// Those that are hidden, too.
  private static int keysIn(RunningServer node) {
    return Integer.parseInt(
        ask(node, "DEBUG", "HTSTATS", "0").replaceAll("(?s).*?(\\d+) keys in .*", "$1"));
  }

  @Test
  void whatCanNotBe_isRefused_andNothingBegins() {
    String to = id(second);
    String[][] refused = {
      {"SLOTSRANGE", "0", "9", "NODE", "0".repeat(40), "-ERR Unknown node " + "0".repeat(40)},
      {"SLOTSRANGE", "0", "9", "NODE", id(first), "-ERR The target is this node"},
      {"SLOTSRANGE", "9999", "10000", "NODE", to, "-ERR I'm not the owner of hash slot 10000"},
      {"SLOTSRANGE", "9", "8", "NODE", to, "-ERR start slot number 9 is greater"},
      {"SLOTSRANGE", "9", "NODE", to, "x", "-ERR syntax error"},
      {"SLOTSRANGE", "0", "9", "TO", to, "-ERR syntax error"},
      {"SLOTSRANGE", "0", "16384", "NODE", to, "-ERR Invalid or out of range slot"}
    };
    for (String[] words : refused) {
      List<String> command = new ArrayList<>(List.of("CLUSTER", "MIGRATESLOTS"));
      command.addAll(List.of(words).subList(0, 5));
      assertThat(ask(first, command.toArray(String[]::new))).startsWith(words[5]);
    }
    String two = "-ERR Slot 5 specified multiple times\r\n";
    assertThat(
            ask(
                first,
                "CLUSTER",
                "MIGRATESLOTS",
                "SLOTSRANGE",
                "0",
                "5",
                "NODE",
                to,
                "SLOTSRANGE",
                "5",
                "9",
                "NODE",
                to))
        .isEqualTo(two);
    assertThat(ask(first, "CLUSTER", "GETSLOTMIGRATIONS")).isEqualTo("*0\r\n");
  }
}
