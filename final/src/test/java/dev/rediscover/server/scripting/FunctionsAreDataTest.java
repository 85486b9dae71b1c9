package dev.rediscover.server.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Libraries of functions are where the keys are: in snapshots, in the append only file, on replicas. Ours and a real
/// Redis read each other's.
@Timeout(60)
final class FunctionsAreDataTest {
  private static final String CODE =
      "#!lua name=shop\nredis.register_function{function_name='price', flags={'no-writes'},"
          + " callback=function(keys, args) return 2 * args[1] end}";

  @TempDir private Path folder;

  private static void load(Wire wire) {
    assertThat(wire.ask("FUNCTION", "LOAD", CODE)).isEqualTo("$4\r\nshop\r\n");
  }

  private static void assertThere(int port) {
    try (Wire wire = Wire.to(port)) {
      assertThat(wire.ask("FCALL_RO", "price", "0", "21")).isEqualTo(":42\r\n");
      assertThat(wire.ask("FUNCTION", "LIST", "WITHCODE")).contains(CODE);
    }
  }

  @Test
  void snapshot_ofOurs_isReadByRedis() throws Exception {
    try (RunningServer ours = RunningServer.startedNow("dir", folder.toString());
        Wire wire = ours.connect()) {
      load(wire);
      assertThat(wire.ask("SAVE")).isEqualTo("+OK\r\n");
    }
    try (RealRedis theirs = RealRedis.started("--dir", folder.toString())) {
      assertThere(theirs.port());
    }
  }

  @Test
  void snapshot_ofRedis_isReadByOurs() throws Exception {
    try (RealRedis theirs = RealRedis.started("--dir", folder.toString());
        Wire wire = Wire.to(theirs.port())) {
      load(wire);
      assertThat(wire.ask("SAVE")).isEqualTo("+OK\r\n");
    }
    try (RunningServer ours = RunningServer.startedNow("dir", folder.toString())) {
      assertThat(ours.info("number_of_libraries")).isEqualTo("1");
      assertThere(ours.port());
      ours.ask("FUNCTION", "FLUSH");
      assertThat(ours.ask("DEBUG", "RELOAD")).isEqualTo("+OK\r\n");
      assertThat(ours.ask("FUNCTION", "LIST")).isEqualTo("*0\r\n");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", "no"})
  void appendOnlyFile_hasThem_beforeAndAfterItsRewrite(String preamble) {
    String[] settings = {
      "dir", folder.toString(), "appendonly", "yes", "aof-use-rdb-preamble", preamble
    };
    try (RunningServer first = RunningServer.startedNow(settings);
        Wire wire = first.connect()) {
      load(wire);
    }
    try (RunningServer second = RunningServer.startedNow(settings)) {
      assertThere(second.port());
      second.ask("BGREWRITEAOF");
      second.awaitIdle();
    }
    try (RunningServer third = RunningServer.startedNow(settings)) {
      assertThere(third.port());
    }
  }

  @Test
  void replica_hasThem_fromTheSnapshotAndFromTheStream() throws Exception {
    try (RunningServer primary = RunningServer.startedNow("repl-diskless-sync-delay", "0");
        RunningServer ours = RunningServer.startedNow();
        RealRedis theirs = RealRedis.started();
        Wire wire = primary.connect()) {
      load(wire);
      for (int port : new int[] {ours.port(), theirs.port()}) {
        try (Wire replica = Wire.to(port)) {
          replica.ask("REPLICAOF", "127.0.0.1", "" + primary.port());
          await(replica, "INFO", "replication", "master_link_status:up");
          assertThere(port);
        }
      }
      wire.ask("FUNCTION", "DELETE", "shop");
      for (int port : new int[] {ours.port(), theirs.port()}) {
        try (Wire replica = Wire.to(port)) {
          await(replica, "FUNCTION", "LIST", "*0\r\n");
        }
      }
    }
  }

  private static void await(Wire wire, String command, String argument, String wanted) {
    Poll.soon(command + " says " + wanted, () -> wire.ask(command, argument).contains(wanted));
  }

  /// What connects Lua and Java never forgets a coroutine.
  @Test
  void coroutines_ofFunctions_areForgottenInTheEnd() {
    try (RunningServer server = RunningServer.started();
        Wire wire = server.connect()) {
      wire.ask(
          "FUNCTION",
          "LOAD",
          """
          #!lua name=routines
          redis.register_function('many', function()
            for i = 1, 11000 do
              coroutine.wrap(function() redis.sha1hex('x') end)()
            end
            -- Measure live objects only: the amount of garbage varies from call to call.
            collectgarbage()
            return 'done'
          end)
          """);
      wire.patience(Duration.ofSeconds(WaitLimit.seconds()));
      long once = 0;
      for (int i = 0; i < 5; i++) {
        assertThat(wire.ask("FCALL", "many", "0")).isEqualTo("$4\r\ndone\r\n");
        long bytes = server.onEngine(server.node().functions::machineBytes);
        once = i == 0 ? bytes : once;
        assertThat(bytes).as("after %d calls", i + 1).isLessThan(2 * once);
      }
    }
  }
}
