package dev.rediscover.engine;

import static dev.rediscover.engine.Survivors.COUNT;
import static dev.rediscover.engine.Survivors.PEAK;
import static dev.rediscover.engine.Survivors.assertFair;
import static dev.rediscover.engine.Survivors.runEach;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.FieldExpiry;
import dev.rediscover.eviction.EvictionPolicy;
import dev.rediscover.eviction.EvictionSettings;
import dev.rediscover.eviction.ExactLru;
import dev.rediscover.lessons.board.Layers;
import dev.rediscover.persistence.RdbInfo;
import dev.rediscover.persistence.RdbLoad;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.RdbSave;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.persistence.SnapshotRun;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.sharding.Slots;
import dev.rediscover.store.ByteArena;
import dev.rediscover.store.Keyspace;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A keyspace that has grown and was drained costs about as much as one that has never been large,
/// and everything that refers to its keys by handle follows them when they move.
class DrainedKeyspaceTest {
  private final LoggedEngine node = new LoggedEngine(true);
  private final Engine engine = node.engine();
  private final Keyspace keyspace = engine.databases().get(0);

  @BeforeEach
  void requireTheReference() {
    assumeTrue(Layers.ofThisRun().mine().isEmpty());
    node.logging(false);
  }

  private void growAndDrain(String add, Survivors survivors) {
    runEach(node, add, IntStream.range(0, PEAK));
    runEach(node, "DEL k#", survivors.removed());
    engine.beginBatch();
  }

  /// Each call has a time limit but makes progress, so this is enough on a machine of any speed.
  private void runBackgroundWork() {
    for (int i = 0; i < 2_000; i++) {
      engine.cron();
    }
  }

  private String key(int handle) {
    return keyspace.key(handle, new Slice()).toString();
  }

  private static List<String> names(IntStream numbers) {
    return numbers.mapToObj(number -> "k" + number).toList();
  }

  @ParameterizedTest
  @EnumSource
  void randomKeys_areFairAndCheap(Survivors survivors) {
    growAndDrain("SET k# v", survivors);
    assertThat(assertFair(random -> key(keyspace.random(random)))).isLessThan(3);
    assertThat(keyspace.highestRecord()).as("handles to walk").isLessThan(2 * COUNT);
    keyspace.checkInvariants();
  }

  @ParameterizedTest
  @EnumSource
  void grownDrainedAndRefilledWithAnotherSize_holdsNoMemoryOfThePeak(Survivors survivors) {
    var neverLarge = new LoggedEngine(true);
    for (String add :
        List.of("SET k# " + "v".repeat(60) + " EX 1#", "HSET k# f " + "v".repeat(40))) {
      node.run("FLUSHALL");
      neverLarge.run("FLUSHALL");
      growAndDrain(add, survivors);
      runEach(neverLarge, add, survivors.kept());
      runBackgroundWork();
      for (LoggedEngine each : List.of(node, neverLarge)) {
        runEach(each, "SET large# " + "v".repeat(1_000), IntStream.range(0, 500));
      }
      MemoryUse expected = neverLarge.engine().memory();
      assertThat(node.contents()).isEqualTo(neverLarge.contents());
      assertThat(engine.memory().usedBytes() - expected.usedBytes()).isBetween(-8_000L, 8_000L);
      assertThat(engine.memory().liveBytes() - expected.liveBytes())
          .isLessThan(2L * ByteArena.PAGE_BYTES);
    }
  }

