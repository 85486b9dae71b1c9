package dev.rediscover.server.plugin;

import static dev.rediscover.server.plugin.PluginNode.OK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RespValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A plugin's commands and values behave like built-in ones on a single server.
class PluginCommandsTest {
  @TempDir Path folder;
  @AutoClose private PluginNode node;

  @BeforeEach
  void start() throws IOException {
    node = PluginNode.withFixtures(folder);
  }

  private String flat(String line) {
    return String.join(" ", RespValues.of(node.ask(line)));
  }

  @Test
  void commandDescribesThem() {
    assertThat(flat("COMMAND INFO text.twice"))
        .startsWith("text.twice 2 write denyoom module 1 1 1 @write @string @slow @text")
        .contains("flags RW access update");
    assertThat(flat("COMMAND INFO text.drop")).contains("write module noscript fast 1 -1 1");
    assertThat(flat("COMMAND DOCS text.twice"))
        .isEqualTo("text.twice summary Doubles a string. group module module text");
    assertThat(flat("COMMAND LIST FILTERBY MODULE text")).isEqualTo("text.drop text.twice");
    assertThat(flat("COMMAND LIST FILTERBY ACLCAT text")).isEqualTo("text.drop text.twice");
    assertThat(flat("COMMAND GETKEYS NOTES.JOIN to 2 a b")).isEqualTo("to a b");
    assertThat(node.ask("NOTES.ADD k")).contains("wrong number of arguments for 'notes.add'");
    node.run("NOTES.ADD k a");
    node.ask("NOTES.FAIL k exception");
    assertThat(node.ask("INFO commandstats"))
        .containsPattern("cmdstat_notes.add:calls=1,.*rejected_calls=1,failed_calls=0")
        .containsPattern("cmdstat_notes.fail:calls=1,.*failed_calls=1");
  }

  @Test
  void genericCommandsHandleTheirValues() {
    node.run(
        "NOTES.ADD k a", "SET s v", "EXPIRE k 1000", "COPY k c", "NOTES.ADD c b", "RENAME c r");
    assertThat(flat("NOTES.GET k") + flat("NOTES.GET r")).isEqualTo("aab");
    assertThat(flat("TYPE k")).isEqualTo("test-note");
    assertThat(flat("SCAN 0 TYPE test-note").split(" ")).containsExactlyInAnyOrder("0", "k", "r");
    assertThat(flat("SCAN 0 TYPE string")).isEqualTo("0 s");
    assertThat(flat("OBJECT ENCODING k")).isEqualTo("raw");
    assertThat(node.ask("DEBUG OBJECT k")).contains("serializedlength");
    for (String line :
        List.of(
            "GET k",
            "LLEN k",
            "SORT k BY x* GET y*",
            "XLEN k",
            "SUNIONSTORE d k",
            "ZUNION 1 k",
            "PFADD k a",
            "BLPOP k 0",
            "TEXT.TWICE k",
            "NOTES.ADD s a",
            "NOTES.GET s")) {
      assertThat(node.ask(line)).as(line).startsWith("-WRONGTYPE");
    }
    assertThat(node.ask("MGET k")).isEqualTo("*1\r\n$-1\r\n");
    String digest = node.digest();
    node.run("DEBUG RELOAD");
    assertThat(node.digest()).isEqualTo(digest);
    node.run("NOTES.ADD k b");
    assertThat(node.digest()).isNotEqualTo(digest);
    node.run("MOVE r 1", "SELECT 1");
    assertThat(flat("NOTES.GET r")).isEqualTo("ab");
  }

  @Test
  void replacingAValueKeepsItsTtl() {
    node.run("SET s v EX 1000", "TEXT.TWICE s", "SET j v EX 1000", "NOTES.ADD a x");
    node.run("NOTES.JOIN j 2 a a");
    assertThat(flat("GET s") + flat("NOTES.GET j")).isEqualTo("vvxx");
    assertThat(List.of(flat("TTL s"), flat("TTL j"))).doesNotContain("-1", "-2");
    assertThat(flat("TEXT.DROP s s absent j")).isEqualTo("2");
    assertThat(flat("KEYS *")).isEqualTo("a");
  }

