package dev.rediscover.server.clients;

import static dev.rediscover.server.testing.WireText.array;
import static dev.rediscover.server.testing.WireText.bulk;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.ThreadMXBean;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.transport.Transport;
import io.netty.buffer.PooledByteBufAllocator;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Large values that are sent from the store without a copy, and received into pooled arrays.
@Timeout(60)
final class LargeValueTest {
  private static final int VALUE_BYTES = 100_000;

  /// More than the kernel buffers for a peer that does not read.
  private static final int HUGE_BYTES = 12 << 20;

  @RegisterExtension final RunningServer server = new RunningServer("io-threads", "1");

  private final Random random = new Random(29);
  @AutoClose private Wire wire;
  @AutoClose private Wire other;

  @BeforeEach
  void connect() {
    wire = server.connect();
    other = server.connect();
  }

  /// The period is a prime, so that bytes at a wrong offset differ.
  private String value(int length) {
    StringBuilder period = new StringBuilder();
    random.ints(1009, 'a', 'z' + 1).forEach(period::appendCodePoint);
    return period.toString().repeat(length / 1009 + 1).substring(0, length);
  }

  private static void assertBulk(String reply, String value) {
    assertThat(reply.equals(bulk(value))).as("the value, byte for byte").isTrue();
  }

  private void awaitUnsentReply() {
    Poll.soon("a reply is unsent", () -> server.unreadBytes() > 0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET key SAME_SIZE",
        "SETRANGE key 99990 changed",
        "SETBIT key 799992 1",
        "BITFIELD key SET u8 799000 0",
        "APPEND key more",
        "DEL key",
        "RENAME key renamed",
        "FLUSHALL"
      })
  void reply_keepsTheOldValue_whenALaterCommandChangesTheKey(String change) {
    String value = value(VALUE_BYTES);
    wire.ask("SET", "key", value);
    wire.ask("MULTI");
    wire.ask("GET", "key");
    wire.ask(change.replace("SAME_SIZE", value(VALUE_BYTES)).split(" "));
    // Reuses the array of a freed value.
    wire.ask("SET", "new", value(VALUE_BYTES));
    assertThat(wire.ask("EXEC").startsWith("*3\r\n" + bulk(value))).as("the old value").isTrue();
  }

  @Test
  void reply_leavesTheKeyAndTheValueUnchanged() {
    // The array of the last value has no spare byte, and an empty key leaves no room for a header.
    for (String key : List.of("key", "")) {
      for (int length : new int[] {VALUE_BYTES, (1 << 17) - 8 - key.length()}) {
        String value = value(length);
        wire.ask("DEL", key);
        wire.ask("SET", key, value);
        assertBulk(wire.ask("GETRANGE", key, "50", "-50"), value.substring(50, length - 49));
        assertBulk(wire.ask("GET", key), value);
        assertBulk(wire.ask("GET", key), value);
      }
    }
  }

  @Test
  void repliesThatFillTheSocket_areSentWhole() {
    String value = value(VALUE_BYTES);
    other.ask("SET", "key", value);
    int replies = HUGE_BYTES / VALUE_BYTES;
    for (int i = 0; i < replies; i++) {
      wire.send("GET key\r\n");
      other.ask("PING");
    }
    for (int i = 0; i < replies; i++) {
      assertBulk(wire.reply(), value);
    }
  }

