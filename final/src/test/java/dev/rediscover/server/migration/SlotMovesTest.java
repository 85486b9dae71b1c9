package dev.rediscover.server.migration;

import static dev.rediscover.server.testing.ClusterFolder.awaitOk;
import static dev.rediscover.server.testing.ClusterFolder.id;
import static dev.rediscover.server.testing.ClusterFolder.meet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.RunningServer;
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
import org.junit.jupiter.api.AutoClose;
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

  @AutoClose private ClusterFolder cluster;
  private RunningServer first;
  private RunningServer second;

  @BeforeEach
  void start() throws Exception {
    cluster = new ClusterFolder(folder, 10_000);
    first = cluster.ours("first");
    second = cluster.ours("second");
    first.ask("CLUSTER", "ADDSLOTSRANGE", "0", "9999");
    second.ask("CLUSTER", "ADDSLOTSRANGE", "10000", "16383");
    second.ask("CLUSTER", "SET-CONFIG-EPOCH", "2");
    meet(first.port(), second.port());
    awaitOk(first.port(), second.port());
  }

  /// How many moves a node knows of that are in a state.
  private static int moves(RunningServer node, String state) {
    return node.ask("CLUSTER", "GETSLOTMIGRATIONS").split("\r\n" + state + "\r\n", -1).length - 1;
  }

  private void migrate(RunningServer from, RunningServer to, int firstSlot, int lastSlot) {
    String[] command = ClusterFolder.migrateSlots(firstSlot, lastSlot, id(to.port()));
    assertThat(from.ask(command)).isEqualTo("+OK\r\n");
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
    assertThat(first.ask("CLUSTER", "NODES")).contains(" 0-9999");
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
      first.ask(command);
    }
    String slot = first.ask("CLUSTER", "KEYSLOT", "{v}").strip().substring(1);
    String[] digests = digests(first);
    String[] expireTime = {"PEXPIRETIME", "{v}mortal"};
    String deadline = first.ask(expireTime);
    migrate(first, second, Integer.parseInt(slot), Integer.parseInt(slot));
    Poll.soon("the slot moves", () -> moves(first, "success") == 1);
    assertThat(digests(second)).isEqualTo(digests);
    assertThat(second.ask(expireTime)).isEqualTo(deadline);
    assertThat(first.ask("DBSIZE")).isEqualTo(":0\r\n");
    assertThat(first.ask("GET", "{v}number"))
        .isEqualTo("-MOVED " + slot + " 127.0.0.1:" + second.port() + "\r\n");
  }

  private static String[] digests(RunningServer node) {
    String[] digests = new String[VALUES.length];
    for (int i = 0; i < digests.length; i++) {
      digests[i] = node.ask("DEBUG", "DIGEST-VALUE", VALUES[i][1]);
    }
    return digests;
  }

  private String populate() {
    first.ask("DEBUG", "POPULATE", "2000");
    return first.ask("DEBUG", "DIGEST");
  }

  /// Begins a move that stays in the middle until `CLIENT UNPAUSE`: the target agrees, and lets all that comes wait.
  private void migrateHalf() throws InterruptedException {
    second.ask("CLIENT", "PAUSE", "60000", "WRITE");
    migrate(first, second, 0, 9000);
    Poll.soon("the snapshot is on its way", () -> moves(first, "stream") == 1);
  }

  private void expectNothingHasChanged(String digest) throws InterruptedException {
    Poll.soon("the target has nothing of it", () -> keysIn(second) == 0);
    assertThat(first.ask("DEBUG", "DIGEST")).isEqualTo(digest);
    assertThat(first.ask("CLUSTER", "NODES")).contains(" 0-9999");
    assertThat(first.ask("SET", "a", "1")).startsWith("-MOVED");
    assertThat(first.ask("SET", "b", "1")).isEqualTo("+OK\r\n");
  }

  @Test
  void cancelledInTheMiddle_everythingIsAsBefore() throws Exception {
    String digest = populate();
    migrateHalf();
    assertThat(first.ask("CLUSTER", "CANCELSLOTMIGRATIONS")).isEqualTo("+OK\r\n");
    assertThat(moves(first, "cancelled")).isEqualTo(1);
    second.ask("CLIENT", "UNPAUSE");
    Poll.soon("the target knows it", () -> moves(second, "failed") == 1);
    expectNothingHasChanged(digest);
  }

  @Test
  void cutInTheMiddle_everythingIsAsBefore() throws Exception {
    String digest = populate();
    migrateHalf();
    second.ask("CLIENT", "KILL", "TYPE", "normal");
    Poll.soon("the source knows it", () -> moves(first, "failed") == 1);
    second.ask("CLIENT", "UNPAUSE");
    expectNothingHasChanged(digest);
  }

  @Test
  void replicaOfTheSourceTakesOverInTheMiddle_itHasAllSlots() throws Exception {
    String digest = populate();
    try (RunningServer replica = cluster.ours("replica")) {
      meet(first.port(), replica.port());
      String primary = id(first.port());
      Poll.soon("they meet", () -> replica.ask("CLUSTER", "NODES").contains(primary));
      replica.ask("CLUSTER", "REPLICATE", primary);
      Poll.soon("it has all keys", () -> replica.ask("DBSIZE").equals(":2000\r\n"));
      ClusterFolder.awaitElectable(replica.port(), first.port(), second.port());
      migrateHalf();
      replica.ask("CLUSTER", "FAILOVER", "TAKEOVER");
      Poll.soon("the source gives up", () -> moves(first, "failed") == 1);
      second.ask("CLIENT", "UNPAUSE");
      Poll.soon("the target has nothing of it", () -> keysIn(second) == 0);
      assertThat(replica.ask("DEBUG", "DIGEST")).isEqualTo(digest);
      assertThat(replica.ask("CLUSTER", "NODES")).containsPattern("myself,master[^\n]* 0-9999");
    }
  }

  /// Those that are hidden, too.
  private static int keysIn(RunningServer node) {
    return Integer.parseInt(
        node.ask("DEBUG", "HTSTATS", "0").replaceAll("(?s).*?(\\d+) keys in .*", "$1"));
  }

  @Test
  void whatCanNotBe_isRefused_andNothingBegins() {
    String to = id(second.port());
    String[][] refused = {
      {"SLOTSRANGE", "0", "9", "NODE", "0".repeat(40), "-ERR Unknown node " + "0".repeat(40)},
      {"SLOTSRANGE", "0", "9", "NODE", id(first.port()), "-ERR The target is this node"},
      {"SLOTSRANGE", "9999", "10000", "NODE", to, "-ERR I'm not the owner of hash slot 10000"},
      {"SLOTSRANGE", "9", "8", "NODE", to, "-ERR start slot number 9 is greater"},
      {"SLOTSRANGE", "9", "NODE", to, "x", "-ERR syntax error"},
      {"SLOTSRANGE", "0", "9", "TO", to, "-ERR syntax error"},
      {"SLOTSRANGE", "0", "16384", "NODE", to, "-ERR Invalid or out of range slot"}
    };
    for (String[] words : refused) {
      List<String> command = new ArrayList<>(List.of("CLUSTER", "MIGRATESLOTS"));
      command.addAll(List.of(words).subList(0, 5));
      assertThat(first.ask(command.toArray(String[]::new))).startsWith(words[5]);
    }
    String two = "-ERR Slot 5 specified multiple times\r\n";
    assertThat(
            first.ask(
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
    assertThat(first.ask("CLUSTER", "GETSLOTMIGRATIONS")).isEqualTo("*0\r\n");
  }
}
