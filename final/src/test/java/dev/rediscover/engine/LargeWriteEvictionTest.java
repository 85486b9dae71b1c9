package dev.rediscover.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.eviction.EvictionPolicy;
import dev.rediscover.eviction.EvictionSettings;
import dev.rediscover.store.Keyspace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// How many keys a large write evicts from a full cache, and when. The engine is told of log copies
/// and of clients' memory as a server would tell it.
final class LargeWriteEvictionTest {
  private static final int MB = 1 << 20;

  /// Lends 20 MiB to temporary copies, and allows a debt of 5 MiB.
  private static final int RESERVE = 40 * MB;

  private static final int AOF_COPIES = 4;
  private static final int KEYS_PER_STEP = 8000;

  private final LoggedEngine server = new LoggedEngine();
  private final Engine engine = server.engine();
  private final Keyspace keyspace = engine.databases().get(0);
  private long ceiling;

  /// Stores the keys, and puts the ceiling just above them.
  private void fill(int keys, int valueBytes) {
    server.logging(false);
    engine.housekeeping().useEviction(EvictionPolicy.ALLKEYS_LRU, EvictionSettings.DEFAULT);
    Slice value = Slice.of(new byte[valueBytes]);
    for (int i = 0; i < keys; i++) {
      keyspace.put(key(i), value);
    }
    // Later writes must be more recent, or eviction may choose one of their large values.
    server.advance(10_000);
    ceiling = used() + 1000;
    engine.budget().setCeiling(MemoryCeiling.fixed(ceiling, RESERVE));
  }

  private static Slice key(int number) {
    return Slice.of("k" + (1_000_000 + number));
  }

  private long used() {
    return engine.memory().usedBytes();
  }

  /// Returns the number of keys that the write evicts.
  private long set(String key, int bytes) {
    long before = engine.evictedKeys();
    assertThat(server.ask("SET", key, "v".repeat(bytes))).isEqualTo("+OK\r\n");
    return engine.evictedKeys() - before;
  }

  /// Returns the number of keys that one run of the periodic task evicts.
  private long tick() {
    long before = engine.evictedKeys();
    engine.beginBatch();
    engine.cron();
    return engine.evictedKeys() - before;
  }

  @Test
  void temporaryCopies_causeNoEviction() {
    fill(16_000, 1000);
    engine.admission().setLogCopies(() -> AOF_COPIES);
    engine.memory().clientBytes(2 * MB);
    engine.memory().requestBytes(2 * MB);
    assertThat(set("large", 2 * MB)).isBetween(2000L, 2500L);

    // The AOF and the connection hold their copies until the end of the turn.
    engine.budget().setBuffers(() -> 6 * MB, () -> {});
    assertThat(set("small", 1000)).isZero();
    assertThat(tick()).isZero();
  }

  @Test
  void temporaryCopiesOfATransaction_causeNoEviction() {
    fill(16_000, 1000);
    engine.admission().setLogCopies(() -> AOF_COPIES);
    server.ask("MULTI");
    server.ask("SET", "large", "v".repeat(2 * MB));
    assertThat(server.ask("EXEC")).isEqualTo("*1\r\n+OK\r\n");
    assertThat(engine.evictedKeys()).as("for the queue and the value").isBetween(4000L, 4600L);
  }

  @Test
  void temporaryCopies_takeAtMostHalfOfTheReserve_forAllServersTogether() {
    fill(16_000, 1000);
    engine.admission().setLogCopies(() -> 11);
    set("alone", 2 * MB);
    long peak = engine.memory().liveBytes() + 11 * 2 * MB;
    assertThat(peak).isBetween(ceiling + RESERVE / 3, ceiling + RESERVE / 2);

    Engine other = new LoggedEngine().engine();
    other.budget().setCeiling(engine.budget().ceiling());
    engine.housekeeping().useEviction(EvictionPolicy.NOEVICTION, EvictionSettings.DEFAULT);
    assertThat(server.ask("SET", "shared", "v".repeat(2 * MB))).startsWith("-OOM ");
    other.budget().close();
    set("shared", 2 * MB);
  }

  @Test
  void largeEviction_isSpreadOverSteps() {
    fill(120_000, 16);
    assertThat(set("large", 2 * MB)).isEqualTo(KEYS_PER_STEP);
    assertThat(set("small", 16)).as("a small write does not repay the debt").isLessThan(10);
    for (int i = 0; i < 12; i++) {
      assertThat(tick()).isLessThanOrEqualTo(KEYS_PER_STEP);
    }
    assertThat(used()).isLessThanOrEqualTo(ceiling);
  }

  @Test
  void debt_doesNotAdmitWritesOnceEvictionIsOff() {
    fill(120_000, 16);
    set("large", 2 * MB);
    engine.housekeeping().useEviction(EvictionPolicy.NOEVICTION, EvictionSettings.DEFAULT);
    tick();
    assertThat(server.ask("SET", "small", "v")).startsWith("-OOM ");
  }

  @Test
  void sustainedLargeWrites_doNotOutrunEvictionAtTheCeiling() {
    fill(130_000, 100);
    for (int i = 0; i < 6; i++) {
      set("large" + i, 2 * MB);
      assertThat(used()).isLessThan(ceiling + RESERVE / 8);
    }
  }

