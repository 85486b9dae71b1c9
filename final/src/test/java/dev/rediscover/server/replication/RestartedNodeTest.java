package dev.rediscover.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A snapshot says where in the stream of writes it was taken: who is started on it goes on there.
@Timeout(60)
final class RestartedNodeTest {
  @TempDir private Path primaryFolder;
  @TempDir private Path replicaFolder;

  private RunningServer primary;
  private RunningServer replica;

  @BeforeEach
  void start() {
    primary = start(primaryFolder, FreePorts.next(), "repl-ping-replica-period", "3600");
    replica = start(replicaFolder, FreePorts.next());
    ask(replica, "REPLICAOF", "127.0.0.1", "" + primary.port());
    awaitLink();
    ask(primary, "SET", "a", "1");
    awaitSame();
  }

  @AfterEach
  void stop() {
    primary.close();
    replica.close();
  }

  private static RunningServer start(Path folder, int port, String... more) {
    String[] settings = {
      "dir", folder.toString(), "port", "" + port, "repl-diskless-sync-delay", "0"
    };
    String[] all = java.util.Arrays.copyOf(settings, settings.length + more.length);
    System.arraycopy(more, 0, all, settings.length, more.length);
    return RunningServer.startedNow(all);
  }

  private static String ask(RunningServer server, String... words) {
    try (Wire wire = server.connect()) {
      return wire.ask(words);
    }
  }

  private void awaitLink() {
    replica.await("the link is up", () -> replica.replication().link().isOnline());
  }

  private void awaitSame() {
    long offset = primary.onEngine(() -> primary.replication().stream().offset());
    replica.await("it has all", () -> replica.replication().stream().offset() >= offset);
  }

  private void restartPrimary() {
    int port = primary.port();
    primary.close();
    primary = start(primaryFolder, port);
    replica.await(
        "the link is up again",
        () -> !primary.replication().replicas().primary().replicas().isEmpty());
    awaitLink();
  }

  private void expectSame() {
    awaitSame();
    assertThat(ask(replica, "DEBUG", "DIGEST")).isEqualTo(ask(primary, "DEBUG", "DIGEST"));
  }

  @Test
  void primary_thatWasRestarted_needsNoSnapshotForItsReplicas() {
    String before = primary.info("master_replid");
    String offset = primary.info("master_repl_offset");
    ask(primary, "SAVE");
    restartPrimary();
    assertThat(primary.info("master_replid2")).isEqualTo(before);
    assertThat(primary.info("second_repl_offset")).isEqualTo("" + (Long.parseLong(offset) + 1));
    ask(primary, "SET", "b", "2");
    expectSame();
    assertThat(primary.info("sync_full")).isEqualTo("0");
    assertThat(primary.info("sync_partial_ok")).isEqualTo("1");
  }

  /// What it wrote after its snapshot is lost to it: the replica has more, and must not keep that.
  @Test
  void primary_thatWasRestartedOnAnOldSnapshot_sendsAll() {
    ask(primary, "SAVE");
    ask(primary, "SET", "lost", "1");
    awaitSame();
    restartPrimary();
    expectSame();
    assertThat(ask(replica, "EXISTS", "lost")).isEqualTo(":0\r\n");
    assertThat(primary.info("sync_full")).isEqualTo("1");
  }

  /// Keys that died while it was away are not loaded. Its replicas have them still.
  @Test
  void primary_thatWasRestarted_tellsOfKeysThatDiedMeanwhile() {
    ask(primary, "DEBUG", "SET-ACTIVE-EXPIRE", "0");
    ask(primary, "SET", "mortal", "v", "PX", "1");
    awaitSame();
    ask(primary, "SAVE");
    restartPrimary();
    expectSame();
    assertThat(ask(replica, "DBSIZE")).as("keys of the replica").isEqualTo(":1\r\n");
    assertThat(primary.info("sync_full")).isEqualTo("0");
  }

  @Test
  void replica_thatWasRestarted_goesOnWhereItsSnapshotIs() {
    ask(primary, "SELECT", "0");
    ask(replica, "SAVE");
    int port = replica.port();
    replica.close();
    ask(primary, "SET", "b", "2");
    replica = start(replicaFolder, port, "replicaof", "127.0.0.1 " + primary.port());
    awaitLink();
    expectSame();
    assertThat(primary.info("sync_full")).isEqualTo("1");
    assertThat(primary.info("sync_partial_ok")).isEqualTo("1");
  }
}
