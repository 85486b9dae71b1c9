package dev.rediscover.server.replication.fullsync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Full syncs by way of the snapshot's file.
@Timeout(60)
final class FileSyncTest {
  @TempDir private Path folder;
  @AutoClose private RunningServer primary;
  @AutoClose private final RunningServer replica = RunningServer.startedNow();

  @BeforeEach
  void start() {
    primary =
        RunningServer.startedNow(
            "dir",
            folder.toString(),
            "repl-diskless-sync",
            "no",
            "rdbcompression",
            "no",
            "rdb-del-sync-files",
            "yes",
            "repl-ping-replica-period",
            "3600");
  }

  private void awaitOnline(int replicas) {
    primary.await(
        replicas + " replicas are online",
        () -> primary.replication().replicas().primary().acknowledged(0) == replicas);
  }

  @Test
  void replica_getsTheFile_andWhatWasWrittenMeanwhile() {
    primary.ask("SELECT", "0");
    try (Wire wire = primary.connect()) {
      wire.ask("SELECT", "5");
      for (int i = 0; i < 200; i++) {
        wire.ask("SET", "key" + i, "x".repeat(10_000));
      }
      wire.ask("CONFIG", "SET", "rdb-key-save-delay", "60000000");
      replica.replicate(primary.port());
      primary.await("it's being saved", () -> primary.node().snapshots.isSaving());
      assertThat(primary.info("slave0")).contains("state=wait_bgsave");
      wire.ask("SET", "key1", "new");
      wire.ask("SET", "late", "v");
      wire.ask("CONFIG", "SET", "rdb-key-save-delay", "0");
    }
    awaitOnline(1);
    replica.assertInSyncWith(primary);
    assertThat(folder.resolve("dump.rdb")).doesNotExist();
  }

  /// Who comes while it is saved begins with the same file.
  @Test
  void secondReplica_takesPartInTheSaveThatIsUnderWay() {
    try (RunningServer second = RunningServer.startedNow()) {
      primary.ask("CONFIG", "SET", "save", "3600 1");
      primary.ask("SET", "a", "1");
      primary.ask("CONFIG", "SET", "rdb-key-save-delay", "60000000");
      replica.replicate(primary.port());
      primary.await("it's being saved", () -> primary.node().snapshots.isSaving());
      primary.ask("SET", "b", "2");
      second.replicate(primary.port());
      primary.await(
          "both take part",
          () -> primary.replication().replicas().primary().replicas().size() == 2);
      primary.ask("CONFIG", "SET", "rdb-key-save-delay", "0");
      awaitOnline(2);
      replica.assertInSyncWith(primary);
      second.assertInSyncWith(primary);
      assertThat(primary.onEngine(() -> primary.node().snapshots.history().count())).isEqualTo(1);
      assertThat(folder.resolve("dump.rdb")).exists();
    }
  }

  @Test
  void save_thatNoReplicaWaitsForAnyMore_isGivenUp() {
    primary.ask("SET", "a", "1");
    primary.ask("SET", "b", "1");
    primary.ask("CONFIG", "SET", "rdb-key-save-delay", "60000000");
    replica.replicate(primary.port());
    primary.await("it's being saved", () -> primary.node().snapshots.isSaving());
    replica.ask("REPLICAOF", "NO", "ONE");
    primary.await("it's given up", () -> !primary.node().snapshots.isSaving());
  }

  /// The node itself ends the connection then, and not the replica.
  @Test
  void saveForAReplica_isGivenUp_whenTheNodeFollowsAnotherOne() {
    primary.ask("SET", "a", "1");
    primary.ask("SET", "b", "1");
    primary.ask("CONFIG", "SET", "rdb-key-save-delay", "60000000");
    try (RunningServer other = RunningServer.startedNow();
        Wire wire = primary.connect()) {
      wire.sendCommand("SYNC");
      primary.await("it's being saved", () -> primary.node().snapshots.isSaving());
      primary.replicate(other.port());
      assertThat(primary.onEngine(() -> primary.node().snapshots.isSaving()))
          .as("whether the node still saves for a replica that it has disconnected")
          .isFalse();
    }
  }

  /// It would take a node that says nothing for a minute for a dead one, and begin anew again and again.
  @Test
  void replica_hearsThatThePrimaryLives_whileItSaves() {
    primary.ask("SET", "a", "1");
    primary.ask("SET", "b", "1");
    primary.ask("CONFIG", "SET", "rdb-key-save-delay", "60000000");
    primary.ask("CONFIG", "SET", "repl-ping-replica-period", "1");
    try (Wire wire = primary.connect()) {
      wire.sendCommand("PSYNC", "?", "-1");
      assertThat(wire.readLine()).startsWith("+FULLRESYNC");
      assertThat(wire.read(1)).isEqualTo("\n");
    }
  }

  /// FLUSHALL gives up the save that the replica waits for, and nobody else wants another one.
  @Test
  void saveThatIsGivenUp_isMadeAgain() {
    primary.ask("SET", "a", "1");
    primary.ask("CONFIG", "SET", "rdb-key-save-delay", "60000000");
    replica.replicate(primary.port());
    primary.await("it's being saved", () -> primary.node().snapshots.isSaving());
    primary.ask("FLUSHALL");
    primary.ask("SET", "b", "1");
    primary.ask("CONFIG", "SET", "rdb-key-save-delay", "0");
    awaitOnline(1);
    replica.assertInSyncWith(primary);
  }

  /// What a replica of old, or a tool, asks for: the length comes first.
  @Test
  void sync_ofOld_getsALengthASnapshotAndTheStream() {
    primary.ask("SET", "k", "v");
    try (Wire wire = primary.connect()) {
      wire.sendCommand("SYNC");
      int length = Integer.parseInt(wire.readLine().strip().substring(1));
      assertThat(wire.read(length)).startsWith("REDIS0010").contains("k");
      primary.ask("SET", "k", "w");
      assertThat(wire.read(36)).startsWith("*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n*3\r\n$3\r\nSET");
    }
  }
}
