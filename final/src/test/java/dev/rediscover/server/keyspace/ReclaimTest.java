package dev.rediscover.server.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.persistence.ReplaySession;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import dev.rediscover.server.raft.shards.RaftShards;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.sharding.SlotSet;
import dev.rediscover.sharding.Slots;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Deleted collections and flushed keys are freed by whatever needs their memory. The ceiling holds
/// one data set but not two, and the periodic task is paused, so it cannot free anything.
@Timeout(120)
final class ReclaimTest {
  private static final long CEILING = 7 << 20;
  private static final long RESERVE = 1 << 20;

  /// About 5 MiB.
  private static final String FILL =
      """
      local pairs = {}
      for f = 1, 300 do pairs[2 * f - 1] = f; pairs[2 * f] = string.rep('v', 230) end
      for h = 1, 70 do redis.call('HSET', 'h' .. h, unpack(pairs)) end
      """;

  private static final String UNLINK =
      IntStream.rangeClosed(1, 70)
          .mapToObj(h -> "h" + h)
          .collect(Collectors.joining(" ", "UNLINK ", ""));

  /// 5 MiB in a few writes, so that freeing a fixed share per write is not enough.
  private static final List<String> REFILL =
      IntStream.range(0, 10).mapToObj(i -> "SETRANGE s" + i + " 524000 x").toList();

  @TempDir Path folder;

  private final List<AutoCloseable> opened = new ArrayList<>();
  private RunningServer server;
  private Wire wire;

