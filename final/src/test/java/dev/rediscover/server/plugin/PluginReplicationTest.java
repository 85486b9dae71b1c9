package dev.rediscover.server.plugin;

import static dev.rediscover.server.plugin.PluginNode.OK;
import static dev.rediscover.server.plugin.PluginNode.load;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.replication.Following;
import dev.rediscover.server.replication.fullsync.PrimarySnapshot;
import dev.rediscover.server.replication.fullsync.ReplicaSnapshots;
import dev.rediscover.server.testing.CapturedLog;
import dev.rediscover.server.testing.FakeReplica;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A plugin's writes reach replicas, and a replica without the plugin skips none of them.
class PluginReplicationTest {
  @TempDir Path folder;

  @Test
  void streamHasCommandsOrValues() throws IOException {
    try (var primary = PluginNode.withFixtures(folder);
        var replica = new FakeReplica(primary.server.port())) {
      primary.run("NOTES.ADD k a", "NOTES.GET k", "NOTES.STAMP k", "SET s v PXAT 99999999999999");
      primary.run("TEXT.TWICE s", "TEXT.TWICE absent", "TEXT.DROP k absent", "SET the end");
      assertThat(
              replica
                  .readUntil("end\r\n")
                  .replaceAll("[*$]\\d+\r\n|PING\r\n", "")
                  .replace("\r\n", " "))
          .matches(
              "(?s)SELECT 0 NOTES.ADD k a RESTORE k 0 .* REPLACE ABSTTL SET s v PXAT 9+"
                  + " SET s vv PXAT 9+ DEL k SET the end ");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", "no"})
  void replicaFollowsAndRefusesWrites(String diskless) throws IOException {
    try (var primary =
            PluginNode.withFixtures(folder.resolve("a"), "repl-diskless-sync", diskless);
        var replica = PluginNode.withFixtures(folder.resolve("b"))) {
      primary.run("NOTES.ADD k a");
      replica.follow(primary);
      primary.run("NOTES.STAMP k", "NOTES.JOIN j 2 k k");
      replica.await("DEBUG DIGEST", primary.digest());
      assertThat(replica.ask("NOTES.GET j")).isEqualTo(primary.ask("NOTES.GET j"));
      assertThat(replica.ask("NOTES.ADD k b")).startsWith("-READONLY");
      assertThat(replica.ask("NOTES.EVENTS")).contains("notes.join@0:j");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"NOTES.ADD k a", "NOTES.STAMP k"})
  void replicaWithoutThePluginStopsUntilItIsLoaded(String write) throws IOException {
    try (var primary = PluginNode.withFixtures(folder.resolve("a"));
        var replica = RunningServer.started("dir", "" + folder, "enable-module-command", "yes");
        Wire wire = replica.connect();
        var log = new CapturedLog(Following.class)) {
      wire.ask("REPLICAOF", "127.0.0.1", "" + primary.server.port());
      Poll.until("the link is up", () -> replica.info("master_link_status").equals("up"));
      primary.run("SET before v", "MULTI", "SET with v", write, "EXEC", "SET after v");
      log.await("needs a plugin that is not loaded");
      assertThat(replica.info("master_link_status")).isEqualTo("down");
      assertThat(RespValues.of(wire.ask("KEYS", "*"))).containsExactly("before");

      assertThat(wire.ask("MODULE", "LOAD", PluginJars.NOTES_ARG)).isEqualTo(OK);
      replica.clock().advance(11_000);
      Poll.until("it catches up", () -> wire.ask("DEBUG", "DIGEST").equals(primary.digest()));
      assertThat(primary.server.info("sync_full")).isEqualTo("1");
    }
  }

  @Test
  void fullResyncWaitsForAWorkingPluginOnBothSides() throws IOException {
    try (var primary = new PluginNode(folder.resolve("a"), "loadmodule", load(PluginJars.NOTES));
        var replica = new PluginNode(folder.resolve("b"));
        var sent = new CapturedLog(ReplicaSnapshots.class);
        var received = new CapturedLog(PrimarySnapshot.class)) {
      primary.run("SET s v", "NOTES.ADD k a", "NOTES.BREAK save exception");
      replica.run("REPLICAOF 127.0.0.1 " + primary.server.port());
      sent.await("failed in DataType.save");
      primary.run("NOTES.BREAK save none");
      received.await("type 'test-note' needs a plugin that is not loaded");
      assertThat(replica.server.info("master_link_status")).isEqualTo("down");

      assertThat(replica.wire.ask("MODULE", "LOAD", PluginJars.NOTES_ARG)).isEqualTo(OK);
      replica.await("DEBUG DIGEST", primary.digest());
    }
  }
}
