package dev.rediscover.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.engine.admission.WriteCost;
import dev.rediscover.eviction.EvictionPolicy;
import dev.rediscover.eviction.EvictionSettings;
import dev.rediscover.persistence.RdbInfo;
import dev.rediscover.persistence.RdbLoad;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.RdbSave;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.server.testing.ActiveLog;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks the rules for memory pressure in docs/memory.md after every write, under an injected
/// ceiling. Each run ends with a load of its log and of a snapshot under the same ceiling, as at a
/// restart. `ReplicatedMemoryTest` covers nodes that already hold data when they load.
///
/// `-DmemorySeeds=200` runs more seeds, and `-Dseed` sets the first.
final class MemoryModelTest {
  private static final int CEILING = 4 << 20;
  private static final int RESERVE = 4 << 20;
  private static final int[] SIZES = {300, 1000, 2000, 4000, 6500, 20_000};

  /// A write may also have to pay for new pages and a larger table.
  private static final int ROUNDING_BYTES = 256 << 10;

  private enum Type {
    STRING,
    HASH,
    SET,
    SORTED_SET,
    LIST
  }

  private final LoggedEngine server = start();
  private final Engine engine = server.engine();
  private final List<byte[]> log = new ArrayList<>();
  private final List<String> keys = new ArrayList<>();
  private final Random random = new Random(0);

  MemoryModelTest() {
    engine.logTo((ActiveLog) (_, resp) -> log.add(resp.toBytes()));
  }

  private static LoggedEngine start() {
    LoggedEngine started = new LoggedEngine();
    started.engine().budget().setCeiling(MemoryCeiling.fixed(CEILING, RESERVE));
    return started;
  }