  @Test
  void scatteredMembersOfACollection_doNotPinTheirPages() {
    String member = "m".repeat(60) + "#";
    runEach(node, "ZADD c # " + member, IntStream.range(0, PEAK));
    runEach(node, "ZREM c " + member, Survivors.SCATTERED.removed());
    Map<String, String> before = node.contents();
    runBackgroundWork();
    assertThat(engine.memory().freeCellBytes()).isLessThan(3L * ByteArena.PAGE_BYTES);
    assertThat(node.contents()).isEqualTo(before);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NOEVICTION")
  void everyPolicy_evictsDownToALowerLimit_andKeepsItsShare(EvictionPolicy policy) {
    engine.housekeeping().useEviction(policy, EvictionSettings.DEFAULT);
    long empty = engine.memory().usedBytes();
    runEach(node, "SET k# v EX 1#", IntStream.range(0, PEAK));
    long limit = empty + (engine.memory().usedBytes() - empty) / 10;
    engine.housekeeping().memoryLimit().setMaxBytes(limit);
    runEach(node, "SET new# v EX 1#", IntStream.range(0, PEAK / 2));
    engine.beginBatch();

    assertThat(keyspace.size()).isBetween(PEAK / 16, PEAK / 9);
    assertThat(keyspace.highestRecord()).isLessThan(2 * keyspace.size());
    assertThat(engine.memory().usedBytes()).isLessThan(limit + 1_000);
    keyspace.checkInvariants();
  }

  @ParameterizedTest
  @EnumSource
  void exactLru_keepsItsOrder(Survivors survivors) {
    engine
        .housekeeping()
        .useEviction(EvictionPolicy.ALLKEYS_LRU, EvictionSettings.DEFAULT.withExactLru(true));
    growAndDrain("SET k# v", survivors);
    var list = (ExactLru) engine.housekeeping().memoryLimit().evictionOf(keyspace);
    list.checkInvariants();
    List<String> order = new ArrayList<>();
    for (int at = list.newest(); at != Keyspace.NONE; at = list.older(at)) {
      order.addFirst(key(at));
    }
    assertThat(order).isEqualTo(names(survivors.kept()));
  }

  @Test
  void lfu_keepsItsCounters() {
    engine.housekeeping().useEviction(EvictionPolicy.ALLKEYS_LFU, EvictionSettings.DEFAULT);
    var policy = engine.housekeeping().memoryLimit().evictionOf(keyspace);
    runEach(node, "SET k# v", IntStream.range(0, PEAK));
    Slice newest = Slice.of("k" + (PEAK - 1));
    policy.noteFrequency(keyspace.record(newest), 99);
    runEach(node, "DEL k#", Survivors.NEWEST.removed());
    assertThat(policy.frequency(keyspace.record(newest))).isEqualTo(99);
  }

  @ParameterizedTest
  @EnumSource
  void slotIndex_listsEachKeyOnce(Survivors survivors) {
    IntStream.range(0, PEAK).forEach(i -> node.run("SET {" + i % 7 + "}" + i + " v"));
    survivors.removed().forEach(i -> node.run("DEL {" + i % 7 + "}" + i));
    List<String> listed = new ArrayList<>();
    for (int slot = 0; slot < Slots.COUNT; slot++) {
      SlotIndex.of(keyspace).forEach(slot, PEAK, handle -> listed.add(key(handle)));
    }
    assertThat(listed)
        .containsExactlyInAnyOrderElementsOf(
            survivors.kept().mapToObj(i -> "{" + i % 7 + "}" + i).toList());
  }

  @ParameterizedTest
  @EnumSource
  void keysAndFields_stillExpireActively(Survivors survivors) {
    for (String add : List.of("SET k# v EX 100", "HSETEX k# EX 100 FIELDS 1 f v")) {
      growAndDrain(add, survivors);
      assertThat(keyspace.expiry().size() + FieldExpiry.of(keyspace).hashCount()).isEqualTo(COUNT);
      node.advance(99_000);
      engine.beginBatch();
      runBackgroundWork();
      assertThat(keyspace.size()).isEqualTo(COUNT);
      node.advance(2_000);
      engine.beginBatch();
      runBackgroundWork();
      assertThat(keyspace.size()).isZero();
    }
  }

  @Test
  void replica_expiresOnlyTheDeadlinesOfItsOwnClients() {
    runEach(node, "SET k# v EX 100", IntStream.range(0, PEAK));
    engine.housekeeping().follow(true);
    node.run("EXPIRE k" + (PEAK - 1) + " 50");
    runEach(node, "DEL k#", Survivors.NEWEST.removed());
    node.advance(200_000);
    engine.beginBatch();
    engine.cron();
    assertThat(keyspace.size()).isEqualTo(COUNT - 1);
    assertThat(keyspace.record(Slice.of("k" + (PEAK - 1)))).isEqualTo(Keyspace.NONE);
  }

  @Test
  void scan_duringADrain_returnsEverySurvivor() {
    runEach(node, "SET k# v", IntStream.range(0, PEAK));
    var removed = Survivors.NEWEST.removed().iterator();
    Set<String> seen = new HashSet<>();
    String cursor = "0";
    do {
      List<String> reply = RespValues.of(node.ask("SCAN", cursor));
      cursor = reply.getFirst();
      seen.addAll(reply.subList(1, reply.size()));
      for (int i = 0; i < 100 && removed.hasNext(); i++) {
        node.run("DEL k" + removed.nextInt());
      }
    } while (!cursor.equals("0"));
    assertThat(keyspace.size()).isEqualTo(COUNT);
    assertThat(seen).containsAll(names(Survivors.NEWEST.kept()));
  }

  @ParameterizedTest
  @EnumSource
  void drainDuringASnapshot_isCountedAndFair_andIsCompactedAfterwards(Survivors survivors) {
    runEach(node, "SET k# v", IntStream.range(0, PEAK));
    assertSnapshotIsUnaffectedBy(() -> {
      runEach(node, "DEL k#", survivors.removed());
      runBackgroundWork();
      assertFair(random -> key(keyspace.random(random)));
      assertThat(engine.memory().usedBytes() - engine.memory().startBytes())
          .isGreaterThan((long) keyspace.highestRecord() * keyspace.recordBytes());
    });
    runBackgroundWork();
    assertThat(keyspace.highestRecord()).isLessThan(2 * COUNT);
    assertThat(engine.memory().usedBytes() - engine.memory().startBytes()).isLessThan(10_000);
  }

  @ParameterizedTest
  @EnumSource
  void collectionsDrainedDuringASnapshot_areSavedWhole(Survivors survivors) {
    for (String add : List.of("SADD s m#", "ZADD z # m#", "HSETEX h EX 1# FIELDS 1 m# #")) {
      runEach(node, add, IntStream.range(0, PEAK));
    }
    assertSnapshotIsUnaffectedBy(() -> {
      for (String remove : List.of("SREM s m#", "ZREM z m#", "HDEL h m#")) {
        runEach(node, remove, survivors.removed());
      }
      runBackgroundWork();
    });
  }

  private void assertSnapshotIsUnaffectedBy(Runnable changes) {
    Map<String, String> before = node.contents();
    var file = new ByteArrayOutputStream();
    var out =
        new RdbWriter((chunk, length) -> {
          file.write(chunk, 0, length);
          return chunk;
        });
    var info = new RdbInfo("7.0.15", 1, 1, false, null);
    try (var run =
        new SnapshotRun(
            engine.databases(), out, node.formats(), RdbSave.Uses.NONE, info, () -> false)) {
      for (int i = 0; i < 100; i++) {
        assertThat(run.step(0)).isTrue();
      }
      changes.run();
      run.finish();
    }
    var loaded = new LoggedEngine();
    var reader = new RdbReader(Slice.of(file.toByteArray()));
    new RdbLoad(reader, loaded.engine().databases(), loaded.formats(), RdbLoad.KEEP_ALL).readAll();
    assertThat(loaded.contents().equals(before)).as("the snapshot has the old contents").isTrue();
  }
}
