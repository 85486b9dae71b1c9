package dev.rediscover.server.cluster;

import static dev.rediscover.server.testing.ClusterFolder.ask;
import static dev.rediscover.server.testing.ClusterFolder.at;
import static dev.rediscover.server.testing.ClusterFolder.awaitOk;
import static dev.rediscover.server.testing.ClusterFolder.id;
import static dev.rediscover.server.testing.ClusterFolder.run;
import static dev.rediscover.server.testing.ClusterFolder.tool;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.OtherClients;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.sharding.Slots;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `redis-cli --cluster` and its relatives on a cluster of two of our nodes and a real one.
@Timeout(120)
class ClusterToolsTest {
  private static final int KEYS = 200;

  @TempDir Path folder;

  @AutoClose private ClusterFolder cluster;
  private int ours;
  private int second;
  private int theirs;

  @BeforeEach
  void create() throws Exception {
    cluster = new ClusterFolder(folder, 2000);
    ours = cluster.ours().port();
    second = cluster.ours().port();
    theirs = cluster.theirs().port();
    assertThat(tool("create", at(ours), at(theirs), at(second), "--cluster-yes"))
        .contains("All 16384 slots covered");
    awaitOk(ours, second, theirs);
  }

  private int owner(String key) {
    for (int port : new int[] {ours, second, theirs}) {
      if (!ask(port, "EXISTS", key).startsWith("MOVED")) {
        return port;
      }
    }
    throw new AssertionError("nobody has the slot of " + key);
  }

  private void assertWhole() throws Exception {
    assertThat(tool("check", at(ours)))
        .contains("All nodes agree about slots configuration", "All 16384 slots covered")
        .doesNotContain("ERR", "WARNING");
    for (int i = 0; i < KEYS; i++) {
      assertThat(ask(owner("k" + i), "GET", "k" + i)).isEqualTo("v" + i);
    }
  }

  private void fill() {
    for (int i = 0; i < KEYS; i++) {
      assertThat(ask(owner("k" + i), "SET", "k" + i, "v" + i)).isEqualTo("OK");
    }
  }

  private void awaitKnown(int node) {
    String id = id(node);
    for (int port : new int[] {ours, second, theirs}) {
      Poll.until("all know it", () -> ask(port, "CLUSTER", "NODES").contains(id));
    }
  }

  private String reshard(int from, int to, int slots) throws Exception {
    return tool(
        "reshard",
        at(ours),
        "--cluster-from",
        id(from),
        "--cluster-to",
        id(to),
        "--cluster-slots",
        "" + slots,
        "--cluster-yes");
  }

  @Test
  void slots_moveAmongAllKindsOfNodes_withTheirKeys() throws Exception {
    fill();
    assertThat(reshard(ours, second, 20)).doesNotContain("ERR", "failed");
    assertThat(reshard(second, theirs, 20)).doesNotContain("ERR", "failed");
    assertThat(reshard(theirs, ours, 30)).doesNotContain("ERR", "failed");
    assertWhole();
    assertThat(tool("rebalance", at(ours), "--cluster-threshold", "1")).doesNotContain("ERR");
    assertWhole();
  }

  @Test
  void listenerOfAShard_isTold_whenItsSlotMoves() throws Exception {
    int from = ours;
    int to = second;
    String channel = "channel";
    for (int i = 0; owner(channel) != from; i++) {
      channel = "channel" + i;
    }
    try (Wire wire = Wire.to(from)) {
      assertThat(wire.ask("SSUBSCRIBE", channel)).contains("ssubscribe");
      String slot = "" + Slots.of(Slice.of(channel));
      ask(to, "CLUSTER", "SETSLOT", slot, "NODE", id(to));
      ask(from, "CLUSTER", "SETSLOT", slot, "NODE", id(to));
      assertThat(wire.reply()).contains("sunsubscribe", channel, ":0");
    }
  }

  @Test
  void halfMovedSlot_isMended() throws Exception {
    fill();
    int from = owner("k7");
    int to = from == ours ? second : ours;
    String slot = "" + Slots.of(Slice.of("k7"));
    ask(to, "CLUSTER", "SETSLOT", slot, "IMPORTING", id(from));
    ask(from, "CLUSTER", "SETSLOT", slot, "MIGRATING", id(to));
    assertThat(tool("check", at(ours))).contains("The following slots are open: " + slot);
    assertThat(tool("fix", at(ours))).doesNotContain("ERR", "failed");
    assertWhole();
  }

  @Test
  void nodes_comeAndGo_andKeysAreImported() throws Exception {
    int one = cluster.ours().port();
    int another = cluster.theirs().port();
    assertThat(tool("add-node", at(one), at(theirs))).contains("New node added correctly");
    awaitKnown(one);
    Poll.until("it knows all slots", () -> ask(one, "CLUSTER", "INFO").contains("slots_ok:16384"));
    assertThat(tool("add-node", at(another), at(one))).contains("New node added correctly");
    awaitKnown(another);
    assertThat(tool("del-node", at(ours), id(another))).doesNotContain("ERR");
    try (RunningServer alone = RunningServer.startedNow();
        Wire wire = alone.connect()) {
      for (int i = 0; i < KEYS; i++) {
        wire.ask("SET", "k" + i, "v" + i);
      }
      assertThat(tool("import", at(ours), "--cluster-from", at(alone.port())))
          .doesNotContain("ERR");
      assertThat(wire.ask("DBSIZE")).isEqualTo(":0\r\n");
    }
    assertWhole();
    Path backup = Files.createDirectory(folder.resolve("backup"));
    assertThat(tool("backup", at(ours), backup.toString())).contains("Backup created");
    try (Stream<Path> files = Files.list(backup)) {
      assertThat(files).hasSize(4 + 1);
    }
  }

  @Test
  void clients_findTheirWay() throws Exception {
    for (String key : new String[] {"a", "b", "c", "d"}) {
      assertThat(run("redis-cli", "-c", "-p", "" + ours, "SET", key, key)).contains("OK");
      assertThat(run("redis-cli", "-c", "-p", "" + theirs, "GET", key).strip()).endsWith(key);
    }
    String table =
        run("redis-benchmark", "--cluster", "-p", "" + ours, "-n", "3000", "-t", "set,get", "-q");
    assertThat(table).contains("SET: ", "GET: ").doesNotContain("rror");
    assertThat(OtherClients.useJedis(second)).isEqualTo(3);
    assertThat(OtherClients.useLettuce(ours)).isEqualTo(3);
  }
}
