package dev.rediscover.server.scripting;

import static dev.rediscover.server.testing.DataDirectories.assertRecovers;
import static dev.rediscover.server.testing.DataDirectories.serverOn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A script that takes too long: others are told so, may end it, and lose nothing.
@Timeout(60)
final class BusyScriptTest {
  private static final String BUSY =
      "-BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.\r\n";

  private static final String STOPPED = "-ERR Script killed by user with SCRIPT KILL...";

  @RegisterExtension
  final RunningServer server = new RunningServer("busy-reply-threshold", "1").withMovingClock();

  private static void awaitBusy(Wire other) {
    Poll.soon("the script becomes busy", () -> other.ask("PING").equals(BUSY));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "while true do end",
        "local f = function() while true do redis.call('ping') end end while true do pcall(f) end",
        "return coroutine.wrap(function() while true do end end)()",
        "while true do redis.pcall('nosuch') end",
        "while true do pcall(bit.band) end",
        "xpcall(bit.band, function() while true do end end)",
      })
  void endlessScript_isEnded_andAllGoOn(String script, Wire its, Wire other) {
    for (int i = 0; i < 3; i++) {
      its.sendCommand("EVAL", script, "0");
      awaitBusy(other);
      its.sendCommand("PING");
      try (Wire late = server.connect()) {
        assertThat(late.ask("GET", "k")).isEqualTo(BUSY);
        assertThat(late.ask("HELLO", "3")).startsWith("%7");
        assertThat(late.ask("SCRIPT", "KILL")).isEqualTo("+OK\r\n");
      }
      assertThat(its.reply()).startsWith(STOPPED);
      assertThat(its.reply()).isEqualTo("+PONG\r\n");
      assertThat(other.ask("PING")).isEqualTo("+PONG\r\n");
    }
  }

  /// Whoever ends the script has read nothing itself.
  @Test
  void whatAScriptHasRead_isKnown_thoughItWasEnded(Wire its, Wire other) {
    its.ask("HELLO", "3");
    its.ask("CLIENT", "TRACKING", "ON");
    its.sendCommand("EVAL", "redis.call('get', KEYS[1]) while true do end", "1", "k");
    awaitBusy(other);
    other.ask("SCRIPT", "KILL");
    assertThat(its.reply()).startsWith(STOPPED);
    other.ask("SET", "k", "2");
    assertThat(its.reply()).isEqualTo(">2\r\n$10\r\ninvalidate\r\n*1\r\n$1\r\nk\r\n");
  }

  @Test
  void pageInABrowser_endsNoScript(Wire its, Wire other, Wire browser) {
    its.sendCommand("EVAL", "while true do end", "0");
    awaitBusy(other);
    browser.send("POST / HTTP/1.1\r\nHost: x\r\n\r\nSCRIPT KILL\r\n");
    assertThat(browser.readToEnd()).isEmpty();
    assertThat(other.ask("SCRIPT", "KILL")).isEqualTo("+OK\r\n");
    assertThat(its.reply()).startsWith(STOPPED);
  }

  @Test
  void endlessScript_isShownToMonitors_whileItRuns(Wire its, Wire other, Wire monitor) {
    monitor.ask("MONITOR");
    its.sendCommand("EVAL", "while true do redis.call('dbsize') end", "0");
    monitor.readLine();
    for (int i = 0; i < 3_000; i++) {
      assertThat(monitor.readLine()).endsWith(" lua] \"dbsize\"\r\n");
    }
    awaitBusy(other);
    other.ask("SCRIPT", "KILL");
    assertThat(its.reply()).startsWith(STOPPED);
  }

  @Test
  void halfACommand_whileAScriptIsBusy_leavesThePageOfRepliesEmpty(
      Wire its, Wire other, Wire half) {
    its.sendCommand("EVAL", "while true do end", "0");
    awaitBusy(other);
    half.send("*1\r\n$4\r\nPI");
    assertThat(other.ask("PING")).isEqualTo(BUSY);
    other.ask("SCRIPT", "KILL");
    assertThat(its.reply()).startsWith(STOPPED);
    assertThat(half.send("NG\r\n").reply()).isEqualTo("+PONG\r\n");
    assertThat(server.onEngine(() -> server.node().outputPage.isEmpty())).isTrue();
  }

  @Test
  void scriptThatHasWritten_cannotBeEnded_andEndsByItself(Wire its, Wire other, Wire waiting) {
    waiting.sendCommand("BLPOP", "list", "0");
    server.await("one waits", () -> server.node().engine.waiters().size() == 1);
    other.ask("DEBUG", "SET-DISABLE-DENY-SCRIPTS", "1");
    its.sendCommand(
        "EVAL",
        "redis.call('lpush','list','first') while not string.find(redis.call('client','list'),"
            + " 'name=stop') do end redis.call('lpush','list','second') return 'done'",
        "0");
    awaitBusy(other);
    assertThat(other.ask("SCRIPT", "KILL")).startsWith("-UNKILLABLE Sorry the script already");
    assertThat(other.ask("SHUTDOWN")).isEqualTo(BUSY);
    assertThat(other.ask("MULTI")).isEqualTo("+OK\r\n");
    assertThat(other.ask("GET", "list")).isEqualTo(BUSY);
    assertThat(other.ask("DISCARD")).isEqualTo("+OK\r\n");
    assertThat(other.ask("HELLO", "2", "SETNAME", "stop")).startsWith("*14");
    assertThat(its.reply()).isEqualTo("$4\r\ndone\r\n");
    assertThat(waiting.reply()).isEqualTo("*2\r\n$4\r\nlist\r\n$6\r\nsecond\r\n");
    assertThat(other.ask("LRANGE", "list", "0", "-1")).isEqualTo("*1\r\n$5\r\nfirst\r\n");
  }

  @Test
  void blockedClient_thatSendsAndClosesDuringAScript_popsNothing(
      Wire its, Wire other, Wire leaving, Wire staying) {
    leaving.sendCommand("BLPOP", "jobs", "0");
    server.await("one blocks", () -> server.node().engine.waiters().size() == 1);
    staying.sendCommand("BLPOP", "jobs", "0");
    server.await("both block", () -> server.node().engine.waiters().size() == 2);
    other.ask("DEBUG", "SET-DISABLE-DENY-SCRIPTS", "1");
    its.sendCommand(
        "EVAL",
        "while not string.find(redis.call('client','list'), 'name=stop') do end"
            + " return redis.call('lpush','jobs','v')",
        "0");
    awaitBusy(other);
    try {
      staying.sendCommand("PING");
      assertThat(leaving.send("PING\r\n".repeat(50_000)).halfClose().readToEnd()).isEmpty();
    } finally {
      other.ask("HELLO", "2", "SETNAME", "stop");
    }
    assertThat(its.reply()).isEqualTo(":1\r\n");
    assertThat(staying.reply()).isEqualTo("*2\r\n$4\r\njobs\r\n$1\r\nv\r\n");
    assertThat(staying.reply()).isEqualTo("+PONG\r\n");
  }

  @Test
  void clientThatLeavesItsScript_isGoneAfterwards(Wire other) {
    try (Wire its = server.connect()) {
      its.sendCommand("EVAL", "while true do end", "0");
      awaitBusy(other);
    }
    assertThat(other.ask("PING")).isEqualTo(BUSY);
    assertThat(other.ask("SCRIPT", "KILL")).isEqualTo("+OK\r\n");
    server.await("one client is left", () -> server.node().clients.size() == 1);
    assertThat(other.ask("EVAL", "return 1", "0")).isEqualTo(":1\r\n");
  }

  @Test
  void commandsInPieces_areReadAcrossTheEnd(Wire its, Wire other, Wire slow) {
    its.sendCommand("EVAL", "while true do end", "0");
    awaitBusy(other);
    slow.sendByteAtATime("*1\r\n$4\r\nPING\r\n*3\r\n$3\r\nSET\r\n$1\r\nk");
    assertThat(slow.reply()).isEqualTo(BUSY);
    assertThat(other.ask("SCRIPT", "KILL")).isEqualTo("+OK\r\n");
    assertThat(its.reply()).startsWith(STOPPED);
    slow.send("\r\n$1\r\nv\r\n");
    assertThat(slow.reply()).isEqualTo("+OK\r\n");
    assertThat(other.ask("GET", "k")).isEqualTo("$1\r\nv\r\n");
  }

  @Test
  void shutdownWithoutSaving_endsTheServer(Wire its, Wire other) {
    its.sendCommand("EVAL", "redis.call('set','k',1) while true do end", "0");
    awaitBusy(other);
    other.sendCommand("SHUTDOWN", "NOSAVE");
    assertThat(server.awaitDeath()).isEqualTo("exit");
  }

  @ParameterizedTest
  @ValueSource(strings = {"always", "everysec"})
  void shutdownWithoutSaving_restartsWithoutTheScriptsWrites(String fsync, @TempDir Path dir) {
    try (var process = ServerProcess.startIn(dir, "--appendonly=yes", "--appendfsync=" + fsync);
        Wire its = process.connect();
        Wire other = process.connect()) {
      its.ask("CONFIG", "SET", "busy-reply-threshold", "1");
      its.ask("SET", "a", "old");
      its.sendCommand(
          "EVAL", "redis.call('set','a',1) redis.call('set','b',2) while true do end", "0");
      awaitBusy(other);
      other.sendCommand("SHUTDOWN", "NOSAVE");
      assertThat(process.exitCode()).isZero();
    }
    assertRecovers(serverOn(dir, "appendonly", "yes", "appendfsync", fsync), Map.of("a", "old"));
  }

  @Test
  void slowScriptInTheAof_isReportedAsLoading(@TempDir Path dir) throws IOException {
    Files.writeString(
        dir.resolve("appendonly.aof"),
        "*3\r\n$4\r\nEVAL\r\n$17\r\nwhile true do end\r\n$1\r\n0\r\n");
    try (var loading =
            ServerProcess.startIn(dir, "--appendonly", "yes", "--busy-reply-threshold", "1");
        Wire client = Wire.to(loading.earlyPort())) {
      // TIME is allowed during loading, so only the script can refuse it.
      Poll.until("the script becomes busy", () -> client.ask("TIME").equals(BUSY));
      assertThat(client.ask("GET", "k")).startsWith("-LOADING");
      assertThat(client.ask("PING")).startsWith("-LOADING");
    }
  }
}
