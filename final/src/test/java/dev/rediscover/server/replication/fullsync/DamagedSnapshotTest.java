package dev.rediscover.server.replication.fullsync;

import static dev.rediscover.server.testing.DataDirectories.assertRecovers;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static dev.rediscover.server.testing.FakePrimary.rdb;
import static dev.rediscover.server.testing.FakePrimary.record;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.CapturedLog;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.FakePrimary;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A full resync that fails costs a replica neither its data nor its files.
@Timeout(60)
final class DamagedSnapshotTest {
  private static final String OK = "+OK\r\n";
  private static final String ONE = "$1\r\n1\r\n";
  private static final String NEW = record("new", "1");

  /// An auxiliary field by which the snapshot needs more memory than any server has.
  private static final String HUGE = "\u00fa\10used-mem\017999999999999999";

  private static final String TRUNCATED = "REDIS0010" + NEW + "\0\3ke";
  private static final String HUGE_AND_TRUNCATED = "REDIS0010" + HUGE + NEW + "\0\3ke";

  private static final Map<String, String> DAMAGED =
      Map.of(
          "truncated in a key",
          TRUNCATED,
          "truncated in the checksum",
          "REDIS0010" + NEW + "\u00ff\0\0",
          "invalid length",
          rdb(NEW + "\0\u00bf"),
          "wrong checksum",
          "REDIS0010" + NEW + "\u00ff12345678",
          "duplicate key",
          rdb(NEW + NEW),
          "future version",
          rdb(NEW).replace("0010", "0099"),
          "module data",
          rdb(NEW + "\u00f7"),
          "database 16",
          rdb(NEW + "\u00fe\20" + NEW));

  @TempDir private Path folder;

  private static void failResync(RunningServer replica, String snapshot) throws IOException {
    try (var primary = new FakePrimary()) {
      primary.beFollowedBy(replica);
      primary.sendSnapshot(snapshot);
      primary.readToEnd();
    }
  }

  private static void shutDown(RunningServer server, String options) {
    try (Wire wire = server.connect()) {
      wire.sendCommand(("SHUTDOWN " + options).split(" "));
      assertThat(server.awaitDeath()).isEqualTo("exit");
    }
  }

  @ParameterizedTest
  @CsvSource({"disabled, false", "disabled, true", "on-empty-db, true", "swapdb, false"})
  void replica_keepsItsData(String mode, boolean isMarked) throws IOException {
    try (RunningServer replica = serverOn(folder, "repl-diskless-load", mode).begun()) {
      replica.ask("SET", "old", "1");
      replica.ask("FUNCTION", "LOAD", "#!lua name=l\nredis.register_function('f', function() end)");
      String functions = replica.ask("FUNCTION", "DUMP");
      for (Map.Entry<String, String> damage : DAMAGED.entrySet()) {
        try (var primary = new FakePrimary()) {
          primary.beFollowedBy(replica);
          if (isMarked) {
            primary.sendMarkedSnapshot(damage.getValue());
          } else {
            primary.sendSnapshot(damage.getValue());
          }
          assertThat(primary.readToEnd()).as(damage.getKey()).doesNotContain("ACK");
        }
        assertThat(replica.ask("KEYS", "*")).as(damage.getKey()).isEqualTo("*1\r\n$3\r\nold\r\n");
        assertThat(replica.ask("FUNCTION", "DUMP")).as(damage.getKey()).isEqualTo(functions);
      }
      shutDown(replica, "SAVE");
    }
    assertRecovers(serverOn(folder), Map.of("old", "1"));
  }

  @Test
  void keptData_keepsItsOffsetAndItsAof() throws IOException {
    try (RunningServer replica = serverOn(folder, "appendonly", "yes").begun();
        var first = new FakePrimary();
        var second = new FakePrimary()) {
      first.beFollowedBy(replica);
      first.synchronize(rdb(record("old", "1")));
      replica.awaitIdle();
      failResync(replica, TRUNCATED);

      assertThat(second.beFollowedBy(replica)).isEqualTo("PSYNC " + FakePrimary.ID + " 8");
      second.say("+CONTINUE\r\n");
      second.send("SET later 2");
      Poll.until("the write arrives", () -> replica.ask("DBSIZE").equals(":2\r\n"));
    }
    assertRecovers(serverOn(folder, "appendonly", "yes"), Map.of("old", "1", "later", "2"));
  }

