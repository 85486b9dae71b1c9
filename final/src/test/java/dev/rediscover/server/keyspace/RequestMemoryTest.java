package dev.rediscover.server.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The memory of requests, transactions and script calls under an injected ceiling.
@Timeout(120)
final class RequestMemoryTest {
  private static final int KB = 1 << 10;
  private static final String OK = "+OK\r\n";
  private static final String QUEUED = "+QUEUED\r\n";
  private static final String NOT_RECEIVED = "-OOM not enough memory to receive the request\r\n";
  private static final String NOT_RUN = "-OOM not enough memory to run the command";
  private static final String REPLY_LOST = "-OOM the command has run, but";
  private static final String STOPPED = "-ERR Script stopped after a write, which is not undone: ";

  @RegisterExtension final RunningServer server = new RunningServer("enable-debug-command", "yes");

  private Wire wire;
  private Wire other;

  @BeforeEach
  void connect() {
    wire = server.connect();
    other = server.connect();
  }

  @AfterEach
  void serverStillRuns() {
    assertThat(server.death()).isNull();
    wire.close();
    other.close();
  }

  private void setCeiling(long bytes) {
    server.setCeiling(MemoryCeiling.fixed(bytes, 64 * KB));
  }

  private long clientBytes() {
    return Long.parseLong(RunningServer.value(other.ask("INFO", "memory"), "mem_clients_normal"));
  }

  private static String[] withNames(String before, int count, String after) {
    List<String> words = new ArrayList<>(List.of(before.split(" ")));
    for (int i = 0; i < count; i++) {
      words.add("n" + i);
    }
    if (after != null) {
      words.add(after);
    }
    return words.toArray(String[]::new);
  }

  @Test
  void manyShortArguments_areRefused_althoughTheirBytesWouldFit() {
    setCeiling(3500 * KB);
    int count = 270_000;
    assertThat(wire.ask("EXISTS", "k".repeat(6 * count))).isEqualTo(":0\r\n");
    wire.flood("*" + (count + 9) + "\r\n$6\r\nEXISTS\r\n" + "$0\r\n\r\n".repeat(count + 8));
    assertThat(wire.reply()).isEqualTo(NOT_RECEIVED);
  }

  @Test
  void pausedClient_getsItsEarlierReplies_andThenTheRefusal() {
    setCeiling(200 * KB);
    other.ask("CLIENT", "PAUSE", "100000", "WRITE");
    wire.sendCommand("DEL", "k");
    Poll.eventually("the client is paused", () -> other.ask("CLIENT", "LIST").contains("flags=b"));
    wire.sendCommand("EXISTS", "k".repeat(1000 * KB));
    Poll.eventually("all is read", () -> server.infoNumber("total_net_input_bytes") > 1000 * KB);
    other.ask("CLIENT", "UNPAUSE");
    assertThat(wire.readToEnd()).isEqualTo(":0\r\n" + NOT_RECEIVED);
  }

  @ParameterizedTest
  @CsvSource({"WATCH,", "SUBSCRIBE,", "PSUBSCRIBE,", "SSUBSCRIBE,", "BLPOP,0.01"})
  void namesThatAConnectionWouldKeep_areRefusedAsAWhole(String command, String last) {
    setCeiling(1000 * KB);
    assertThat(wire.ask(withNames(command, 8000, last))).startsWith(NOT_RUN);
    assertThat(wire.ask("CLIENT", "INFO")).contains(" sub=0 psub=0 ssub=0 multi=-1 watch=0 ");
  }

  @Test
  void watchesOfManyCommands_addUp_butAFewAreAlwaysAllowed() {
    setCeiling(500 * KB);
    int granted = 0;
    for (int i = 0; i < 100; i++) {
      String[] words = withNames("WATCH", 50, null);
      for (int j = 1; j < words.length; j++) {
        words[j] += ":" + i;
      }
      granted += wire.ask(words).equals(OK) ? 1 : 0;
    }
    assertThat(granted).isBetween(10, 40);
    assertThat(other.ask("SUBSCRIBE", "news")).contains("subscribe");
  }

