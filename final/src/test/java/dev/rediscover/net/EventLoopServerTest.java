package dev.rediscover.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The checkpoint of week 2, built on the reference solution.
@Timeout(60)
class EventLoopServerTest {
  private static final int MAX_BYTES = 200_000;

  private Selector selector;
  private FutureTask<Void> loop;
  private Thread thread;
  private int port;

  @BeforeEach
  void start() throws IOException {
    selector = Selector.open();
    ServerSocketChannel listener = ServerSocketChannel.open();
    listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    port = listener.socket().getLocalPort();
    loop =
        new FutureTask<>(() -> {
          new EventLoopServer(MAX_BYTES).loop(selector, listener);
          return null;
        });
    thread = Thread.ofPlatform().start(loop);
  }

  @AfterEach
  void stop() throws Exception {
    thread.interrupt();
    thread.join();
    for (SelectionKey key : selector.keys()) {
      key.channel().close();
    }
    selector.close();
    loop.get();
  }

  @Test
  void expiredKey_isRemovedWithoutBeingRead() {
    try (Wire client = Wire.to(port)) {
      assertThat(client.ask("SETEX", "greeting", "1000", "hello")).isEqualTo("+OK\r\n");
      assertThat(client.ask("GET", "greeting")).isEqualTo("$5\r\nhello\r\n");
      assertThat(client.ask("EXPIRE", "greeting", "1")).isEqualTo(":1\r\n");
      Poll.until("the key expires", () -> !client.ask("DBSIZE").equals(":1\r\n"));
      assertThat(client.ask("DBSIZE")).isEqualTo(":0\r\n");
    }
  }

  @Test
  void writesBeyondTheLimit_evictTheLeastRecentlyUsedKeys() {
    String value = "x".repeat(10_000);
    try (Wire client = Wire.to(port)) {
      for (int i = 0; i < 40; i++) {
        assertThat(client.ask("SET", "key" + i, value)).isEqualTo("+OK\r\n");
        assertThat(client.ask("GET", "key0")).startsWith("$10000\r\n");
      }
      assertThat(client.ask("GET", "key1")).isEqualTo("$-1\r\n");
      assertThat(client.ask("GET", "key39")).startsWith("$10000\r\n");
    }
  }

  @Test
  void partialCommand_survivesAnotherClientsProtocolError() {
    try (Wire first = Wire.to(port);
        Wire second = Wire.to(port)) {
      assertThat(first.send("PING\r\nSET grape 4").reply()).isEqualTo("+PONG\r\n");
      assertThat(second.send("PING\r\n*1\r\n+4\r\nPING\r\n").readToEnd())
          .isEqualTo("+PONG\r\n-ERR Protocol error: expected '$', got '+'\r\n");
      assertThat(first.send("14\r\nGET grape\r\nQUIT\r\n").readToEnd())
          .isEqualTo("+OK\r\n$3\r\n414\r\n+OK\r\n");
    }
  }

  @Test
  void slowReader_blocksNoOtherClientAndLosesNoReply() {
    String value = "x".repeat(100_000);
    String expected = "$100000\r\n" + value + "\r\n";
    int requests = 120; // 12 MB of replies, more than the socket buffers hold
    try (Wire slow = Wire.to(port);
        Wire other = Wire.to(port)) {
      assertThat(slow.ask("SET", "big", value)).isEqualTo("+OK\r\n");
      assertThat(slow.send("PING\r\n" + "GET big\r\n".repeat(requests)).reply())
          .isEqualTo("+PONG\r\n");
      assertThat(other.ask("PING")).isEqualTo("+PONG\r\n");
      for (int i = 0; i < requests; i++) {
        assertThat(slow.reply()).isEqualTo(expected);
      }
      assertThat(slow.ask("PING")).isEqualTo("+PONG\r\n");
    }
  }
}