  @Test
  void shutdownDuringTheLoad_savesTheOldData() throws IOException {
    try (RunningServer replica = serverOn(folder, "key-load-delay", "60000000").begun();
        var primary = new FakePrimary()) {
      replica.ask("SET", "old", "1");
      primary.beFollowedBy(replica);
      primary.sendSnapshot(rdb(NEW + record("other", "1")));
      Poll.until("the load begins", () -> replica.info("loading").equals("1"));
      shutDown(replica, "SAVE");
    }
    assertRecovers(serverOn(folder), Map.of("old", "1"));
  }

  @ParameterizedTest
  @CsvSource({"disabled, no", "on-empty-db, yes", "swapdb, yes"})
  void afterTheOldDataHadToGo_nothingIsServedOrSaved(String mode, String aof) throws IOException {
    try (RunningServer replica =
            serverOn(folder, "repl-diskless-load", mode, "appendonly", aof).begun();
        var log = new CapturedLog(PrimarySnapshot.class)) {
      replica.ask("SET", "old", "1");
      replica.ask("SAVE");
      replica.awaitIdle();
      String rewrites = replica.info("aof_rewrites");
      failResync(replica, HUGE_AND_TRUNCATED);
      assertThat(log.warnings().getLast()).contains("REPLICAOF", "restart this server");
      // Another primary, whose snapshot fails too.
      failResync(replica, TRUNCATED);

      for (String command :
          List.of(
              "GET old",
              "SAVE",
              "BGSAVE",
              "BGREWRITEAOF",
              "DEBUG RELOAD",
              "CONFIG SET appendonly yes",
              "PSYNC ? -1",
              "SYNC",
              "REPLICAOF NO ONE")) {
        assertThat(replica.ask(command.split(" "))).as(command).startsWith("-LOADING");
      }
      assertThat(replica.info("loading")).isEqualTo("1");
      replica.runOnEngine(() -> {
        replica.node().snapshots.history().schedule();
        replica.node().log.rewrite(false);
        replica.node().runCron();
      });
      assertThat(replica.info("rdb_bgsave_in_progress")).isEqualTo("0");
      assertThat(replica.info("aof_rewrites")).isEqualTo(rewrites);
      shutDown(replica, "SAVE FORCE");
    }
    assertRecovers(serverOn(folder, "appendonly", aof), Map.of("old", "1"));
  }

  @Test
  void afterTheOldDataHadToGo_aResyncRestoresService() throws IOException {
    try (RunningServer replica =
            serverOn(folder, "appendonly", "yes", "repl-diskless-sync-delay", "3600").begun();
        var first = new FakePrimary();
        var second = new FakePrimary();
        Wire subReplica = replica.connect()) {
      first.beFollowedBy(replica);
      first.synchronize(rdb(record("old", "1")));
      subReplica.ask("REPLCONF", "capa", "eof");
      subReplica.sendCommand("PSYNC", "?", "-1");
      Poll.until("it waits for a snapshot", () -> replica.info("connected_slaves").equals("1"));
      failResync(replica, HUGE_AND_TRUNCATED);
      assertThat(subReplica.readToEnd()).doesNotContain("REDIS");

      assertThat(second.beFollowedBy(replica)).isEqualTo("PSYNC ? -1");
      second.synchronize(rdb(NEW));
      assertThat(replica.ask("GET", "new")).isEqualTo(ONE);
      assertThat(replica.ask("REPLICAOF", "NO", "ONE")).isEqualTo(OK);
      replica.awaitIdle();
    }
    assertRecovers(serverOn(folder, "appendonly", "yes"), Map.of("new", "1"));
  }

