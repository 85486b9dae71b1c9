package dev.rediscover.server.migration;

import static dev.rediscover.server.migration.MigrationCluster.MOVING;
import static dev.rediscover.server.migration.MigrationCluster.partner;
import static dev.rediscover.server.testing.NodesConf.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.cluster.BusCounts;
import dev.rediscover.cluster.BusMessage;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What must not overlap the handover of a slot.
@Timeout(120)
final class HandoverTest {
  private static final int SOURCE = 0;
  private static final int TARGET = 1;

  @TempDir private Path folder;

  @AutoClose private MigrationCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new MigrationCluster(folder);
    cluster.ask(SOURCE, "SET", MOVING, "1");
  }

  private void migrateUntil(String subcommand) {
    cluster.relay(TARGET).runUntil(MigrationRelay.sync(subcommand));
    assertThat(cluster.migrate(SOURCE, TARGET)).isEqualTo("OK");
    cluster.relay(TARGET).awaitStop();
  }

  /// The replica ignores the votes, so the primary stays paused.
  private void startEndlessFailover(int primary) throws InterruptedException {
    String votes = "" + BusCounts.type(new BusMessage.Vote());
    cluster.ask(partner(primary), "DEBUG", "DROP-CLUSTER-PACKET-FILTER", votes);
    cluster.awaitElectable(primary);
    cluster.requestFailover(primary);
  }

  @ParameterizedTest
  @ValueSource(ints = {SOURCE, TARGET})
  void plannedFailover_endsTheMigration_andNoOtherStarts(int primary) throws Exception {
    migrateUntil("STREAM");
    startEndlessFailover(primary);
    String offset = cluster.node(primary).info("master_repl_offset");

    cluster.relay(TARGET).resume();
    cluster.awaitMigrationsEnded();
    assertThat(cluster.migration(SOURCE, "state")).isEqualTo("failed");
    cluster.migrate(SOURCE, TARGET);
    cluster.awaitMigrationsEnded();

    assertThat(cluster.owner()).isEqualTo(SOURCE);
    assertThat(cluster.isPausedForFailover(primary)).isTrue();
    assertThat(cluster.node(primary).info("master_repl_offset"))
        .as("the offset that the replica waits for")
        .isEqualTo(offset);
  }

  @Test
  void plannedFailover_waitsForAHandoverThatHasBegun() throws Exception {
    migrateUntil("TAKE");
    startEndlessFailover(SOURCE);
    assertThat(cluster.isPausedForFailover(SOURCE)).as("the failover has started").isFalse();

    cluster.relay(TARGET).resume();

    Poll.until("the failover starts", () -> cluster.isPausedForFailover(SOURCE));
    assertThat(cluster.owner()).isEqualTo(TARGET);
  }

  @Test
  void keyRenewedAfterTheSnapshot_outlivesItsOldDeadline() {
    cluster.ask(SOURCE, "PEXPIRE", MOVING, "8000");
    migrateUntil("STREAM");
    cluster.ask(SOURCE, "PEXPIRE", MOVING, "60000");
    cluster.advance(10_000);

    cluster.relay(TARGET).resume();
    cluster.awaitMigrationsEnded();

    assertThat(cluster.ask(TARGET, "PTTL", MOVING)).as("the TTL on the target").isEqualTo("50000");
  }

  @Test
  void scriptOnAnotherSlot_runsDuringTheHandover_butCannotReachTheMovingSlot() {
    migrateUntil("TAKE");
    String resident = MigrationCluster.RESIDENT.get(SOURCE);
    String script = "return redis.call(ARGV[1], ARGV[2])";

    assertThat(cluster.ask(SOURCE, "EVAL", script, "1", resident, "INCR", resident)).isEqualTo("1");
    for (String command : new String[] {"INCR", "GET"}) {
      assertThat(cluster.ask(SOURCE, "EVAL", script, "1", resident, command, MOVING))
          .startsWith("ERR Script attempted to access an undeclared key in a slot that is being");
    }
  }

  /// Blocked clients are redirected ten times a second, and the slot returns sooner than that.
  @Test
  void clientStillBlockedOnAReturningSlot_consumesNoImportedElement() {
    String slot = cluster.ask(SOURCE, "CLUSTER", "KEYSLOT", MOVING);
    cluster.ask(SOURCE, "DEL", MOVING);
    try (Wire blocked = cluster.node(SOURCE).connect();
        Wire peer = cluster.node(SOURCE).connect()) {
      blocked.sendCommand("BLPOP", MOVING, "0");
      Poll.until("it blocks", () -> cluster.node(SOURCE).info("blocked_clients").equals("1"));

      peer.send(
          String.join(
              "\r\n",
              "CLUSTER SETSLOT " + slot + " NODE " + id(TARGET),
              "CLUSTER SYNCSLOTS BEGIN name " + id(TARGET) + " 2 " + slot + " " + slot,
              "RPUSH " + MOVING + " element\r\n"));

      assertThat(blocked.reply()).startsWith("-MOVED");
    }
  }

  @Test
  void targetThatDiesInTheHandover_causesErrors_untilItsSuccessorAnswers() throws Exception {
    migrateUntil("TAKE");
    cluster.awaitElectable(TARGET);
    cluster.stop(TARGET);
    cluster.relay(TARGET).disconnect();
    cluster.advance(2000);
    assertThat(cluster.ask(SOURCE, "GET", MOVING)).startsWith("TRYAGAIN");

    cluster.ask(partner(TARGET), "CLUSTER", "FAILOVER", "TAKEOVER");
    cluster.awaitMigrationsEnded();
    assertThat(cluster.ask(SOURCE, "INCR", MOVING)).isEqualTo("2");
  }

  @Test
  void claimThatOnlyTheDeadTargetHasSaved_losesToTheSource() throws Exception {
    migrateUntil("TAKE");
    cluster.awaitElectable(TARGET);
    cluster.stop(TARGET);
    cluster.relay(TARGET).disconnect();
    String slot = cluster.ask(SOURCE, "CLUSTER", "KEYSLOT", MOVING);
    int number = Integer.parseInt(slot);
    Path file = folder.resolve("node" + TARGET).resolve("nodes.conf");
    String claimed =
        Files.readString(file)
            .replace(" 0-8191", " 0-" + (number - 1) + " " + (number + 1) + "-8191")
            .replace(" 2 connected 8192-", " 3 connected " + slot + " 8192-")
            .replace("currentEpoch 2", "currentEpoch 3");
    assertThat(claimed).contains(" 3 connected " + slot);
    Files.writeString(file, claimed);

    cluster.ask(partner(TARGET), "CLUSTER", "FAILOVER", "TAKEOVER");
    cluster.awaitMigrationsEnded();
    assertThat(cluster.ask(SOURCE, "INCR", MOVING)).isEqualTo("2");
    String info = cluster.ask(partner(TARGET), "CLUSTER", "INFO");
    assertThat(Long.parseLong(RunningServer.value(info, "cluster_my_epoch")))
        .as("the successor's epoch, which must not collide with the claim's")
        .isGreaterThan(3);
    cluster.start(TARGET);
    assertThat(cluster.owner()).isEqualTo(SOURCE);
    assertThat(cluster.ask(SOURCE, "GET", MOVING)).isEqualTo("2");
  }
}
