package dev.rediscover.server;

import static dev.rediscover.server.testing.DataDirectories.assertRecovers;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.config.ShutdownMode;
import dev.rediscover.connection.Client;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.management.Shutdown;
import dev.rediscover.server.testing.RestartFixture;
import dev.rediscover.server.testing.ShakyDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// SHUTDOWN, and what keeps a server from ending.
final class ShutdownTest extends RestartFixture {
  private static final String FAILED = "-ERR Errors trying to SHUTDOWN. Check logs.\r\n";

  @Test
  void save_writesASnapshot_andNosaveNone() {
    start("save", "3600 1");
    wire.ask("SET", "a", "1");
    wire.sendCommand("SHUTDOWN", "NOSAVE");
    server.awaitExit();
    assertThat(folder).isEmptyDirectory();
    start();
    assertThat(wire.ask("DBSIZE")).isEqualTo(":0\r\n");
    wire.ask("SET", "a", "1");
    wire.sendCommand("SHUTDOWN", "save", "now");
    server.awaitExit();
    assertThat(folder.resolve("dump.rdb")).exists();
    stop();
    assertRecovers(serverOn(folder), Map.of("a", "1"));
  }

  @Test
  void sigterm_endsTheServer_althoughAPeriodicTaskKeepsFailing() {
    start("appendonly", "yes");
    server.ask("SET", "a", "1");
    // The engine's periodic task reads this figure.
    LongSupplier failing =
        () -> {
          throw new IndexOutOfBoundsException("injected");
        };
    server.runOnEngine(() -> server.node().engine.memory().countMigrations(failing));
    server.terminate();
    server.awaitExit();
    stop();
    assertRecovers(serverOn(folder, "appendonly", "yes"), Map.of("a", "1"));
  }

  @Test
  void periodicTaskThatRunsOutOfMemory_stopsTheServer() {
    start("appendonly", "yes");
    server.ask("SET", "a", "1");
    LongSupplier failing =
        () -> {
          throw new OutOfMemoryError("injected");
        };
    server.runOnEngine(() -> server.node().engine.memory().countMigrations(failing));
    assertThat(server.awaitDeath()).startsWith("Out of memory");
    stop();
    assertRecovers(serverOn(folder, "appendonly", "yes"), Map.of("a", "1"));
  }

  /// The snapshot that FLUSHALL replaces is gone first, as with Redis.
  @Test
  void nosaveInOnePacketWithFlushAll_doesNotBringTheKeysBack() {
    start("save", "3600 1000000");
    wire.ask("SET", "a", "1");
    wire.ask("SAVE");
    wire.send("FLUSHALL\r\nSHUTDOWN NOSAVE\r\n");
    server.awaitExit();
    start();
    assertThat(server.ask("DBSIZE")).isEqualTo(":0\r\n");
  }

  @Test
  void ended_runsNobodysCommands() {
    start();
    try (Wire other = server.connect()) {
      wire.sendCommand("SHUTDOWN");
      server.awaitExit();
      long before = server.onEngine(() -> server.node().traffic.receivedBytes());
      other.sendCommand("SET", "a", "1");
      server.await("it comes", () -> server.node().traffic.receivedBytes() > before);
      assertThat(server.onEngine(() -> server.node().engine.databases().size()))
          .as("keys written after the end")
          .isZero();
      // A reply goes out when a turn ends.
      server.onEngine(() -> "the next turn");
      assertThat(other.isSilent()).as("no reply to a command after the end").isTrue();
    }
  }

  @Test
  void whoCantSave_goesOn_unlessForced() throws IOException {
    Files.createDirectories(folder.resolve("dump.rdb/in-the-way"));
    start("dbfilename", "none", "save", "3600 1", "appendonly", "yes");
    server.runOnEngine(() -> server.node().config.snapshots.dbfilename.set("dump.rdb"));
    wire.ask("SET", "a", "1");
    assertThat(wire.ask("SHUTDOWN")).isEqualTo(FAILED);
    assertThat(server.death()).isNull();
    assertThat(wire.ask("GET", "a")).isEqualTo("$1\r\n1\r\n");
    wire.sendCommand("SHUTDOWN", "FORCE");
    server.awaitExit();
    stop();
    assertRecovers(serverOn(folder, "appendonly", "yes"), Map.of("a", "1"));
  }

