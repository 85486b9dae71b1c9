package dev.rediscover.server.scripting;

import static dev.rediscover.server.testing.WireText.array;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FakeReplica;
import dev.rediscover.server.testing.RunningServer;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What happens to the input and the replies of each connection during a busy script.
@Timeout(60)
final class BusyScriptInputTest {
  private static final String OK = "+OK\r\n";
  private static final String PONG = "+PONG\r\n";
  private static final String BUSY = "-BUSY";
  private static final String DONE = "$4\r\ndone\r\n";

  /// Runs until a fourth client connects, which reads nothing into the shared buffer.
  private static final String SCRIPT =
      array(
          "EVAL",
          "while not string.find(redis.call('client', 'list'), 'id=4 ') do end"
              + " redis.call('lpush', 'jobs', 'job') return 'done'",
          "0");

  @RegisterExtension
  final RunningServer server = new RunningServer("busy-reply-threshold", "1").withMovingClock();

  private Wire caller;
  private Wire admin;
  private Wire other;
  private Wire last;

  @BeforeEach
  void connect() {
    caller = server.connect();
    admin = server.connect();
    other = server.connect();
    admin.ask("DEBUG", "SET-DISABLE-DENY-SCRIPTS", "1");
  }

  @AfterEach
  void disconnect() {
    server.node().abortScripts();
    Stream.of(caller, admin, other, last).filter(Objects::nonNull).forEach(Wire::close);
  }

  private void awaitBusy() {
    Poll.soon("the script becomes busy", () -> admin.ask("PING").startsWith(BUSY));
  }

  /// The second reply comes from a later poll than any event that was ready before the first.
  private void awaitPoll() {
    assertThat(admin.ask("PING")).startsWith(BUSY);
    assertThat(admin.ask("PING")).startsWith(BUSY);
  }

  private void endScript() {
    last = server.connect();
  }

  private void block(Wire wire) {
    wire.sendCommand("BLPOP", "jobs", "0");
    server.await("the client blocks", () -> server.node().engine.waiters().size() == 1);
  }

  @Test
  void commandOfTheCaller_runsOnce() {
    caller.send(SCRIPT);
    awaitBusy();
    caller.sendCommand("INCR", "counter");
    endScript();
    assertThat(caller.reply()).isEqualTo(DONE);
    assertThat(caller.reply()).isEqualTo(":1\r\n");
    assertThat(caller.ask("GET", "counter")).isEqualTo("$1\r\n1\r\n");
  }

  @Test
  void uploadOfAnotherUser_neverRunsAsTheCaller() {
    admin.ask("SET", "balance", "100");
    admin.ask("ACL", "SETUSER", "uploader", "on", "nopass", "~file:*", "+set");
    other.ask("AUTH", "uploader", "any");
    caller.sendCommand(
        "EVAL",
        "while true do for n in redis.call('client', 'list'):gmatch('tot.mem=(%d+)') do"
            + " if tonumber(n) > 2^20 then return 'done' end end end",
        "0");
    awaitBusy();
    String upload = array("SET", "file:1", "DEL balance\r\n".repeat(160_000));
    other.send(upload.stripTrailing());
    assertThat(caller.reply()).isEqualTo(DONE);
    assertThat(other.send("\r\n\r\n").reply()).isEqualTo(OK);
    assertThat(caller.ask("GET", "balance")).isEqualTo("$3\r\n100\r\n");
  }

  @Test
  void resetOfAnotherConnection_keepsTheCallersEarlierReplies() {
    caller.send(array("INCR", "counter") + SCRIPT);
    awaitBusy();
    other.reset();
    awaitPoll();
    endScript();
    assertThat(caller.reply()).isEqualTo(":1\r\n");
    assertThat(caller.reply()).isEqualTo(DONE);
  }

  @Test
  void callerThatWasPaused_andHalfCloses_getsAllReplies() {
    admin.ask("CLIENT", "PAUSE", "1000000", "WRITE");
    caller.send(SCRIPT);
    server.await("the caller is paused", () -> server.node().clients.held() == 1);
    admin.ask("CLIENT", "UNPAUSE");
    awaitBusy();
    caller.send("PING\r\n").halfClose();
    awaitPoll();
    endScript();
    assertThat(caller.readToEnd()).isEqualTo(DONE + PONG);
  }

  @Test
  void replicaThatDisconnects_isGoneBeforeTheScriptEnds() {
    admin.ask("CONFIG", "SET", "repl-diskless-sync-delay", "0", "repl-ping-replica-period", "3600");
    try (var _ = new FakeReplica(server.port())) {
      caller.sendCommand("EVAL", "while redis.call('info'):find('connected_slaves:1') do end", "0");
      awaitBusy();
    }
    assertThat(caller.reply()).isEqualTo("$-1\r\n");
  }

  @Test
  void skippedReply_isThatOfTheNextCommand() {
    other.send("PING\r\nCLIENT REPLY SKIP\r\n").reply();
    caller.send(SCRIPT);
    awaitBusy();
    assertThat(other.send("GET key\r\nMULTI\r\n").reply()).isEqualTo(OK);
    endScript();
    assertThat(caller.reply()).isEqualTo(DONE);
    assertThat(other.ask("DISCARD")).isEqualTo(OK);
  }

  @Test
  void blockedClient_thatSendsMegabytesAndCloses_popsNothing() {
    block(other);
    caller.send(SCRIPT);
    awaitBusy();
    assertThat(other.send("PING\r\n".repeat(500_000)).halfClose().readToEnd()).isEmpty();
    endScript();
    assertThat(caller.reply()).isEqualTo(DONE);
    assertThat(caller.ask("LLEN", "jobs")).isEqualTo(":1\r\n");
  }

  @Test
  void blockedClient_aboveTheQueryBufferLimit_isClosed() {
    admin.ask("CONFIG", "SET", "client-query-buffer-limit", "1mb");
    block(other);
    caller.send(SCRIPT);
    awaitBusy();
    Poll.soon("the server closes the connection", () -> !other.flood("PING\r\n".repeat(50_000)));
    endScript();
    assertThat(caller.reply()).isEqualTo(DONE);
    assertThat(caller.ask("LLEN", "jobs")).isEqualTo(":1\r\n");
  }
}
