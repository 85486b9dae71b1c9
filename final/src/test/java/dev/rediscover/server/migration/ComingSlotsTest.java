package dev.rediscover.server.migration;

import static dev.rediscover.server.testing.ClusterFolder.ask;
import static dev.rediscover.server.testing.ClusterFolder.awaitOk;
import static dev.rediscover.server.testing.ClusterFolder.id;
import static dev.rediscover.server.testing.ClusterFolder.meet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Slots that are half way to a node of ours. The test plays their source, so they stay half way as long as it wants.
@Timeout(120)
final class ComingSlotsTest {
  private static final String NAME = "a".repeat(40);

  /// In a slot of the source, 15,495, and in one of the target, 3300.
  private static final String ARRIVING = "a";

  private static final String OWN = "b";

  @TempDir private Path folder;

  @AutoClose private ClusterFolder cluster;
  private RunningServer sourceNode;
  private int source;
  private int target;

  @BeforeEach
  void start() throws Exception {
    cluster = new ClusterFolder(folder, 5000);
    sourceNode = cluster.ours();
    source = sourceNode.port();
    target = cluster.ours().port();
    ask(source, "CLUSTER", "ADDSLOTSRANGE", "10000", "16383");
    ask(target, "CLUSTER", "ADDSLOTSRANGE", "0", "9999");
    ask(target, "CLUSTER", "SET-CONFIG-EPOCH", "2");
    meet(source, target);
    awaitOk(source, target);
  }

  /// The connection by which the slots of the source come; one key is there.
  private Wire halfWay() {
    Wire wire = Wire.to(target);
    String[] begin = {"CLUSTER", "SYNCSLOTS", "BEGIN", NAME, id(source), "0", "10000", "16383"};
    assertThat(wire.ask(begin)).isEqualTo("+OK\r\n");
    assertThat(wire.ask("SET", ARRIVING, "1")).isEqualTo("+OK\r\n");
    return wire;
  }

  private static String keysIn(int port, String key) {
    return ask(port, "CLUSTER", "COUNTKEYSINSLOT", ask(port, "CLUSTER", "KEYSLOT", key));
  }

  @Test
  void arrivingKeys_areSeenWhenTheirSlotIsTaken() {
    try (Wire wire = halfWay();
        Wire client = Wire.to(target)) {
      assertThat(client.ask("DBSIZE")).isEqualTo(":0\r\n");
      assertThat(client.ask("RANDOMKEY")).isEqualTo("$-1\r\n");
      client.ask("SET", OWN, "1");
      assertThat(client.ask("DBSIZE")).isEqualTo(":1\r\n");
      assertThat(client.ask("KEYS", "*")).isEqualTo("*1\r\n$1\r\nb\r\n");
      assertThat(client.ask("SCAN", "0")).endsWith("*1\r\n$1\r\nb\r\n");
      for (int i = 0; i < 20; i++) {
        assertThat(client.ask("RANDOMKEY")).isEqualTo("$1\r\nb\r\n");
      }
      wire.ask("CLUSTER", "SYNCSLOTS", "STREAM");
      assertThat(wire.ask("CLUSTER", "SYNCSLOTS", "TAKE")).isEqualTo("+OK\r\n");
      assertThat(client.ask("DBSIZE")).isEqualTo(":2\r\n");
      assertThat(client.ask("KEYS", "*")).startsWith("*2\r\n");
    }
  }

  @Test
  void sourceIsLost_whatHasComeGoes() throws Exception {
    halfWay().close();
    Poll.until("the key goes", () -> keysIn(target, ARRIVING).equals("0"));
  }

  @Test
  void allKeysDeletedMeanwhile_slotsAreNotTaken() {
    try (Wire wire = halfWay()) {
      ask(target, "FLUSHALL");
      wire.ask("CLUSTER", "SYNCSLOTS", "STREAM");
      assertThat(wire.ask("CLUSTER", "SYNCSLOTS", "TAKE")).startsWith("-NOTTAKEN");
    }
  }

  /// The source's replica may have won an election of which the target has not heard yet.
  @Test
  void handoverOfAFailedSource_isRefused() throws Exception {
    int third = cluster.ours().port();
    ask(third, "CLUSTER", "ADDSLOTS", "0");
    ask(third, "CLUSTER", "SET-CONFIG-EPOCH", "5");
    meet(source, third);
    awaitOk(third);
    String owner = "(?s).*" + id(third) + "[^\n]*connected 0\\b.*";
    Poll.until("the target knows the third", () -> ask(target, "CLUSTER", "NODES").matches(owner));
    String failed = "(?s).*" + id(source) + " \\S+ master,fail .*";
    try (Wire wire = halfWay()) {
      wire.ask("CLUSTER", "SYNCSLOTS", "STREAM");
      sourceNode.close();
      ask(third, "CONFIG", "SET", "cluster-node-timeout", "500");
      ask(target, "CONFIG", "SET", "cluster-node-timeout", "500");
      Poll.until("the source has failed", () -> ask(target, "CLUSTER", "NODES").matches(failed));

      assertThat(wire.ask("CLUSTER", "SYNCSLOTS", "TAKE")).startsWith("-NOTTAKEN");
    }
  }

