package dev.rediscover.server.keyspace;

import static dev.rediscover.server.testing.WireText.bulk;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A server process whose heap really runs full.
@Timeout(300)
final class SmallHeapTest {
  private static final int KEYS_PER_MSET = 20;
  private static final String REPLY_LOST = "-OOM the command has run, but";

  /// `_JAVA_OPTIONS` overrides the command line.
  private static final List<String> SMALL_HEAP = List.of("env", "_JAVA_OPTIONS=-Xmx64m -Xmn8m");

  @TempDir private Path folder;

  private ServerProcess start() {
    return ServerProcess.startIn(SMALL_HEAP, folder, "--appendonly", "yes");
  }

  private static String mset(Wire wire, int first) {
    return mset(wire, first, KEYS_PER_MSET);
  }

  private static String mset(Wire wire, int first, int count) {
    String[] words = new String[1 + 2 * count];
    words[0] = "MSET";
    for (int i = 0; i < count; i++) {
      words[1 + 2 * i] = "k" + (first + i);
      words[2 + 2 * i] = "v".repeat(5000);
    }
    return wire.ask(words);
  }

  private static String repeating(String command, String argument, int count) {
    return "*" + (count + 1) + "\r\n" + bulk(command) + bulk(argument).repeat(count);
  }

  private static void sendLargeRequests(ServerProcess server, Wire wire) {
    try (Wire large = server.connect()) {
      large.flood(repeating("EXISTS", "k", 500_000));
      assertThat(large.reply()).matches("(:0|-OOM .*)\r\n");
    }
    assertThat(wire.send(repeating("EXISTS", "k", 100_000)).reply()).isEqualTo(":0\r\n");

    wire.send("PING\r\n" + repeating("MGET", "k0", 20_000) + "PING\r\n");
    assertThat(wire.reply()).isEqualTo("+PONG\r\n");
    assertThat(wire.reply()).startsWith(REPLY_LOST);
    assertThat(wire.reply()).isEqualTo("+PONG\r\n");
    String endless = "redis.call('SRANDMEMBER', 'set', -2000000000)";
    assertThat(wire.ask("SRANDMEMBER", "set", "-2000000000")).startsWith(REPLY_LOST);
    assertThat(wire.ask("EVAL", "redis.call('DEL', 'set2') " + endless, "0"))
        .startsWith("-ERR Script stopped after a write");

    try (Wire unread = server.connect()) {
      unread.flood("GET k0\r\n".repeat(20_000));
      Poll.eventually(
          "the client is refused", () -> wire.ask("CLIENT", "LIST").contains("flags=c"));
      String reply = unread.reply();
      while (reply.startsWith("$5000")) {
        reply = unread.reply();
      }
      assertThat(reply).startsWith("-OOM ");
    }
  }

  @Test
  void repeatedLargeWrites_areAccepted_andLeaveOlderKeys() {
    List<String> heap = List.of("env", "_JAVA_OPTIONS=-Xmx128m -Xmn4m");
    int keys = 1800;
    try (ServerProcess server = ServerProcess.startIn(heap, folder, "--appendonly", "yes");
        Wire wire = server.connect()) {
      wire.ask("CONFIG", "SET", "maxmemory-policy", "allkeys-lru", "appendfsync", "always");
      for (int i = 0; i < 6; i++) {
        assertThat(mset(wire, i * keys, keys)).isEqualTo("+OK\r\n");
        assertThat(wire.ask("EXISTS", "k" + Math.max(0, i - 1) * keys)).isEqualTo(":1\r\n");
      }
    }
    try (ServerProcess server = ServerProcess.startIn(heap, folder, "--appendonly", "yes");
        Wire wire = server.connect()) {
      assertThat(wire.ask("EXISTS", "k" + 5 * keys, "k" + (6 * keys - 1))).isEqualTo(":2\r\n");
    }
  }

  @Test
  void fullHeap_refusesWholeCommands_answersLargeRequests_savesExitsAndRestarts_thenEvicts() {
    int keys = 0;
    try (ServerProcess server = start();
        Wire wire = server.connect()) {
      wire.ask("SADD", "set", "m".repeat(1000));
      wire.ask("SADD", "set2", "m");
      String reply = mset(wire, keys);
      while (reply.equals("+OK\r\n")) {
        keys += KEYS_PER_MSET;
        reply = mset(wire, keys);
      }
      assertThat(reply).startsWith("-OOM ");
      assertThat(keys).isPositive();
      sendLargeRequests(server, wire);
      assertThat(wire.ask("DEL", "set", "set2")).isEqualTo(":1\r\n");
      assertThat(wire.ask("DBSIZE")).isEqualTo(":" + keys + "\r\n");
      assertThat(wire.ask("SAVE")).isEqualTo("+OK\r\n");
      server.signal("TERM");
      assertThat(server.exitCode()).isZero();
      assertThat(server.output()).doesNotContain("OutOfMemoryError");
    }
    try (ServerProcess server = start();
        Wire wire = server.connect()) {
      assertThat(wire.ask("DBSIZE")).isEqualTo(":" + keys + "\r\n");
      wire.ask("CONFIG", "SET", "appendonly", "no");
      wire.ask("CONFIG", "SET", "maxmemory", "1gb", "maxmemory-policy", "allkeys-lru");
      for (int i = 0; i < 15_000; i += KEYS_PER_MSET) {
        assertThat(mset(wire, keys + i)).isEqualTo("+OK\r\n");
      }
      assertThat(RunningServer.value(wire.ask("INFO"), "evicted_keys")).isNotEqualTo("0");
    }
  }
}