  @Test
  void sustainedLargeWrites_doNotOutrunEvictionAtMaxmemory() {
    fill(100_000, 100);
    engine.budget().setCeiling(MemoryCeiling.fixed(1L << 40, RESERVE));
    engine.housekeeping().memoryLimit().setMaxBytes(ceiling);
    for (int i = 0; i < 8; i++) {
      set("large" + i, MB);
      assertThat(used()).isLessThan(ceiling + 4 * MB);
    }
    assertThat(tick()).isEqualTo(KEYS_PER_STEP);
    assertThat(server.ask("EXISTS", "large0", "large1", "large2")).isEqualTo(":3\r\n");
  }

  @Test
  void clientBuffers_causeOneBatchOfEvictionsPerTickAtMaxmemory_butALargeRequestNone() {
    fill(16_000, 1000);
    engine.budget().setCeiling(MemoryCeiling.fixed(1L << 40, RESERVE));
    engine.housekeeping().memoryLimit().setMaxBytes(ceiling);
    engine.memory().clientBytes(8 * MB);
    engine.memory().requestBytes(8 * MB);
    assertThat(tick()).isZero();
    engine.memory().requestBytes(0);
    assertThat(tick()).isEqualTo(500);
  }

  @Test
  void longEviction_returnsPagesToTheHeap_whileItsDeletionsFillTheLogs() {
    fill(80_000, 200);
    engine.housekeeping().useEviction(EvictionPolicy.ALLKEYS_RANDOM, EvictionSettings.DEFAULT);
    engine.budget().setCeiling(MemoryCeiling.fixed(ceiling, 26 * MB));
    engine.admission().setLogCopies(() -> 2);
    LongAccumulator peak = new LongAccumulator(Math::max, 0);
    LongSupplier buffers =
        () -> {
          long bytes = 100 * engine.evictedKeys();
          peak.accumulate(engine.memory().liveBytes() + bytes);
          return bytes;
        };
    engine.budget().setBuffers(buffers, () -> {});
    assertThat(set("large", 4 * MB)).isGreaterThan(40_000);
    assertThat(peak.get()).isLessThan(ceiling + 3 * MB);
  }

  @Test
  void longEviction_stopsEarlyIfItsDeletionsWillNotFit() {
    fill(40_000, 200);
    engine.admission().setLogCopies(() -> 11);
    engine.budget().setBuffers(() -> 2000 * engine.evictedKeys(), () -> {});
    engine.budget().setUnsent(() -> 2000 * engine.evictedKeys());

    assertThat(server.ask("SET", "large", "v".repeat(2 * MB))).startsWith("-OOM ");

    assertThat(engine.evictedKeys()).isLessThanOrEqualTo(500);
    set("small", 16);
  }

  /// A key frees less than its DEL takes, and the backlog hides the first megabyte of DELs.
  @Test
  void evictionThatWouldLoseGround_endsAfterOneBatch() {
    fill(400_000, 8);
    engine.admission().setLogCopies(() -> 22);
    LongSupplier unsent = () -> 60 * engine.evictedKeys() - MB;
    engine.budget().setBuffers(() -> Math.max(0, unsent.getAsLong()), () -> {});
    engine.budget().setUnsent(unsent);

    assertThat(server.ask("SET", "large", "v".repeat(MB))).startsWith("-OOM ");

    assertThat(engine.evictedKeys()).isLessThanOrEqualTo(500);
    set("half as large", MB / 2);
  }

  @Test
  void deletionsThatAStalledLogHolds_areBounded_butSmallWritesContinue() {
    fill(40_000, 200);
    engine.admission().setLogCopies(() -> AOF_COPIES);
    engine.budget().setBuffers(() -> 2000 * engine.evictedKeys(), () -> {});

    for (int i = 0; i < 30; i++) {
      server.ask("SET", "large" + i, "v".repeat(MB / 4));
    }

    assertThat(2000 * engine.evictedKeys()).isBetween(RESERVE / 4L, RESERVE / 2L + MB);
    set("small", 16);
  }

  @Test
  void longEviction_continuesIfTheLogCanBeDrained() {
    fill(60_000, 200);
    engine.admission().setLogCopies(() -> 6);
    AtomicLong drainedKeys = new AtomicLong();
    engine.budget().setBuffers(() -> 2000 * (engine.evictedKeys() - drainedKeys.get()), () -> {});
    engine.budget().setAofLimit(_ -> drainedKeys.set(engine.evictedKeys()));

    assertThat(2000 * set("large", 4 * MB)).isGreaterThan(RESERVE);
  }

  @Test
  void defragmentation_movesOnlyAsMuchAsItReclaims() {
    int keys = 50_000;
    fill(keys, 100);
    // Values that were replaced in random order lie in other pages than their neighbors' values.
    List<Integer> order = new ArrayList<>(IntStream.range(0, keys).boxed().toList());
    Collections.shuffle(order, new Random(1));
    order.forEach(i -> keyspace.put(key(i), Slice.of(new byte[120])));
    int removed = keys / 20;
    IntStream.range(0, removed).forEach(i -> server.ask("DEL", "k" + (1_000_000 + i)));
    List<byte[]> pages = IntStream.range(removed, keys).mapToObj(this::pageOf).toList();

    assertThat(engine.keyspaces().defragment(2L * keys, 0)).isTrue();

    @SuppressWarnings("ReferenceEquality") // A page is identified by its array.
    long moved =
        IntStream.range(removed, keys).filter(i -> pageOf(i) != pages.get(i - removed)).count();
    assertThat(moved).isBetween(1L, 2L * removed);
    assertThat(engine.memory().freeCellBytes()).isLessThan(80 << 10);
  }

  private byte[] pageOf(int number) {
    return keyspace.string(keyspace.record(key(number)), new Slice()).array();
  }
}
