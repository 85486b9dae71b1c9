package dev.rediscover.server.replication;

import static dev.rediscover.server.testing.ConfiguredServer.concat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A snapshot says where in the stream of writes it was taken: who is started on it goes on there.
@Timeout(60)
final class RestartedNodeTest {
  @TempDir private Path primaryFolder;
  @TempDir private Path replicaFolder;

  @AutoClose private RunningServer primary;
  @AutoClose private RunningServer replica;

  @BeforeEach
  void start() {
    primary = start(primaryFolder, FreePorts.next(), "repl-ping-replica-period", "3600");
    replica = start(replicaFolder, FreePorts.next());
    replica.follow(primary);
    primary.ask("SET", "a", "1");
    replica.awaitOffsetOf(primary);
  }

  private static RunningServer start(Path folder, int port, String... more) {
    String[] settings = {
      "dir", folder.toString(), "port", "" + port, "repl-diskless-sync-delay", "0"
    };
    return RunningServer.startedNow(concat(settings, more));
  }

  private void restartPrimary() {
    int port = primary.port();
    primary.close();
    primary = start(primaryFolder, port);
    replica.await(
        "the link is up again",
        () -> !primary.replication().replicas().primary().replicas().isEmpty());
    replica.awaitLink();
  }

  @Test
  void primary_thatWasRestarted_needsNoSnapshotForItsReplicas() {
    String before = primary.info("master_replid");
    String offset = primary.info("master_repl_offset");
    primary.ask("SAVE");
    restartPrimary();
    assertThat(primary.info("master_replid2")).isEqualTo(before);
    assertThat(primary.info("second_repl_offset")).isEqualTo("" + (Long.parseLong(offset) + 1));
    primary.ask("SET", "b", "2");
    replica.assertInSyncWith(primary);
    assertThat(primary.info("sync_full")).isEqualTo("0");
    assertThat(primary.info("sync_partial_ok")).isEqualTo("1");
  }

  /// What it wrote after its snapshot is lost to it: the replica has more, and must not keep that.
  @Test
  void primary_thatWasRestartedOnAnOldSnapshot_sendsAll() {
    primary.ask("SAVE");
    primary.ask("SET", "lost", "1");
    replica.awaitOffsetOf(primary);
    restartPrimary();
    replica.assertInSyncWith(primary);
    assertThat(replica.ask("EXISTS", "lost")).isEqualTo(":0\r\n");
    assertThat(primary.info("sync_full")).isEqualTo("1");
  }

  /// Keys that died while it was away are not loaded. Its replicas have them still.
  @Test
  void primary_thatWasRestarted_tellsOfKeysThatDiedMeanwhile() {
    primary.ask("DEBUG", "SET-ACTIVE-EXPIRE", "0");
    primary.ask("SET", "mortal", "v", "PX", "1");
    replica.awaitOffsetOf(primary);
    primary.ask("SAVE");
    restartPrimary();
    replica.assertInSyncWith(primary);
    assertThat(replica.ask("DBSIZE")).as("keys of the replica").isEqualTo(":1\r\n");
    assertThat(primary.info("sync_full")).isEqualTo("0");
  }

  @Test
  void replica_thatWasRestarted_goesOnWhereItsSnapshotIs() {
    primary.ask("SELECT", "0");
    replica.ask("SAVE");
    int port = replica.port();
    replica.close();
    primary.ask("SET", "b", "2");
    replica = start(replicaFolder, port, "replicaof", "127.0.0.1 " + primary.port());
    replica.awaitLink();
    replica.assertInSyncWith(primary);
    assertThat(primary.info("sync_full")).isEqualTo("1");
    assertThat(primary.info("sync_partial_ok")).isEqualTo("1");
  }
}