  @Test
  void singleRepliesThatFillTheSocket_keepTheirValuesAndTheirOrder() {
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < HUGE_BYTES / VALUE_BYTES; i++) {
      // Longer than the reply writer's array, so that the value is never copied into it.
      String value = value(140_000 + random.nextInt(100_000));
      other.ask("SET", "key", value);
      wire.send("GET key\r\n");
      expected.add(value);
      if (i % 7 == 6) {
        wire.send("ECHO " + i + "\r\n");
        expected.add(Integer.toString(i));
      }
      String gets = "cmdstat_get:calls=" + (i + 1) + ",";
      Poll.until(gets, () -> other.ask("INFO", "commandstats").contains(gets));
    }
    other.ask("DEL", "key");
    expected.forEach(value -> assertBulk(wire.reply(), value));
    Poll.soon("no output is counted", () -> server.unreadBytes() == 0);
  }

  @Test
  void replyBeforeQuit_isSentWhole() {
    String value = value(2 * VALUE_BYTES);
    wire.ask("SET", "key", value);
    wire.send("GET key\r\nQUIT\r\n");
    assertBulk(wire.reply(), value);
    assertThat(wire.reply()).isEqualTo("+OK\r\n");
  }

  @Test
  void requestBehindABusyScript_survivesAnotherClientsRequest() {
    // After a large request, both connections are read into the same array.
    wire.ask("SET", "key", value(3 * VALUE_BYTES));
    other.ask("SET", "key", value(3 * VALUE_BYTES));
    other.ask("CONFIG", "SET", "busy-reply-threshold", "1");
    String echoed = value(500);
    wire.send(array("EVAL", "while true do end", "0") + array("ECHO", echoed));
    Poll.until("the script is busy", () -> other.ask("ECHO", value(1000)).startsWith("-BUSY"));
    other.ask("SCRIPT", "KILL");
    assertThat(wire.reply()).contains("killed");
    assertBulk(wire.reply(), echoed);
  }

  @Test
  void partlySentReply_keepsTheOldValue_andItsPlaceInTheOrder() {
    String value = value(HUGE_BYTES);
    other.ask("SET", "key", value);
    wire.send("PING\r\nGET key\r\nGETRANGE key 7 200006\r\nECHO last\r\n");
    awaitUnsentReply();
    other.ask("SETRANGE", "key", "0", value(HUGE_BYTES));
    assertThat(wire.reply()).isEqualTo("+PONG\r\n");
    assertBulk(wire.reply(), value);
    assertBulk(wire.reply(), value.substring(7, 200_007));
    assertBulk(wire.reply(), "last");
  }

  @Test
  void unsentValue_isNotCopied_butCountsAsClientMemory() {
    assumeTrue(Transport.best() == Transport.EPOLL, "only epoll sends a value in place");
    other.ask("SET", "key", value(HUGE_BYTES));
    long before = PooledByteBufAllocator.DEFAULT.pinnedDirectMemory();
    wire.send("GET key\r\n");
    awaitUnsentReply();
    assertThat(PooledByteBufAllocator.DEFAULT.pinnedDirectMemory() - before).isLessThan(1 << 20);
    assertThat(server.onEngine(() -> server.node().clientMemory.bytes())).isGreaterThan(HUGE_BYTES);

    other.ask("CONFIG", "SET", "client-output-buffer-limit", "normal 1mb 0 0");
    server.await("the slow reader is disconnected", () -> server.node().clients.size() == 1);
    other.ask("DEL", "key");
    assertThat(PooledByteBufAllocator.DEFAULT.pinnedDirectMemory() - before).isLessThan(1 << 20);
  }

  @Test
  void replyThatStartsAfterAHalfClose_isSentWhole() {
    String value = value(HUGE_BYTES);
    other.ask("SET", "key", value);
    other.ask("CLIENT", "PAUSE", "100000", "WRITE");
    wire.send("GETDEL key\r\n").halfClose();
    server.awaitHalfClose();
    other.ask("CLIENT", "UNPAUSE");
    awaitUnsentReply();
    assertBulk(wire.reply(), value);
  }

  @Test
  void set_allocatesLessThanItsValue() {
    String value = value(VALUE_BYTES);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    for (int i = 0; i < 5; i++) {
      wire.ask("SET", "key", value);
    }
    long before = server.onEngine(threads::getCurrentThreadAllocatedBytes);
    for (int i = 0; i < 50; i++) {
      wire.ask("SET", "key", value);
    }
    long allocated = server.onEngine(threads::getCurrentThreadAllocatedBytes) - before;
    assertThat(allocated / 50).isLessThan(VALUE_BYTES / 2);
  }

  @Test
  void pipelinedRequests_splitAnywhere_areReceivedWhole() {
    for (int round = 0; round < 30; round++) {
      // The first value ends like a length line, and the second starts like one.
      String first = value(random.nextInt(300_000)) + "$90000";
      String second = (round % 3 == 0 ? "$" : "") + value(random.nextInt(300_000));
      String requests =
          array("PING") + array("MSET", "a", first, "b", second) + array("SET", "c", first);
      for (int at = 0; at < requests.length(); ) {
        int end = Math.min(requests.length(), at + 1 + random.nextInt(1 << random.nextInt(19)));
        wire.send(requests.substring(at, end));
        other.ask("PING");
        at = end;
      }
      assertThat(wire.reply() + wire.reply() + wire.reply()).isEqualTo("+PONG\r\n+OK\r\n+OK\r\n");
      assertBulk(wire.ask("GET", "a"), first);
      assertBulk(wire.ask("GET", "b"), second);
      assertBulk(wire.ask("GET", "c"), first);
    }
  }

  @Test
  void partialRequest_countsAsClientMemory() {
    wire.send(array("SET", "key", value(VALUE_BYTES)).substring(0, VALUE_BYTES / 2));
    server.await(
        "the first half has arrived",
        () ->
            server.node().clients.all().stream()
                    .mapToInt(client -> client.input().pendingBytes())
                    .sum()
                == VALUE_BYTES / 2);
    server.await("it is counted", () -> server.node().clientMemory.bytes() >= VALUE_BYTES / 2);
  }
}
