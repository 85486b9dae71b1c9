package dev.rediscover.server.keyspace;

import static dev.rediscover.server.testing.DataDirectories.assertRecovers;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.FieldExpiry;
import dev.rediscover.engine.Engine;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ActiveLog;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.sharding.SlotSet;
import dev.rediscover.sharding.Slots;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.RecordGuard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A failed allocation or a bug in the middle of a write stops the server.
@Timeout(120)
@ParameterizedClass
@EnumSource(FailStopTest.Fault.class)
final class FailStopTest {
  enum Fault {
    ALLOCATION("Out of memory", "-OOM not enough memory to run the command\r\n"),
    EXCEPTION("Internal error", "-ERR internal error, see the server log\r\n"),
    ERROR("Internal error", "-ERR internal error, see the server log\r\n");

    final String reason;
    final String reply;

    Fault(String reason, String reply) {
      this.reason = reason;
      this.reply = reply;
    }

    void raise() {
      switch (this) {
        case ALLOCATION -> throw new OutOfMemoryError("injected");
        // A replica's link takes this class for a protocol error.
        case EXCEPTION -> throw new IllegalArgumentException("injected");
        case ERROR -> throw new AssertionError("injected");
      }
    }
  }

  @RegisterExtension
  final RunningServer server = new RunningServer("repl-diskless-sync-delay", "0");

  private final Fault fault;
  private final List<String> logged = new ArrayList<>();

  FailStopTest(Fault fault) {
    this.fault = fault;
  }

  private static void onKeyspace(RunningServer of, Consumer<Keyspace> work) {
    of.runOnEngine(() -> work.accept(of.node().engine.databases().get(0)));
  }

  /// Lets the insertion of the second key from now on fail.
  private void failSecondInsert(RunningServer of, Runnable failure) {
    RecordGuard guard =
        new RecordGuard() {
          private int inserts;

          @Override
          public void added(int handle) {
            if (++inserts == 2) {
              failure.run();
            }
          }
        };
    onKeyspace(of, keyspace -> keyspace.plugIn(guard));
  }

  private void addLog(RunningServer of, boolean fails) {
    ActiveLog log =
        (_, resp) -> {
          if (fails) {
            fault.raise();
          }
          logged.add(resp.toString());
        };
    of.runOnEngine(() -> of.node().writeLogs.add(log));
  }

  /// Runs work that fails on the engine thread, between commands.
  private static void runFailing(RunningServer of, Consumer<Engine> work) {
    of.onEngine(() -> catchThrowable(() -> work.accept(of.node().engine)));
  }

  private void assertFailStop(RunningServer of) {
    assertThat(of.death()).startsWith(fault.reason + " in the middle of a write");
  }