  @Test
  void slotOnItsWay_isNotMovedKeyByKeyToo() {
    String refusal = "ERR Slot 15495 is being migrated by CLUSTER MIGRATESLOTS";
    try (Wire _ = halfWay()) {
      assertThat(setSlot(target, "IMPORTING", source)).isEqualTo(refusal);
      assertThat(setSlot(target, "NODE", target)).isEqualTo(refusal);
    }
    ask(source, "SET", ARRIVING, "1");
    ask(target, "CLIENT", "PAUSE", "60000", "WRITE");
    String[] migrate = ClusterFolder.migrateSlots(10_000, 16_383, id(target));
    assertThat(ask(source, migrate)).isEqualTo("OK");
    assertThat(ask(source, migrate)).isEqualTo("ERR One of the slots is already being migrated");
    assertThat(setSlot(source, "MIGRATING", target)).isEqualTo(refusal);
    ask(source, "CLUSTER", "CANCELSLOTMIGRATIONS");
    assertThat(setSlot(source, "MIGRATING", target)).isEqualTo("OK");
  }

  private static String setSlot(int port, String action, int other) {
    return ask(port, "CLUSTER", "SETSLOT", "15495", action, id(other));
  }

  private int replicaOf(int port) throws InterruptedException {
    int replica = cluster.ours().port();
    meet(source, replica);
    String primary = id(port);
    Poll.until("they know each other", () -> ask(replica, "CLUSTER", "NODES").contains(primary));
    ask(replica, "CLUSTER", "REPLICATE", primary);
    return replica;
  }

  /// Moves all of the source's slots to the target, which makes the source a replica.
  private void exportLastSlots() throws InterruptedException {
    ask(source, "SET", ARRIVING, "1");
    ask(target, "SET", OWN, "1");
    ask(source, "CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", "10000", "16383", "NODE", id(target));
    Poll.until("the source is a replica", () -> ask(source, "INFO").contains("role:slave"));
  }

  private static void awaitLinkUp(int replica) {
    Poll.until("the link is up", () -> ask(replica, "INFO").contains("master_link_status:up"));
  }

  @Test
  void sourceOfItsLastSlots_showsTheirKeysAsAReplica() throws Exception {
    exportLastSlots();
    awaitLinkUp(source);

    assertThat(ask(source, "DBSIZE")).isEqualTo("2");
    assertThat(folder.resolve("node0/nodes.conf.incoming")).doesNotExist();
  }

  @Test
  void sourceOfItsLastSlots_promotedBeforeItsResync_showsTheirKeys() throws Exception {
    ask(target, "CONFIG", "SET", "repl-diskless-sync-delay", "1000");
    exportLastSlots();

    assertThat(ask(source, "CLUSTER", "FAILOVER", "TAKEOVER")).isEqualTo("OK");

    Poll.until("the key is visible", () -> ask(source, "DBSIZE").equals("1"));
    assertThat(folder.resolve("node0/nodes.conf.incoming")).doesNotExist();
  }

  @Test
  void replicaOfAnImportingNode_thatChangesItsPrimary_showsAllKeys() throws Exception {
    int replica = replicaOf(target);
    ask(source, "SET", ARRIVING, "1");
    awaitLinkUp(replica);
    try (Wire _ = halfWay()) {
      Poll.until("it has the arriving key", () -> keysIn(replica, ARRIVING).equals("1"));
      String primary = id(source);
      Poll.until(
          "it knows the source", () -> ask(replica, "CLUSTER", "REPLICATE", primary).equals("OK"));
      awaitLinkUp(replica);

      assertThat(ask(replica, "DBSIZE")).isEqualTo("1");
    }
  }

  @Test
  void replicaThatWaitsForItsSnapshot_learnsOfTheImport() throws Exception {
    ask(target, "CONFIG", "SET", "repl-diskless-sync-delay", "1");
    try (Wire _ = halfWay()) {
      int replica = replicaOf(target);
      awaitLinkUp(replica);

      assertThat(keysIn(replica, ARRIVING)).isEqualTo("1");
      Poll.until("the arriving key is hidden", () -> ask(replica, "DBSIZE").equals("0"));
    }
  }

  @Test
  void replicaThatTakesOver_deletesWhatIsNotWhole() throws Exception {
    int replica = replicaOf(target);
    ask(target, "SET", OWN, "1");
    Poll.until("the replica has a key", () -> keysIn(replica, OWN).equals("1"));
    ClusterFolder.awaitElectable(replica, source, target);
    try (Wire _ = halfWay()) {
      Poll.until("it has the arriving one", () -> keysIn(replica, ARRIVING).equals("1"));
      assertThat(ask(replica, "DBSIZE")).isEqualTo("1");
      ask(replica, "CLUSTER", "FAILOVER", "TAKEOVER");
      Poll.until("it deletes that", () -> keysIn(replica, ARRIVING).equals("0"));
      assertThat(keysIn(replica, OWN)).isEqualTo("1");
      Poll.until("the old primary has none", () -> keysIn(target, ARRIVING).equals("0"));
      assertThat(keysIn(target, OWN)).isEqualTo("1");
    }
  }
}