  /// The snapshot does not say how much memory it needs, and its keys need more than its bytes.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oldData_goesWhenMemoryRunsOutDuringTheLoad(boolean isMaxmemory) throws IOException {
    String keys = IntStream.range(0, 20_000).mapToObj(i -> record("" + i, "")).collect(joining());
    try (RunningServer replica = serverOn(folder, "key-load-delay", "1").begun();
        var log = new CapturedLog(PrimarySnapshot.class);
        var primary = new FakePrimary()) {
      replica.ask("SETRANGE", "old", "4000000", "x");
      long limit = replica.infoNumber("used_memory") + 3L * keys.length();
      if (isMaxmemory) {
        replica.ask("CONFIG", "SET", "maxmemory", "" + limit, "replica-ignore-maxmemory", "no");
      } else {
        replica.setCeiling(MemoryCeiling.fixed(limit, 8 << 20));
      }
      primary.beFollowedBy(replica);
      primary.synchronize(rdb(keys));
      assertThat(log.warnings()).singleElement().asString().contains("cannot hold both");
      assertThat(replica.ask("DBSIZE")).isEqualTo(":20000\r\n");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", HUGE})
  void completeSnapshot_isLoadedAlthoughThePrimaryIsGone(String header) throws IOException {
    try (RunningServer replica = serverOn(folder, "key-load-delay", "60000000").begun();
        var primary = new FakePrimary()) {
      replica.ask("SET", "old", "1");
      primary.beFollowedBy(replica);
      String expiring = "\u00fc\1\0\0\0\0\1\0\0" + record("expiring", "1");
      primary.sendSnapshot(rdb(header + NEW + record("other", "1") + expiring));
      Poll.until("the load begins", () -> replica.info("loading").equals("1"));
      assertThat(replica.ask("CLIENT", "KILL", "TYPE", "master")).isEqualTo(":1\r\n");
      primary.readToEnd();
      replica.ask("CONFIG", "SET", "key-load-delay", "0");

      assertThat(primary.accept()).isEqualTo("PSYNC " + FakePrimary.ID + " 8");
      replica.runCron();
      assertThat(replica.ask("GET", "new")).isEqualTo(ONE);
      assertThat(replica.ask("DBSIZE"))
          .as("keys, with the expired one that only the primary may delete")
          .isEqualTo(":3\r\n");
    }
  }

  @Test
  void clusterReplica_keepsItsData_orDoesNotTakeOver() throws Exception {
    try (var cluster = new ClusterFolder(folder, 15_000);
        var fake = new FakePrimary()) {
      RunningServer primary = cluster.ours();
      RunningServer replica = cluster.ours();
      primary.ask("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
      primary.ask("CONFIG", "SET", "cluster-announce-port", "" + fake.port());
      String bus = primary.onEngine(() -> primary.node().config.cluster.clusterPort.text());
      replica.ask("CLUSTER", "MEET", "127.0.0.1", "" + fake.port(), bus);
      String id = ClusterFolder.id(primary.port());
      Poll.until("the primary is known", () -> replica.ask("CLUSTER", "NODES").contains(id));
      assertThat(replica.ask("CLUSTER", "REPLICATE", id)).isEqualTo(OK);
      fake.accept();
      fake.synchronize(rdb(record("old", "1")));
      // The slots of an unfinished import are hidden, but only until the next full resync.
      fake.send("CLUSTER SYNCSLOTS COMING 0 16383");
      Poll.until("the key is hidden", () -> replica.ask("DBSIZE").equals(":0\r\n"));
      for (int i = 0; i < 2; i++) {
        fake.accept();
        fake.synchronize(rdb(record("old", "1")));
      }

      fake.accept();
      fake.sendSnapshot(TRUNCATED);
      fake.readToEnd();
      assertThat(replica.ask("KEYS", "*")).isEqualTo("*1\r\n$3\r\nold\r\n");

      fake.accept();
      fake.sendSnapshot(HUGE_AND_TRUNCATED);
      fake.readToEnd();
      assertThat(replica.ask("CLUSTER", "FAILOVER", "TAKEOVER")).startsWith("-LOADING");
      Poll.until(
          "the replica withdraws from elections",
          () -> primary.ask("CLUSTER", "NODES").contains("slave,nofailover"));

      fake.accept();
      fake.synchronize(rdb(NEW));
      assertThat(replica.ask("CLUSTER", "NODES")).doesNotContain("nofailover");
    }
  }
}
