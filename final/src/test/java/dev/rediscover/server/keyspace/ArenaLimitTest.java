package dev.rediscover.server.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.store.ByteArena;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Writes at the arena's two limits, scaled down: the pages and the cells that it can address.
@Timeout(180)
final class ArenaLimitTest {
  private static final String OK = "+OK\r\n";
  private static final int PAGES = 16;
  private static final int CELLS = 1024;
  private static final int UNLIMITED = Integer.MAX_VALUE;

  @TempDir Path folder;

  private RunningServer start(int pages, int cells, String... settings) {
    Stream<String> common = Stream.of("dir", folder.toString(), "repl-diskless-sync-delay", "0");
    RunningServer server =
        RunningServer.started(Stream.concat(common, Stream.of(settings)).toArray(String[]::new));
    limit(server, pages, cells);
    return server;
  }

  private static void limit(RunningServer server, int pages, int cells) {
    server.runOnEngine(() -> server.node().engine.memory().arena().setLimits(pages, cells));
  }

  /// Returns a command followed by ten pairs of a name and a value of up to 1,000 bytes.
  private static String[] tenPairs(Random random, String... command) {
    List<String> words = new ArrayList<>(List.of(command));
    for (int i = 0; i < 10; i++) {
      words.add("key:" + random.nextInt(1_000_000));
      words.add("v".repeat(100 + random.nextInt(900)));
    }
    return words.toArray(String[]::new);
  }

