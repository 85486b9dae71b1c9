package dev.rediscover.server.persistence;

import static dev.rediscover.server.testing.DataDirectories.OK;
import static dev.rediscover.server.testing.DataDirectories.awaitRewrite;
import static dev.rediscover.server.testing.DataDirectories.awaitSameOffset;
import static dev.rediscover.server.testing.DataDirectories.rewrite;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static dev.rediscover.server.testing.DataDirectories.start;
import static dev.rediscover.server.testing.DataDirectories.startWithAof;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ShakyDisk;
import dev.rediscover.server.testing.WireText;
import dev.rediscover.simulator.PowerLoss;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The data follows CONFIG SET dir, and a server whose files are gone does not exit silently.
final class ChangedDirectoryTest {
  @TempDir private Path old;
  @TempDir private Path fresh;

  private void changeDir(RunningServer server, Path dir) {
    assertThat(server.ask("CONFIG", "SET", "dir", WireText.of(dir.toString()))).isEqualTo(OK);
  }

  private static void beginSlowRewrite(RunningServer server) {
    server.ask("CONFIG", "SET", "rdb-key-save-delay", "60000000");
    server.ask("BGREWRITEAOF");
    server.await("the base begins", () -> server.node().log.figures().rewrittenKeysInAll() > 0);
  }