  @Test
  void dumpAndRestore() {
    node.run("NOTES.ADD k " + "ab".repeat(100));
    String reply = node.ask("DUMP k");
    String payload = reply.substring(reply.indexOf('\n') + 1, reply.length() - 2);
    assertThat(node.wire.ask("RESTORE", "r", "0", payload)).isEqualTo(OK);
    assertThat(node.ask("NOTES.GET r")).isEqualTo(node.ask("NOTES.GET k"));

    node.run("DEBUG SET-SKIP-CHECKSUM-VALIDATION 1");
    var random = new SplittableRandom(27);
    for (int i = 0; i < 300; i++) {
      char[] damaged = payload.toCharArray();
      damaged[1 + random.nextInt(damaged.length - 11)] = (char) random.nextInt(256);
      assertThat(node.wire.ask("RESTORE", "r", "0", new String(damaged), "REPLACE"))
          .isIn(OK, "-ERR Bad data format\r\n");
    }
  }

  @Test
  void valuesCountTowardsMaxmemory() {
    String text = "x".repeat(200_000);
    node.run("NOTES.ADD k a", "NOTES.ADD k " + text);
    assertThat(Long.parseLong(flat("MEMORY USAGE k"))).isBetween(200_000L, 201_000L);
    long limit = Long.parseLong(node.server.info("used_memory")) + 1_000_000;
    node.run("CONFIG SET maxmemory-policy allkeys-lru maxmemory " + limit);
    IntStream.range(0, 20).forEach(i -> node.run("NOTES.ADD k" + i + " " + text));
    assertThat(Long.parseLong(flat("DBSIZE"))).isBetween(1L, 8L);
    assertThat(flat("NOTES.EVENTS")).contains("evicted@0:");

    node.run("CONFIG SET maxmemory-policy noeviction maxmemory 1");
    assertThat(node.ask("NOTES.ADD k a")).startsWith("-OOM");
    node.run("NOTES.GET k", "TEXT.DROP k");
  }

  @Test
  void transactionsAndScripts() {
    try (Wire other = node.server.connect()) {
      node.run("NOTES.ADD k a", "WATCH k");
      other.ask("NOTES.GET", "k");
      node.run("MULTI", "NOTES.ADD k b", "NOTES.GET k");
      assertThat(flat("EXEC")).isEqualTo("OK ab");
      node.run("WATCH k");
      other.ask("NOTES.ADD", "k", "c");
      node.run("MULTI", "NOTES.ADD k d");
      assertThat(node.ask("EXEC")).isEqualTo("*-1\r\n");
    }
    String script = "redis.call('notes.add', KEYS[1], 'e') return redis.call('notes.get', KEYS[1])";
    assertThat(node.wire.ask("EVAL", script, "1", "k")).isEqualTo("+abce\r\n");
    assertThat(node.wire.ask("EVAL_RO", script, "1", "k")).contains("read-only scripts");
    assertThat(node.wire.ask("EVAL", "redis.call('text.drop', 'k')", "0")).contains("not allowed");
  }

  @Test
  void clientTrackingSeesReadsAndWrites() {
    try (Wire cache = node.server.connect()) {
      node.run("NOTES.ADD k a");
      cache.ask("HELLO", "3");
      cache.ask("CLIENT", "TRACKING", "ON");
      cache.ask("NOTES.GET", "k");
      node.run("NOTES.ADD k b");
      assertThat(cache.reply()).isEqualTo(">2\r\n$10\r\ninvalidate\r\n*1\r\n$1\r\nk\r\n");
    }
  }

  @Test
  void subscribersAndChannelsReceiveEvents() {
    node.run("SELECT 2", "SET s v", "NOTES.ADD k a", "TEXT.DROP k", "GET absent", "PEXPIRE s 1");
    node.await("NOTES.EVENTS", "expired");
    assertThat(flat("NOTES.EVENTS").strip())
        .isEqualTo("set@2:s notes.add@2:k del@2:k expire@2:s expired@2:s");
    try (Wire subscriber = node.server.connect()) {
      node.run("CONFIG SET notify-keyspace-events Kd");
      subscriber.ask("SUBSCRIBE", "__keyspace@2__:k");
      node.run("SET k v", "DEL k", "NOTES.ADD k a");
      assertThat(subscriber.reply()).endsWith("notes.add\r\n");
    }
  }

  @Test
  void handlesRefuseUndeclaredAccess() {
    node.run("NOTES.ADD k a", "NOTES.GET k");
    assertThat(node.ask("NOTES.MISUSE k write")).contains("KeyAccess.READ");
    assertThat(node.ask("NOTES.MISUSE k undeclared")).contains("not declared as a key");
    assertThat(node.ask("NOTES.MISUSE k retained")).contains("has ended");
    assertThat(node.ask("NOTES.JOIN k 5 k")).contains("not declared as a key");
    assertThat(flat("NOTES.GET k")).isEqualTo("a");
  }
}