  private void awaitFailStop(RunningServer of) {
    of.await("the server stops", () -> of.death() != null);
    assertFailStop(of);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "MSET a 1 b 2",
        "MULTI\r\nSET a 1\r\nSET b 2\r\nEXEC",
        "EVAL \"redis.call('SET','a',1) pcall(redis.call,'SET','b',2)\" 0"
      })
  void halfAppliedWrite_stopsTheServer_andIsNotLogged(String commands, Wire wire) {
    addLog(server, false);
    failSecondInsert(server, fault::raise);
    wire.send(commands + "\r\n");
    awaitFailStop(server);
    assertThat(server.onEngine(() -> List.copyOf(logged))).isEmpty();
  }

  @Test
  void halfAppliedScript_isGoneAfterARestart(@TempDir Path folder) {
    RunningServer stopped = serverOn(folder, "appendonly", "yes");
    try (RunningServer node = stopped.begun();
        Wire wire = node.connect()) {
      wire.ask("SET", "a", "old");
      failSecondInsert(node, fault::raise);
      wire.sendCommand(
          "EVAL", "for i = 1, 3 do redis.call('SET', KEYS[i], i) end", "3", "a", "b", "c");
      awaitFailStop(node);
    }
    assertRecovers(stopped, Map.of("a", "old"));
  }

  @Test
  void writeThatCannotBeLogged_stopsTheServer() {
    addLog(server, true);
    server.ask("SET", "a", "1");
    assertFailStop(server);
  }

  @Test
  void blockedWriteThatFails_stopsTheServer(Wire blocked, Wire wire) {
    failSecondInsert(server, fault::raise);
    blocked.sendCommand("BLMOVE", "from", "to", "LEFT", "LEFT", "0");
    server.await("the client blocks", () -> !server.node().engine.waiters().isEmpty());
    wire.sendCommand("RPUSH", "from", "a", "b");
    awaitFailStop(server);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lazy", "active", "clock jump", "eviction"})
  void removalThatCannotBeLogged_stopsTheServer(String cause, Wire wire) {
    wire.ask("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
    wire.ask("DEBUG", "PAUSE-CRON", "1");
    wire.ask("SET", "a", "1", "PX", "10");
    addLog(server, true);
    server.clock().advance(60_000);
    wire.ask("PING");
    switch (cause) {
      case "lazy" -> wire.ask("GET", "a");
      case "active" -> wire.ask("DEBUG", "PAUSE-CRON", "0");
      case "clock jump" -> runFailing(server, engine -> engine.housekeeping().expireAllDue());
      default -> runFailing(server, engine -> engine.housekeeping().evict(1));
    }
    awaitFailStop(server);
  }

  @Test
  void fieldExpiryThatFailsDuringARead_stopsTheServer(Wire wire) {
    wire.ask("DEBUG", "SET-ACTIVE-EXPIRE", "0");
    wire.ask("HSET", "h", "a", "1", "b", "2");
    wire.ask("HPEXPIRE", "h", "10", "FIELDS", "1", "a");
    onKeyspace(server, keyspace -> FieldExpiry.of(keyspace).plugIn((_, _, _, _) -> fault.raise()));
    server.clock().advance(60_000);
    wire.ask("HGET", "h", "a");
    assertFailStop(server);
  }

  @Test
  void slotRemovalThatFails_stopsTheServer(@TempDir Path folder) {
    try (RunningServer node =
        RunningServer.started("cluster-enabled", "yes", "dir", folder.toString())) {
      Slice key = Slice.of("a");
      SlotSet slots = new SlotSet();
      slots.add(Slots.of(key));
      onKeyspace(node, keyspace -> keyspace.put(key, key));
      addLog(node, true);
      runFailing(node, engine -> engine.keyspaces().remove(slots));
      assertFailStop(node);
    }
  }

  @Test
  void replicaThatCannotApplyAWrite_stops(Wire wire) {
    try (RunningServer replica = RunningServer.started();
        Wire toReplica = replica.connect()) {
      wire.ask("SET", "first", "1");
      toReplica.ask("REPLICAOF", "127.0.0.1", String.valueOf(server.port()));
      replica.await(
          "the full sync",
          () -> replica.node().engine.databases().size() == 1 && !replica.node().isLoading());
      failSecondInsert(replica, fault::raise);
      wire.ask("MSET", "a", "1", "b", "2");
      awaitFailStop(replica);
      assertThat(server.death()).isNull();
    }
  }

  @Test
  void readThatFails_getsAnError_andTheServerContinues(Wire wire) {
    server.addCommand("READ", (_, _) -> fault.raise());
    wire.ask("SET", "a", "1");
    assertThat(wire.ask("READ", "a")).isEqualTo(fault.reply);
    assertThat(wire.ask("INCR", "a")).isEqualTo(":2\r\n");
    assertThat(server.death()).isNull();
  }

  @Test
  void readThatFailsInAScript_endsOnlyTheScript_whoseEarlierWriteIsLogged(Wire wire) {
    server.addCommand("READ", (_, _) -> fault.raise());
    addLog(server, false);
    assertThat(wire.ask("EVAL", "redis.call('SET','a',1) redis.call('READ','a')", "0"))
        .startsWith("-");
    assertThat(server.death()).isNull();
    assertThat(server.onEngine(() -> List.copyOf(logged)))
        .singleElement()
        .asString()
        .contains("SET");
  }

  @Test
  void readThatFailsInATransaction_leavesNoHalfOfItInTheLog(Wire wire) {
    server.addCommand("READ", (_, _) -> fault.raise());
    addLog(server, false);
    wire.ask("MULTI");
    wire.ask("SET", "a", "1");
    wire.ask("READ", "a");
    wire.ask("SET", "b", "2");
    wire.ask("EXEC");
    // Either the server has stopped, or the log has MULTI, both writes and EXEC.
    assertThat(server.onEngine(() -> List.copyOf(logged))).hasSize(server.death() == null ? 4 : 0);
  }

  @Test
  void unfinishedExerciseInAWrite_isNamed_andTheServerContinues() {
    failSecondInsert(
        server,
        () -> {
          throw new UnsupportedOperationException("exercise 1.4: store the string");
        });
    assertThat(server.ask("MSET", "a", "1", "b", "2"))
        .isEqualTo("-ERR exercise 1.4 is not done yet\r\n");
    assertThat(server.death()).isNull();
  }
}