  @Test
  void trackingTableWithoutMemory_isFlushed_andItsClientsAreTold() {
    wire.ask("HELLO", "3");
    wire.ask("CLIENT", "TRACKING", "ON");
    wire.ask("GET", "first");
    server.runOnEngine(() -> server.node().engine.tracking().limitMemory(_ -> false));
    assertThat(wire.ask("GET", "second")).isEqualTo("_\r\n");
    assertThat(wire.reply()).isEqualTo(">2\r\n$10\r\ninvalidate\r\n_\r\n");
    assertThat(server.info("tracking_total_keys")).isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void doomedTransaction_freesItsQueueAtOnce(boolean isRefused) {
    wire.ask("WATCH", "watched");
    wire.ask("MULTI");
    assertThat(wire.ask("SET", "k", "v".repeat(500 * KB))).isEqualTo(QUEUED);
    server.await(
        "the queue is counted", () -> server.node().engine.memory().usedBytes() > 500 * KB);
    if (isRefused) {
      assertThat(wire.ask("NOSUCHCOMMAND")).startsWith("-ERR");
    } else {
      other.ask("SET", "watched", "changed");
    }
    assertThat(other.ask("CLIENT", "LIST"))
        .contains(" multi=1 ")
        .doesNotContainPattern("multi-mem=[1-9]");
    assertThat(wire.ask("PING")).isEqualTo(QUEUED);
    assertThat(clientBytes()).isLessThan(100 * KB);
    assertThat(wire.ask("EXEC")).startsWith(isRefused ? "-EXECABORT" : "*-1");
    assertThat(wire.ask("EXISTS", "k")).isEqualTo(":0\r\n");
  }

  @Test
  void doomedTransaction_evictsNothingForCommandsThatItDrops() {
    other.ask("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
    for (int i = 0; i < 100; i++) {
      other.ask("SET", "k" + i, "v".repeat(10 * KB));
    }
    setCeiling(server.onEngine(() -> server.node().engine.memory().usedBytes()) + 400 * KB);
    wire.ask("MULTI");
    wire.ask("NOSUCHCOMMAND");
    assertThat(wire.ask("SET", "k", "v".repeat(500 * KB))).isEqualTo(QUEUED);
    assertThat(server.info("evicted_keys")).isEqualTo("0");
  }

  @Test
  void callWhoseReplyDoesNotFit_raisesOom_andTheScriptGoesOn() {
    wire.ask("SADD", "s", "m".repeat(100));
    setCeiling(1000 * KB);
    String call = "'SRANDMEMBER', 's', -20000";
    assertThat(wire.ask("EVAL", "return #redis.call(" + call + ")", "0")).startsWith(REPLY_LOST);
    String script = "redis.pcall(" + call + ") return #redis.call('SRANDMEMBER', 's', -2000)";
    assertThat(wire.ask("EVAL", script, "0")).isEqualTo(":2000\r\n");
  }

  @Test
  void scriptWhosePopHasNoRoomForItsReply_keepsTheElements() {
    for (int i = 0; i < 30; i++) {
      wire.ask("RPUSH", "jobs", "j".repeat(50 * KB));
    }
    setCeiling(1000 * KB);
    assertThat(wire.ask("EVAL", "return #redis.call('LPOP', 'jobs', 30)", "0"))
        .startsWith("-OOM not enough memory for the reply");
    assertThat(wire.ask("EVAL", "return #redis.call('LPOP', 'jobs', 3)", "0")).isEqualTo(":3\r\n");
    assertThat(wire.ask("LLEN", "jobs")).isEqualTo(":27\r\n");
  }

  @Test
  void scriptThatLosesTheReplyOfAWrite_stops_althoughItCatchesTheError() {
    wire.ask("SET", "k", "v".repeat(1500 * KB));
    setCeiling(1000 * KB);
    String script = "redis.pcall('GETDEL', 'k') redis.pcall('SET', 'later', 1) return 'done'";
    assertThat(wire.ask("EVAL", script, "0")).startsWith(STOPPED);
    assertThat(wire.ask("EXISTS", "later")).isEqualTo(":0\r\n");
  }

  @Test
  void readThatFailsAfterAWrite_getsOom_inScriptsAndTransactions() {
    addFailingRead();
    String script = "redis.call('INCR', 'n') return redis.call('READ', 'k')";
    assertThat(wire.ask("EVAL", script, "0")).startsWith(STOPPED).contains(NOT_RUN.substring(1));
    script = "redis.call('INCR', 'n') redis.pcall('READ', 'k') return redis.call('INCR', 'n')";
    assertThat(wire.ask("EVAL", script, "0")).isEqualTo(":3\r\n");
    wire.send("MULTI\r\nINCR n\r\nREAD k\r\nINCR n\r\nEXEC\r\n").readUntil(QUEUED.repeat(3));
    assertThat(wire.reply()).isEqualTo("*3\r\n:4\r\n" + NOT_RUN + "\r\n:5\r\n");
  }

  @Test
  void readThatFailsAfterItsKeyHasExpired_getsOom() {
    addFailingRead();
    wire.ask("DEBUG", "SET-ACTIVE-EXPIRE", "0");
    wire.ask("SET", "k", "v", "PX", "10");
    server.clock().advance(20);
    assertThat(wire.ask("READ", "k")).startsWith(NOT_RUN);
    assertThat(server.info("expired_keys")).isEqualTo("1");
  }

  private void addFailingRead() {
    server.addCommand(
        "READ",
        (call, reply) -> {
          call.keyspace().find(call.word(1));
          reply.array(2);
          throw new OutOfMemoryError("injected");
        });
  }
}