  private static void expectCounter(Path dir, int value) {
    try (RunningServer server = startWithAof(dir)) {
      assertThat(server.ask("INCRBY", "n", "0")).isEqualTo(":" + value + "\r\n");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", "no"})
  void rewrite_movesTheAof_withTheWritesOfThatTime(String preamble) {
    try (RunningServer server = start(old, "appendonly", "yes", "aof-use-rdb-preamble", preamble)) {
      server.ask("INCR", "n");
      changeDir(server, fresh);
      server.ask("INCR", "n");
      assertThat(server.ask("DEBUG", "LOADAOF")).isEqualTo(OK);
      beginSlowRewrite(server);
      server.ask("INCR", "n");
      server.ask("CONFIG", "SET", "rdb-key-save-delay", "0");
      assertThat(awaitRewrite(server)).isEqualTo("ok");
      server.ask("INCR", "n");
    }
    expectCounter(fresh, 4);
  }

  @Test
  void aof_movesBack() {
    try (RunningServer server = startWithAof(old)) {
      for (Path dir : new Path[] {fresh, fresh, old}) {
        server.ask("INCR", "n");
        changeDir(server, dir);
        assertThat(rewrite(server)).isEqualTo("ok");
      }
      server.ask("INCR", "n");
    }
    expectCounter(old, 4);
  }

  @Test
  void powerLossDuringTheMove_losesNoAcknowledgedWrite() {
    ShakyDisk disk = new ShakyDisk();
    ShakyDisk after;
    try (RunningServer server =
        serverOn(old, "appendonly", "yes", "appendfsync", "always").on(disk).begun()) {
      server.ask("INCR", "n");
      changeDir(server, fresh);
      beginSlowRewrite(server);
      server.ask("INCR", "n");
      after = disk.powerLoss(new SplittableRandom(1), PowerLoss.ANY);
    }
    try (RunningServer server = serverOn(old, "appendonly", "yes").on(after).begun()) {
      assertThat(server.ask("GET", "n")).isEqualTo("$1\r\n2\r\n");
    }
  }

  @Test
  void fullTarget_failsTheMove_butNotTheWrites() {
    ShakyDisk disk = new ShakyDisk();
    try (RunningServer server =
        serverOn(old, "appendonly", "yes", "appendfsync", "always").on(disk).begun()) {
      server.ask("INCR", "n");
      changeDir(server, fresh);
      beginSlowRewrite(server);
      disk.room(fresh.resolve("appendonlydir"), 0);
      assertThat(server.ask("INCR", "n")).isEqualTo(":2\r\n");
      disk.room(fresh.resolve("appendonlydir"), 1 << 20);
      server.ask("CONFIG", "SET", "rdb-key-save-delay", "0");
      assertThat(awaitRewrite(server)).isEqualTo("err");
      assertThat(server.ask("INCR", "n")).isEqualTo(":3\r\n");
      assertThat(server.death()).isNull();
    }
    try (RunningServer server = serverOn(old, "appendonly", "yes").on(disk).begun()) {
      assertThat(server.ask("GET", "n")).isEqualTo("$1\r\n3\r\n");
    }
  }

  @Test
  void fullDisk_blocksShutdown_untilTheAofHasMoved() {
    ShakyDisk disk = new ShakyDisk();
    try (RunningServer server = serverOn(old, "appendonly", "yes").on(disk).begun()) {
      disk.room(old.resolve("appendonlydir"), 0);
      server.ask("INCR", "n");
      server.await("the write fails", () -> server.node().log.output().refusal() != null);
      assertThat(server.ask("SHUTDOWN")).startsWith("-ERR Errors trying to SHUTDOWN");
      changeDir(server, fresh);
      assertThat(rewrite(server)).isEqualTo("ok");
      assertThat(server.ask("INCR", "n")).isEqualTo(":2\r\n");
    }
    try (RunningServer server = serverOn(fresh, "appendonly", "yes").on(disk).begun()) {
      assertThat(server.ask("GET", "n")).isEqualTo("$1\r\n2\r\n");
    }
  }

  @Test
  void moveOntoAnotherServersAof_fails() {
    try (RunningServer server = startWithAof(old);
        RunningServer other = startWithAof(fresh)) {
      other.ask("INCRBY", "n", "7");
      changeDir(server, fresh);
      assertThat(rewrite(server)).isEqualTo("err");
      server.ask("INCR", "n");
    }
    expectCounter(old, 1);
    expectCounter(fresh, 7);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "appendonlydir", "appendonlydir/appendonly.aof.1.incr.aof"})
  void deletedAof_blocksShutdown_untilItIsRewritten(String deleted) throws IOException {
    try (RunningServer server = startWithAof(old);
        Wire wire = server.connect()) {
      wire.ask("INCR", "n");
      FileTrees.delete(old.resolve(deleted));
      assertThat(wire.ask("SHUTDOWN")).startsWith("-ERR Errors trying to SHUTDOWN");
      assertThat(rewrite(server)).isEqualTo("ok");
      wire.ask("INCR", "n");
      server.terminate();
      server.await("it exits", () -> "exit".equals(server.death()));
    }
    expectCounter(old, 2);
  }

  @Test
  void replica_getsTheSnapshotThatWasSaved_althoughDirHasChanged() {
    try (RunningServer primary = start(old, "repl-diskless-sync", "no");
        RunningServer replica = RunningServer.startedNow()) {
      changeDir(primary, fresh);
      primary.ask("SAVE");
      changeDir(primary, old);
      primary.ask("SET", "a", "1");
      primary.ask("CONFIG", "SET", "rdb-key-save-delay", "60000000");
      replica.ask("REPLICAOF", "127.0.0.1", "" + primary.port());
      primary.await("the save begins", () -> primary.node().snapshots.isSaving());
      changeDir(primary, fresh);
      primary.ask("CONFIG", "SET", "rdb-key-save-delay", "0");
      awaitSameOffset(primary, replica);
      assertThat(replica.ask("DBSIZE")).isEqualTo(":1\r\n");
    }
  }

  @Test
  void nodesFile_followsDir() {
    String id;
    String busPort = "" + FreePorts.next();
    try (RunningServer node = start(old, "cluster-enabled", "yes", "cluster-port", busPort)) {
      id = node.ask("CLUSTER", "MYID");
      changeDir(node, fresh);
      assertThat(node.ask("CLUSTER", "SAVECONFIG")).isEqualTo(OK);
    }
    try (RunningServer node = start(fresh, "cluster-enabled", "yes", "cluster-port", busPort)) {
      assertThat(node.ask("CLUSTER", "MYID")).isEqualTo(id);
    }
  }
}