  @BeforeEach
  void startServer() {
    server = start("server");
    wire = connect(server);
    server.setCeiling(MemoryCeiling.fixed(CEILING, RESERVE));
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  private RunningServer start(String name) {
    Path dir = folder.resolve(name);
    assertThat(dir.toFile().mkdir()).isTrue();
    RunningServer started =
        RunningServer.startedNow("dir", dir.toString(), "repl-diskless-sync-delay", "0");
    opened.add(started);
    return started;
  }

  private Wire connect(RunningServer to) {
    Wire connected = to.connect();
    opened.add(connected);
    return connected;
  }

  private static void fill(Wire to) {
    assertThat(to.ask("EVAL", FILL, "0")).isEqualTo("$-1\r\n");
  }

  private void fillAndPause() {
    fill(wire);
    wire.ask("DEBUG", "PAUSE-CRON", "1");
  }

  private static String removal(String name) {
    return name.equals("UNLINK") ? UNLINK : name;
  }

  /// Sends the commands in one write, so that no background work runs between them.
  private static void pipeline(Wire to, List<String> commands) {
    to.send(String.join("\r\n", commands) + "\r\n");
    commands.forEach(command -> assertThat(to.reply()).as(command).doesNotContain("-OOM", "-ERR"));
  }

  private static List<String> refillAfter(String... commands) {
    List<String> all = new ArrayList<>(List.of(commands));
    all.addAll(REFILL);
    return all;
  }

  private void assertOneDataSet(int keys) {
    assertThat(wire.ask("DBSIZE")).isEqualTo(":" + keys + "\r\n");
    assertThat(server.onEngine(() -> server.node().engine.memory().arena().usedBytes()))
        .isLessThan(CEILING + RESERVE / 4);
  }

  private void follow(RunningServer primary) {
    wire.ask("REPLICAOF", "127.0.0.1", String.valueOf(primary.port()));
    server.await("the link is up", () -> server.node().info().contains("master_link_status:up"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UNLINK", "FLUSHALL ASYNC"})
  void writes_freeWhatWasRemoved(String removal) {
    fillAndPause();
    pipeline(wire, refillAfter(removal(removal)));
    assertOneDataSet(REFILL.size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UNLINK", "FLUSHALL ASYNC"})
  void script_freesWhatItRemoved(String removal) {
    fillAndPause();
    String script =
        refillAfter(removal(removal)).stream()
            .map(command -> "redis.call('" + command.replace(" ", "','") + "')")
            .collect(Collectors.joining(" "));
    assertThat(wire.ask("EVAL", script, "0")).isEqualTo("$-1\r\n");
    assertOneDataSet(REFILL.size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UNLINK", "FLUSHALL ASYNC"})
  void replicatedTransaction_freesWhatItRemoved(String removal) {
    RunningServer primary = start("primary");
    Wire writer = connect(primary);
    fill(writer);
    follow(primary);
    wire.ask("DEBUG", "PAUSE-CRON", "1");
    List<String> transaction = refillAfter("MULTI", removal(removal));
    transaction.add("EXEC");
    pipeline(writer, transaction);
    server.await("EXEC", () -> server.node().engine.databases().size() == REFILL.size());
    assertOneDataSet(REFILL.size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UNLINK", "FLUSHDB"})
  void writes_completeASaveThatHoldsTheRemovedKeys(String removal) {
    fillAndPause();
    pipeline(wire, refillAfter("BGSAVE", removal(removal)));
    assertOneDataSet(REFILL.size());
    server.await("the save", () -> !server.node().snapshots.isSaving());
    assertThat(wire.ask("DEBUG", "RELOAD", "NOSAVE")).isEqualTo("+OK\r\n");
    assertOneDataSet(70);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UNLINK", "FLUSHDB"})
  void appliedWrites_completeASaveThatHoldsTheRemovedKeys(String removal) {
    fillAndPause();
    server.runOnEngine(() -> {
      server.node().snapshots.saveInBackground();
      for (String command : refillAfter(removal(removal))) {
        Words words = Words.of(command.split(" ", -1));
        server.node().engine.apply(words, new ReplaySession(), new RespWriter());
      }
    });
    assertOneDataSet(REFILL.size());
  }

  @ParameterizedTest
  @CsvSource({"PING, RELOAD", "BGREWRITEAOF, RELOAD", "BGSAVE, RELOAD NOSAVE"})
  void debugReload_freesTheOldDataSet(String before, String reload) {
    fillAndPause();
    wire.ask("SAVE");
    pipeline(wire, List.of(before, "DEBUG " + reload));
    assertOneDataSet(70);
  }

  @ParameterizedTest
  @CsvSource({"disabled, no, no", "on-empty-db, yes, yes", "swapdb, yes, no"})
  void fullResync_freesTheOldDataSet(String load, String diskless, String aof) {
    RunningServer primary = start("primary");
    Wire writer = connect(primary);
    writer.ask("CONFIG", "SET", "repl-diskless-sync", diskless);
    fill(writer);
    fillAndPause();
    wire.ask("HSET", "h1", "stale", "field");
    assertThat(wire.ask("CONFIG", "SET", "repl-diskless-load", load, "appendonly", aof))
        .isEqualTo("+OK\r\n");
    follow(primary);
    assertOneDataSet(70);
    assertThat(wire.ask("DEBUG", "DIGEST")).isEqualTo(writer.ask("DEBUG", "DIGEST"));
  }

  @Test
  void shardThatSharesTheHeap_freesWithoutTheTimer() throws IOException {
    RaftGroup group = new RaftGroup(folder, 1, "raft-shards", "2");
    opened.add(group);
    group.awaitLeaders();
    RunningServer first = group.server(0);
    Wire writer = connect(first);
    assertThat(writer.ask("DEBUG", "PAUSE-CRON", "1")).isEqualTo("+OK\r\n");
    SlotSet slots = new RaftShards(2).get(0).slots();
    String key =
        IntStream.range(0, 100)
            .mapToObj(i -> "key" + i)
            .filter(each -> slots.has(Slots.of(Slice.of(each))))
            .findFirst()
            .orElseThrow();
    String fill = "for f = 1, 1000 do redis.call('SADD', KEYS[1], 'member' .. f) end";
    assertThat(writer.ask("EVAL", fill, "1", key)).isEqualTo("$-1\r\n");
    assertThat(writer.ask("UNLINK", key)).isEqualTo(":1\r\n");
    first.await("the set is freed", () -> first.node().engine.memory().arena().cells() == 0);
  }

  @Test
  void swapdb_withoutRoomForBothDataSets_loadsInPlace() {
    RunningServer primary = start("primary");
    fill(connect(primary));
    fill(wire);
    wire.ask("CONFIG", "SET", "repl-diskless-load", "swapdb", "key-load-delay", "60000000");
    wire.ask("REPLICAOF", "127.0.0.1", String.valueOf(primary.port()));
    server.await("the old keys are gone", () -> server.node().engine.databases().size() < 70);
    assertThat(server.info("loading")).isEqualTo("1");
    assertThat(server.info("async_loading")).isEqualTo("0");
  }
}