  @Test
  void replicaThatIsBehind_isWaitedFor_whileWritesWait() {
    start("shutdown-timeout", "100", "repl-diskless-sync-delay", "0");
    try (Wire replica = server.connect();
        Wire other = server.connect()) {
      replica.sendCommand("PSYNC", "?", "-1").readUntil("FULLRESYNC");
      wire.ask("SET", "a", "1");
      wire.sendCommand("SHUTDOWN");
      server.await("it waits", this::isEnding);
      other.sendCommand("SET", "a", "2");
      assertThat(wire.isSilent()).isTrue();
      assertThat(other.isSilent()).as("no reply to a command after the end").isTrue();

      try (Wire third = server.connect()) {
        assertThat(third.ask("GET", "a")).isEqualTo("$1\r\n1\r\n");
        assertThat(third.ask("SHUTDOWN", "ABORT")).isEqualTo("+OK\r\n");
        assertThat(third.ask("SHUTDOWN", "ABORT")).isEqualTo("-ERR No shutdown in progress.\r\n");
      }
      assertThat(wire.reply()).isEqualTo(FAILED);
      assertThat(other.readLine()).isEqualTo("+OK\r\n");

      wire.sendCommand("SHUTDOWN");
      server.await("it waits", this::isEnding);
      server.clock().advance(101_000);
      server.awaitExit();
    }
  }

  /// Ctrl-C signals a playground's nodes while the playground tells them to stop, in either order.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void forcedShutdown_prevailsOverASignal(boolean isSignalFirst) {
    start("save", "3600 1", "repl-diskless-sync-delay", "0");
    try (Wire replica = server.connect()) {
      replica.sendCommand("PSYNC", "?", "-1").readUntil("FULLRESYNC");
      server.ask("SET", "a", "1");
      Shutdown shutdown = server.node().shutdown();
      var signal = new ShutdownMode(false, false, false, false);

      server.runOnEngine(() -> {
        if (isSignalFirst) {
          shutdown.schedule(signal, null);
          shutdown.cron(0);
        }
        shutdown.schedule(ShutdownRequests.NOW_FORCE, null);
        if (!isSignalFirst) {
          shutdown.schedule(signal, null);
        }
        shutdown.cron(0);
      });

      assertThat(server.death()).isEqualTo("exit");
    }
    start();
    assertThat(server.ask("GET", "a")).isEqualTo("$1\r\n1\r\n");
  }

  /// Another client's SHUTDOWN ABORT can arrive in the same event-loop iteration as SHUTDOWN.
  @Test
  void abort_beforeTheShutdownHasStarted_cancelsIt() {
    start();
    Shutdown shutdown = server.node().shutdown();
    server.addCommand(
        "ABORTED",
        (call, _) -> {
          ShutdownMode mode = new ShutdownMode(false, false, false, false);
          shutdown.shutDown(Client.of(call.session()), call.words(), mode);
          server.node().loop.nextTurn(shutdown::abort);
        });

    assertThat(wire.ask("ABORTED", "SHUTDOWN")).isEqualTo(FAILED);
    assertThat(wire.ask("PING")).isEqualTo("+PONG\r\n");
    assertThat(wire.ask("SHUTDOWN", "ABORT")).isEqualTo("-ERR No shutdown in progress.\r\n");
    assertThat(server.death()).isNull();

    wire.sendCommand("SHUTDOWN");
    server.awaitExit();
  }

  private boolean isEnding() {
    return server.node().pause.holdsWrites();
  }

  @Test
  void firstBaseOfTheLog_mustBeThere() throws InterruptedException {
    ShakyDisk disk = new ShakyDisk();
    start(onFolder().on(disk));
    wire.ask("SET", "a", "1");
    disk.holdSyncs(true);
    wire.ask("CONFIG", "SET", "appendonly", "yes");
    disk.awaitHeldSync();
    try {
      assertThat(wire.ask("SHUTDOWN")).isEqualTo(FAILED);
    } finally {
      // Otherwise a failure here would make closing the server wait for the disk.
      disk.holdSyncs(false);
    }
    wire.sendCommand("SHUTDOWN");
    server.await("the log has begun", () -> !server.node().log.isBeginning());
    wire.sendCommand("SHUTDOWN");
    server.awaitExit();
    stop();
    assertRecovers(serverOn(folder, "appendonly", "yes").on(disk), Map.of("a", "1"));
  }
}
