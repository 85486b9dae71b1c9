package dev.rediscover.server.management;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.persistence.ReplaySession;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The figures of DEBUG OBJECT, MEMORY STATS, INFO and CLIENT LIST follow the server's state.
@Timeout(60)
final class MeasuredFiguresTest {
  /// A payload's type, version and checksum.
  private static final int FRAME_BYTES = 11;

  @RegisterExtension final RunningServer server = new RunningServer();

  @AutoClose private Wire wire;

  @BeforeEach
  void connect() {
    wire = server.connect();
  }

  /// Finds a number in the format of DEBUG OBJECT, INFO or MEMORY STATS.
  private static long figure(String reply, String name) {
    Matcher found = Pattern.compile("\\s" + name + "\\s*:(-?\\d+)").matcher(reply);
    assertThat(found.find()).as("%s in %s", name, reply).isTrue();
    return Long.parseLong(found.group(1));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "APPEND k 1#",
        "RPUSH k element#",
        "SADD k #",
        "SADD k member#",
        "HSET k field# value",
        "HSETEX k EX 100 FIELDS 1 field# value",
        "ZADD k # member#",
        "XADD k * field #"
      })
  void serializedLength_isThatOfTheValueInDump(String command) {
    for (int i = 0; i < 600; i++) {
      assertThat(wire.ask(command.replace("#", "" + i).split(" "))).doesNotStartWith("-");
      if (i == 0 || i >= 598) {
        wire.ask("CONFIG", "SET", "rdbcompression", i == 599 ? "no" : "yes");
        String header = wire.ask("DUMP", "k").lines().findFirst().orElseThrow();
        assertThat(figure(wire.ask("DEBUG", "OBJECT", "k"), "serializedlength"))
            .isEqualTo(Long.parseLong(header.substring(1)) - FRAME_BYTES);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"noeviction", "allkeys-lru", "volatile-ttl", "allkeys-random"})
  void idleTime_countsFromTheLastAccess(String policy) {
    wire.ask("CONFIG", "SET", "maxmemory-policy", policy);
    wire.ask("SET", "k", "v");
    long accessed = figure(wire.ask("INFO"), "lru_clock");
    server.clock().advance(100_000);

    String reply = wire.ask("DEBUG", "OBJECT", "k");

    assertThat(figure(reply, "lru_seconds_idle")).isEqualTo(100);
    assertThat(figure(reply, "lru")).isEqualTo(accessed);
    assertThat(wire.ask("OBJECT", "IDLETIME", "k")).isEqualTo(":100\r\n");
  }

  @Test
  void idleTime_isUnknownUnderLfu() {
    wire.ask("CONFIG", "SET", "maxmemory-policy", "allkeys-lfu");
    wire.ask("SET", "k", "v");

    assertThat(wire.ask("DEBUG", "OBJECT", "k")).endsWith(" lru:-1 lru_seconds_idle:-1\r\n");
  }

  @Test
  void memoryStats_countScriptsAndFunctions() {
    String comment = " --" + "x".repeat(5000);
    wire.ask("SCRIPT", "LOAD", "return 1" + comment + comment);
    wire.ask(
        "FUNCTION", "LOAD", "#!lua name=l\nredis.register_function('f', function() end)" + comment);

    String stats = wire.ask("MEMORY", "STATS");

    assertThat(figure(stats, "lua.caches")).isBetween(10_000L, 11_000L);
    assertThat(figure(stats, "functions.caches")).isBetween(5000L, 6000L);
  }

  @Test
  void tableThatGrows_isReported() {
    wire.ask("DEBUG", "PAUSE-CRON", "1");
    assertThat(figure(wire.ask("MEMORY", "STATS"), "db.dict.rehashing.count")).isZero();
    for (int i = 0; wire.ask("DEBUG", "HTSTATS", "0").contains(" 0 more to move"); i++) {
      wire.ask("SET", "key:" + i, "v");
    }

    String stats = wire.ask("MEMORY", "STATS");

    assertThat(figure(stats, "db.dict.rehashing.count")).isEqualTo(1);
    assertThat(figure(stats, "overhead.db.hashtable.rehashing"))
        .isPositive()
        .isEqualTo(figure(wire.ask("INFO"), "mem_overhead_db_hashtable_rehashing"));
  }

  @Test
  void restore_countsAsASanitization() {
    wire.ask("SADD", "k", "v");
    String dump = wire.ask("DUMP", "k");
    String payload = dump.substring(dump.indexOf('\n') + 1, dump.length() - 2);
    assertThat(wire.ask("RESTORE", "copy", "0", payload)).isEqualTo("+OK\r\n");

    assertThat(server.info("dump_payload_sanitizations")).isEqualTo("1");
    wire.ask("CONFIG", "RESETSTAT");
    assertThat(server.info("dump_payload_sanitizations")).isEqualTo("0");
  }

  @Test
  void replayedCommandThatFails_isAnUnexpectedError() {
    server.runOnEngine(() -> {
      for (String command : List.of("SET", "LPUSH")) {
        Words words = Words.of(command, "k", "v");
        server.node().engine.apply(words, new ReplaySession(), new RespWriter());
      }
    });

    assertThat(server.info("unexpected_error_replies")).isEqualTo("1");
  }

  @Test
  void aof_reportsItsBufferAndTheMemoryOfARewrite(@TempDir Path folder) {
    try (var logging = RunningServer.started("appendonly", "yes", "dir", folder.toString());
        Wire client = logging.connect()) {
      client.ask("DEBUG", "POPULATE", "1000");
      // One write to the socket, so that the AOF is not flushed between the commands.
      client.send("SET k " + "v".repeat(500) + "\r\nINFO\r\nMEMORY STATS\r\n").reply();
      assertThat(figure(client.reply(), "mem_aof_buffer"))
          .isGreaterThan(500)
          .isEqualTo(figure(client.reply(), "aof.buffer"));

      client.ask("BGREWRITEAOF");
      Poll.until("the rewrite ends", () -> logging.info("aof_rewrite_in_progress").equals("0"));
      assertThat(figure(client.ask("INFO"), "aof_last_cow_size")).isPositive();
    }
  }

  @Test
  void clientThatDoesNotRead_awaitsTheWriteEvent(Wire stalled) {
    wire.ask("SETRANGE", "k", "" + (16 << 20), "x");
    assertThat(wire.ask("CLIENT", "INFO")).contains(" events=r ");
    stalled.sendCommand("GET", "k").readLine();

    assertThat(wire.ask("CLIENT", "LIST")).containsPattern(" events=r?w cmd=get ");
  }
}