  static LongStream seeds() {
    long first = Long.getLong("seed", 1);
    return LongStream.range(first, first + Integer.getInteger("memorySeeds", 3));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void randomWorkload_keepsTheRules(long seed) {
    random.setSeed(seed);
    for (int phase = 0; phase < 5; phase++) {
      int size = SIZES[random.nextInt(SIZES.length)];
      use(pick(EvictionPolicy.values()));
      fill(pick(Type.values()), size, random.nextInt(CEILING / 2, CEILING), random.nextInt(101));
      switch (random.nextInt(4)) {
        case 0 -> delete(random.nextInt(100));
        case 1 -> touchInRandomOrder();
        case 2 -> mset(random.nextInt(size, CEILING), size);
        default -> server.advance(random.nextInt(100_000));
      }
      idle(random.nextBoolean() ? 0 : 20);
    }
    restart();
  }

  @Test
  void logWithChangingValueSizes_replaysUnderTheSameCeiling() {
    fill(Type.STRING, 2000, CEILING, 0);
    delete(90);
    idle(50);
    fill(Type.STRING, 4000, CEILING, 0);
    restart();
  }

  @Test
  void largerValuesInAFullCache_evictOnlyWhatTheyNeed() {
    use(EvictionPolicy.ALLKEYS_LRU);
    fill(Type.STRING, 1000, CEILING, 0);
    touchInRandomOrder();
    fill(Type.STRING, 4000, CEILING, 0);
    restart();
  }

  @Test
  void writeThatCannotFit_evictsNothing() {
    use(EvictionPolicy.VOLATILE_LRU);
    fill(Type.STRING, 1000, CEILING * 3 / 4, 10);
    assertThat(mset(CEILING / 2, 1000)).isFalse();
  }

  @Test
  void deletedValues_makeRoomWithoutIdleTime() {
    fill(Type.HASH, 1000, CEILING, 0);
    delete(70);
    assertThat(mset(CEILING / 2, 4000)).isTrue();
    restart();
  }

  private <T> T pick(T[] choices) {
    return choices[random.nextInt(choices.length)];
  }

  private void use(EvictionPolicy policy) {
    engine.housekeeping().useEviction(policy, EvictionSettings.DEFAULT);
  }

  private String newKey() {
    keys.add("k" + keys.size());
    return keys.getLast();
  }

  private void fill(Type type, int size, int bytes, int ttlPercent) {
    for (int i = 0; i < bytes / size; i++) {
      String key = newKey();
      String value = key + "v".repeat(size);
      switch (type) {
        case STRING -> write("SET", key, value);
        case HASH -> write("HSET", key, "field", value);
        case SET -> write("SADD", key, value);
        case SORTED_SET -> write("ZADD", key, "1", value);
        case LIST -> write("RPUSH", key, value);
      }
      if (random.nextInt(100) < ttlPercent) {
        write("EXPIRE", key, String.valueOf(random.nextInt(1, 100)));
      }
    }
  }

  private boolean mset(int bytes, int size) {
    List<String> words = new ArrayList<>(List.of("MSET"));
    for (int i = 0; i < bytes / size; i++) {
      Collections.addAll(words, newKey(), "v".repeat(size));
    }
    return write(words.toArray(String[]::new));
  }

  private void delete(int percent) {
    for (String key : keys) {
      if (random.nextInt(100) < percent) {
        server.ask("DEL", key);
      }
    }
  }

  private void touchInRandomOrder() {
    Collections.shuffle(keys, random);
    keys.forEach(key -> server.ask("TOUCH", key));
  }

  private void idle(int ticks) {
    for (int tick = 0; tick < ticks; tick++) {
      server.advance(100);
      engine.beginBatch();
      engine.cron();
    }
  }

  /// Runs a write, checks the rules, and returns whether it was accepted.
  private boolean write(String... words) {
    long needed = ROUNDING_BYTES;
    for (String word : words) {
      needed += word.length() * 9L / 8 + WriteCost.ELEMENT_BYTES;
    }
    long usedBefore = engine.memory().usedBytes();
    long evictedBefore = engine.evictedKeys();
    String reply = server.ask(words);
    long evicted = engine.evictedKeys() - evictedBefore;
    boolean isRefused = reply.startsWith("-");
    if (isRefused) {
      assertThat(reply).startsWith("-OOM ");
      assertThat(evicted).as("keys evicted for a refused write").isZero();
    } else if (evicted > 0) {
      assertThat(usedBefore - engine.memory().usedBytes())
          .as("bytes evicted beyond those written")
          .isLessThan(ROUNDING_BYTES + needed / 2);
    }
    if (isRefused || evicted > 0) {
      assertThat(usedBefore + needed).as("demand that found no room").isGreaterThan(CEILING);
    }
    assertFits(engine, "while serving");
    return !isRefused;
  }

  private static void assertFits(Engine of, String when) {
    assertThat(of.memory().liveBytes()).as("heap %s", when).isLessThan(CEILING + RESERVE / 3);
  }

  private void restart() {
    server.meetAll();
    LoggedEngine restarted = start();
    for (byte[] entry : log) {
      restarted.replay(entry);
      assertFits(restarted.engine(), "during the replay");
    }
    assertSameContents(restarted);

    var file = new ByteArrayOutputStream();
    var out =
        new RdbWriter((chunk, length) -> {
          file.write(chunk, 0, length);
          return chunk;
        });
    new RdbSave(out, server.formats(), RdbSave.Uses.NONE)
        .writeAll(new RdbInfo("", 0, 0, false, null), engine.databases());
    LoggedEngine loaded = start();
    var in = new RdbReader(Slice.of(file.toByteArray()));
    new RdbLoad(in, loaded.engine().databases(), loaded.formats(), RdbLoad.KEEP_ALL).readAll();
    assertFits(loaded.engine(), "after loading a snapshot");
    assertSameContents(loaded);
  }

  private void assertSameContents(LoggedEngine restarted) {
    Map<String, String> loaded = restarted.contents();
    server.contents().forEach((key, value) -> assertThat(loaded.remove(key)).isEqualTo(value));
    assertThat(loaded.keySet()).isEmpty();
  }
}