  /// Writes about 1 MiB in cells of 20 sizes, which takes more than `PAGES` pages.
  private static void write(Wire wire, int seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 100; i++) {
      assertThat(wire.ask(tenPairs(random, "MSET"))).isEqualTo(OK);
      assertThat(wire.ask(tenPairs(random, "HSET", "hash"))).startsWith(":");
    }
  }

  private static void addMembers(Wire wire, int count) {
    for (int i = 0; i < count; i += 4) {
      assertThat(wire.ask("SADD", "set", "a" + i, "b" + i, "c" + i, "d" + i)).isEqualTo(":4\r\n");
    }
  }

  /// Adds keys until a write is refused.
  private static void fill(Wire wire) {
    for (int i = 0; wire.ask("SET", "fill:" + i, "v").equals(OK); i++) {
      assertThat(i).isLessThan(CELLS);
    }
  }

  private static void assertAofMatches(RunningServer server, Wire wire) {
    String digest = wire.ask("DEBUG", "DIGEST");
    assertThat(wire.ask("DEBUG", "LOADAOF")).isEqualTo(OK);
    assertThat(wire.ask("DEBUG", "DIGEST")).isEqualTo(digest);
    assertThat(server.death()).isNull();
  }

  @Test
  void withoutFreePages_cellsKeepTheirContent_andAreAccountedFor() {
    ByteArena arena = new ByteArena();
    arena.setLimits(2, UNLIMITED);
    Random random = new Random(1);
    List<Integer> live = new ArrayList<>();
    for (int step = 0; step < 20_000; step++) {
      int size = 1 + random.nextInt(random.nextInt(20) == 0 ? 10_000 : 100);
      int cell = arena.allocate(size);
      assertThat(arena.capacity(cell)).isBetween(size, size + 7 + size / 7);
      arena.array(cell)[arena.offset(cell) + arena.capacity(cell) - 1] = (byte) cell;
      live.add(cell);
      if (random.nextBoolean()) {
        free(arena, live.remove(/* index */ random.nextInt(live.size())));
      }
    }
    assertThat(arena.cells()).isEqualTo(live.size());
    assertThat(arena.usedBytes()).isEqualTo(live.stream().mapToLong(arena::costBytes).sum());
    live.forEach(cell -> free(arena, cell));
    assertThat(arena.cells()).isZero();
    assertThat(arena.usedBytes()).isZero();
  }

  private static void free(ByteArena arena, int cell) {
    assertThat(arena.array(cell)[arena.offset(cell) + arena.capacity(cell) - 1])
        .isEqualTo((byte) cell);
    arena.free(cell);
  }

  @Test
  void withoutFreePages_writesAreStoredLoggedAndLoaded() {
    try (RunningServer server = start(PAGES, UNLIMITED, "appendonly", "yes");
        Wire wire = server.connect()) {
      write(wire, 1);
      assertAofMatches(server, wire);
      String digest = wire.ask("DEBUG", "DIGEST");
      assertThat(wire.ask("DEBUG", "RELOAD")).isEqualTo(OK);
      assertThat(wire.ask("DEBUG", "DIGEST")).isEqualTo(digest);
    }
  }

  @Test
  void fragmentedPages_doNotKeepACacheFromReachingMaxmemory() {
    long maxmemory = PAGES * ByteArena.PAGE_BYTES * 87L / 100;
    try (RunningServer server =
            start(
                PAGES, UNLIMITED, "maxmemory", "" + maxmemory, "maxmemory-policy", "allkeys-lru");
        Wire wire = server.connect()) {
      Random random = new Random(1);
      for (int i = 0; i < 400; i++) {
        assertThat(wire.ask(tenPairs(random, "MSET"))).isEqualTo(OK);
      }
      assertThat(Long.parseLong(server.info("evicted_keys"))).isPositive();
      assertThat(server.onEngine(() -> server.node().engine.memory().arena().usedBytes()))
          .isBetween(maxmemory / 2, maxmemory + 20_000);
    }
  }

  @Test
  void replicaWithoutFreePages_holdsWhatItsPrimaryHolds() {
    try (RunningServer primary = start(UNLIMITED, UNLIMITED);
        RunningServer replica = start(1, UNLIMITED, "dbfilename", "replica.rdb");
        Wire wire = primary.connect();
        Wire toReplica = replica.connect()) {
      write(wire, 1);
      toReplica.ask("REPLICAOF", "127.0.0.1", "" + primary.port());
      assertThat(wire.ask("WAIT", "1", "0")).isEqualTo(":1\r\n");
      write(wire, 2);
      assertThat(wire.ask("WAIT", "1", "0")).isEqualTo(":1\r\n");
      assertThat(toReplica.ask("DEBUG", "DIGEST")).isEqualTo(wire.ask("DEBUG", "DIGEST"));
    }
  }

  @Test
  void withoutFreeCells_writesAreRefusedBeforeTheyChangeAnything() {
    try (RunningServer server = start(0, CELLS, "appendonly", "yes");
        Wire wire = server.connect()) {
      addMembers(wire, 200);
      fill(wire);
      String digest = wire.ask("DEBUG", "DIGEST");
      for (String command :
          List.of(
              "MSET fill:0 new a 1 b 2",
              "COPY set copy",
              "SUNIONSTORE union set",
              "EVAL redis.call('SET','a',1) 0")) {
        assertThat(wire.ask(command.split(" "))).as(command).startsWith("-OOM ");
      }
      wire.ask("MULTI");
      wire.ask("DEL", "fill:0");
      wire.ask("COPY", "set", "copy");
      assertThat(wire.ask("EXEC")).startsWith("-EXECABORT");
      assertThat(wire.ask("DEBUG", "DIGEST")).isEqualTo(digest);
      assertThat(wire.ask("DEL", "set")).isEqualTo(":1\r\n");
      assertThat(wire.ask("MSET", "a", "1", "b", "2")).isEqualTo(OK);

      String endless = "for i = 1, 1e9 do redis.call('SET', i, i) end";
      assertThat(wire.ask("EVAL", endless, "0")).startsWith("-ERR Script stopped after a write");
      assertAofMatches(server, wire);
    }
  }

  @Test
  void withoutFreeCells_aCacheEvictsOnlyWhatItMust() {
    try (RunningServer server =
            start(1, CELLS, "appendonly", "yes", "maxmemory-policy", "allkeys-lru");
        Wire wire = server.connect()) {
      for (int i = 0; i < CELLS; i++) {
        assertThat(wire.ask("MSET", "a" + i, "1", "b" + i, "2")).isEqualTo(OK);
      }
      assertThat(server.onEngine(() -> server.node().engine.databases().size()))
          .isBetween(CELLS * 3L / 4, CELLS * 7L / 8);
      assertAofMatches(server, wire);
    }
  }

  @Test
  void deletedCollections_takeNoCellsFromReplicationOrLoading() {
    try (RunningServer primary = start(0, CELLS, "appendonly", "yes");
        RunningServer replica = start(0, CELLS, "dbfilename", "replica.rdb");
        Wire wire = primary.connect();
        Wire toReplica = replica.connect()) {
      toReplica.ask("REPLICAOF", "127.0.0.1", "" + primary.port());
      wire.ask("SET", "first", "1");
      wire.ask("WAIT", "1", "0");
      toReplica.ask("DEBUG", "PAUSE-CRON", "1");
      for (int round = 0; round < 3; round++) {
        wire.ask("DEL", "set");
        addMembers(wire, 700);
      }
      assertThat(wire.ask("WAIT", "1", "0")).isEqualTo(":1\r\n");
      assertThat(toReplica.ask("SCARD", "set")).isEqualTo(":700\r\n");
      assertAofMatches(primary, wire);
      assertThat(wire.ask("DEBUG", "RELOAD")).isEqualTo(OK);
    }
  }

  @Test
  void fullResync_freesTheCollectionsThatItReplaces() {
    try (RunningServer primary = start(UNLIMITED, UNLIMITED);
        RunningServer replica = start(UNLIMITED, UNLIMITED, "repl-diskless-load", "swapdb");
        Wire toReplica = replica.connect()) {
      addMembers(toReplica, 700);
      toReplica.ask("REPLICAOF", "127.0.0.1", "" + primary.port());
      replica.await(
          "all cells are free", () -> replica.node().engine.memory().arena().cells() == 0);
    }
  }

  @Test
  void replicaWithTooFewCells_stopsInsteadOfSkippingKeys() {
    try (RunningServer primary = start(UNLIMITED, UNLIMITED);
        Wire wire = primary.connect()) {
      wire.ask(tenPairs(new Random(1), "MSET"));
      try (RunningServer replica = start(0, 2, "dbfilename", "replica.rdb", "key-load-delay", "1");
          Wire toReplica = replica.connect()) {
        toReplica.ask("REPLICAOF", "127.0.0.1", "" + primary.port());
        assertThat(replica.awaitDeath()).startsWith("Internal error in the middle of a write");
      }
      try (RunningServer larger = start(UNLIMITED, UNLIMITED, "dbfilename", "replica.rdb");
          Wire toLarger = larger.connect()) {
        toLarger.ask("REPLICAOF", "127.0.0.1", "" + primary.port());
        String digest = wire.ask("DEBUG", "DIGEST");
        Poll.until(
            "the replica has all keys", () -> toLarger.ask("DEBUG", "DIGEST").equals(digest));
      }
    }
  }

  @Test
  void raftGroup_refusesWritesAtTheLeader_andEveryMemberHoldsTheRest() throws IOException {
    try (RaftGroup group =
        new RaftGroup(folder, 3, "raft-election-timeout", RaftGroup.STABLE_TIMEOUT)) {
      int leader = group.leader();
      for (int i = 0; i < group.size(); i++) {
        limit(group.server(i), i == leader ? 1 : 0, 64);
      }
      try (Wire wire = group.server(leader).connect()) {
        fill(wire);
        assertThat(wire.ask("MSET", "fill:0", "new", "a", "1")).startsWith("-OOM ");
        String digest = wire.ask("DEBUG", "DIGEST");
        for (int i = 0; i < group.size(); i++) {
          group.awaitOld(i, digest, "DEBUG", "DIGEST");
          assertThat(group.server(i).death()).isNull();
        }
      }
    }
  }
}
