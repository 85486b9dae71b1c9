package dev.rediscover.server.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.store.Keyspace;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// FLUSHALL and FLUSHDB with ASYNC. The periodic task is paused, so the tests count freed keys.
@Timeout(120)
final class AsyncFlushTest {
  private static final int KEYS = 20_000;

  @RegisterExtension final RunningServer server = new RunningServer();

  @AutoClose private Wire wire;

  @BeforeEach
  void fill() {
    wire = server.connect();
    wire.ask("DEBUG", "PAUSE-CRON", "1");
    populate();
  }

  private void populate() {
    String script = "for i=1,ARGV[1] do redis.call('SET','k'..i,i,'EX',999) end return 1";
    assertThat(wire.ask("EVAL", script, "0", String.valueOf(KEYS))).isEqualTo(":1\r\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"FLUSHALL", "FLUSHDB"})
  void async_freesNoKeyDuringTheCommand_andAllOfThemLater(String flush) {
    Keyspace old = server.onEngine(() -> server.node().engine.databases().get(0));
    long full = server.infoNumber("used_memory");
    assertThat(wire.ask(flush, "async")).isEqualTo("+OK\r\n");
    assertThat(server.onEngine(old::size)).isEqualTo(KEYS);
    assertThat(wire.ask("DBSIZE")).isEqualTo(":0\r\n");
    assertThat(wire.ask("GET", "k1")).isEqualTo("$-1\r\n");
    assertThat(server.infoNumber("lazyfree_pending_objects")).isEqualTo(KEYS);

    wire.ask("SET", "k1", "new");
    wire.ask("DEBUG", "PAUSE-CRON", "0");
    server.awaitIdle();
    assertThat(server.onEngine(old::size)).isZero();
    assertThat(server.infoNumber("lazyfreed_objects")).isEqualTo(KEYS);
    assertThat(server.infoNumber("used_memory")).isLessThan(full / 4);
    assertThat(wire.ask("GET", "k1")).isEqualTo("$3\r\nnew\r\n");
  }

  @Test
  void sync_alsoFreesWhatAnEarlierAsyncLeft() {
    wire.ask("FLUSHALL", "ASYNC");
    wire.ask("FLUSHALL");
    assertThat(server.infoNumber("lazyfree_pending_objects")).isZero();
  }

  @Test
  void async_failsAWatchingTransaction() {
    wire.ask("WATCH", "k1");
    wire.ask("FLUSHDB", "ASYNC");
    wire.ask("MULTI");
    assertThat(wire.ask("EXEC")).isEqualTo("*-1\r\n");
  }

  @Test
  void flushedKeys_makeRoomForNewOnes() {
    long ceiling = server.infoNumber("used_memory") * 3 / 2;
    server.setCeiling(MemoryCeiling.fixed(ceiling, 1 << 20));
    for (int round = 0; round < 4; round++) {
      wire.ask("FLUSHALL", "ASYNC");
      populate();
      assertThat(server.infoNumber("used_memory")).isLessThan(ceiling);
    }
  }
}
