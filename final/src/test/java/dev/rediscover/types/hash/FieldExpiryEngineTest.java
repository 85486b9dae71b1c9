package dev.rediscover.types.hash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.FieldExpiry;
import dev.rediscover.collection.HashValue;
import dev.rediscover.engine.LoggedEngine;
import dev.rediscover.lessons.fixture.ManualClock;
import dev.rediscover.persistence.RdbInfo;
import dev.rediscover.persistence.RdbLoad;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.RdbSave;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.persistence.SnapshotRun;
import dev.rediscover.rdb.MemorySink;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.store.Keyspace;
import dev.rediscover.types.testing.FieldTtlCommandMaker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Field expiration in an engine whose clock and active expiration the test controls.
final class FieldExpiryEngineTest {
  private final LoggedEngine node = new LoggedEngine();

  private List<String> ask(String command) {
    return RespValues.of(node.ask(command.split(" ")));
  }

  private static void sweep(LoggedEngine engine) {
    engine.engine().beginBatch();
    engine.engine().housekeeping().expireAllDue();
  }

  /// Adds `expired` fields `e0`, `e1` ... that have expired, and `live` fields `l0`, `l1` ....
  private void fill(int expired, int live) {
    for (int i = 0; i < expired; i++) {
      ask("HSETEX h PX " + (i == expired - 1 ? 11 : 10) + " FIELDS 1 e" + i + " 7");
    }
    for (int i = 0; i < live; i++) {
      ask("HSETEX h EX 100 FIELDS 1 l" + i + " 7");
    }
    node.advance(12);
  }

  /// One engine removes every field as soon as it expires, and the other only lazily. Clients must
  /// not see a difference, and replaying either log much later must give that engine's data.
  @ParameterizedTest
  @ValueSource(ints = {0, 3, 128})
  void lazyAndActiveExpiration_agreeAndReplay(int listpackEntries) {
    Random random = new Random(listpackEntries);
    LoggedEngine eager = new LoggedEngine();
    node.limits().hashEntries(listpackEntries);
    var maker =
        new FieldTtlCommandMaker(random, () -> node.engine().nowMillis() + random.nextInt(-5, 90));
    for (int i = 0; i < 10_000; i++) {
      String[] command = maker.next();
      if (!command[0].startsWith("H")) {
        // A key whose fields have all expired exists until they are removed.
        sweep(node);
      }
      assertThat(maker.comparable(command, node.ask(command)))
          .as("command %d: %s", i, List.of(command))
          .isEqualTo(maker.comparable(command, eager.ask(command)));
      int millis = random.nextInt(4);
      node.advance(millis);
      eager.advance(millis);
      sweep(eager);
      assertScheduleIsExact(eager);
    }
    assertThat(node.engine().expiredFields()).isGreaterThan(300);
    for (LoggedEngine primary : List.of(node, eager)) {
      LoggedEngine replica = new LoggedEngine();
      replica.advance(86_400_000);
      replica.replay(primary.stream());
      assertThat(replica.contents()).isEqualTo(primary.contents());
    }
  }

  private static void assertScheduleIsExact(LoggedEngine engine) {
    for (int i = 0; i < 2; i++) {
      Keyspace keyspace = engine.engine().databases().get(i);
      List<Long> earliest = new ArrayList<>();
      keyspace.forEach(handle -> {
        if (keyspace.object(handle) instanceof HashValue hash && hash.hasDeadlines()) {
          earliest.add(hash.earliestDeadline());
        }
      });
      assertThat(earliest)
          .hasSize(FieldExpiry.of(keyspace).hashCount())
          .allMatch(deadline -> deadline >= engine.engine().nowMillis());
    }
  }

  @Test
  void relativeTimes_areRoundedUp_andAFieldLivesThroughItsDeadline() {
    ask("HSET h a 1 b 2 c 3");
    assertThat(ask("HEXPIRE h 2 FIELDS 2 a x")).containsExactly("1", "-2");
    assertThat(ask("HPEXPIRE h 1001 FIELDS 1 b")).containsExactly("1");
    assertThat(ask("HTTL h FIELDS 4 a b c x")).containsExactly("2", "2", "-1", "-2");
    assertThat(ask("HEXPIRETIME h FIELDS 1 b"))
        .containsExactly("" + (ManualClock.START / 1000 + 2));
    assertThat(ask("OBJECT ENCODING h")).containsExactly("listpackex");
    node.advance(1001);
    assertThat(ask("HPTTL h FIELDS 2 a b")).containsExactly("999", "0");
    node.advance(1);
    assertThat(ask("HPTTL h FIELDS 2 a b")).containsExactly("998", "-2");
    assertThat(ask("HPEXPIRE h 0 FIELDS 1 a")).containsExactly("2");
    assertThat(ask("OBJECT ENCODING h")).containsExactly("listpack");
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 300, 2_000})
  void replica_hidesExpiredFieldsFromEveryRead_andRemovesNone(int expired) {
    fill(expired, 12);
    ask("RPUSH list h");
    node.engine().housekeeping().follow(true);
    List<String> live = IntStream.range(0, 12).mapToObj(i -> "l" + i).toList();
    sweep(node);
    assertThat(ask("HLEN h")).containsExactly("12");
    assertThat(ask("HKEYS h")).containsExactlyInAnyOrderElementsOf(live);
    assertThat(ask("HVALS h")).hasSize(12);
    assertThat(ask("HGETALL h")).hasSize(24);
    assertThat(ask("HMGET h e0 l0")).containsExactly("7");
    assertThat(ask("HGET h e0")).isEmpty();
    assertThat(ask("HEXISTS h e0")).containsExactly("0");
    assertThat(ask("HSTRLEN h e0")).containsExactly("0");
    assertThat(ask("HTTL h FIELDS 1 e0")).containsExactly("-2");
    assertThat(ask("SORT_RO list BY nosort GET *->e0 GET *->l0")).containsExactly("7");
    assertThat(ask("HSCAN h 0 COUNT 100000 NOVALUES")).hasSize(13).containsAll(live);
    assertThat(ask("HRANDFIELD h")).hasSize(1).isSubsetOf(live);
    assertThat(ask("HRANDFIELD h -50")).hasSize(50).isSubsetOf(live);
    for (int count : new int[] {3, 8, 50}) {
      assertThat(ask("HRANDFIELD h " + count))
          .hasSize(Math.min(count, 12))
          .doesNotHaveDuplicates()
          .isSubsetOf(live);
    }
    node.advance(100_000);
    assertThat(ask("HRANDFIELD h")).isEmpty();
    assertThat(ask("HRANDFIELD h -5")).isEmpty();
    assertThat(node.engine().expiredFields()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HSET h e999 1 = 1",
        "HSETNX h e999 1 = 1",
        "HINCRBY h e999 1 = 1",
        "HINCRBYFLOAT h e999 1 = 1",
        "HSETEX h FNX KEEPTTL FIELDS 1 e999 1 = 1",
        "HDEL h e999 = 0",
        "HEXPIRE h 5 FIELDS 1 e999 = -2",
        "HPERSIST h FIELDS 1 e999 = -2",
        "HGETEX h PERSIST FIELDS 2 e999 l0 = 7",
        "HGETDEL h FIELDS 2 e999 l0 = 7"
      })
  void write_removesOneBatchAndTheFieldThatItNames(String commandAndReply) {
    fill(1_000, 1);
    String[] parts = commandAndReply.split(" = ", -1);
    assertThat(ask(parts[0])).containsExactly(parts[1]);
    assertThat(node.engine().expiredFields()).isEqualTo(FieldExpiry.BATCH_FIELDS + 1);
    LoggedEngine replica = new LoggedEngine();
    replica.replay(node.stream());
    assertThat(replica.contents()).isEqualTo(node.contents());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DEL h",
        "SET h v",
        "SET h v KEEPTTL",
        "FLUSHALL",
        "FLUSHALL ASYNC",
        "HPERSIST h FIELDS 1 f",
        "HSET h f v"
      })
  void hashWithoutTtls_leavesTheSchedule(String command) {
    ask("HSETEX h EX 5 FIELDS 1 f v");
    ask(command);
    assertThat(FieldExpiry.of(node.engine().databases().get(0)).hashCount()).isZero();
  }

  @Test
  void memory_countsTheTtls_untilTheyAreGone() {
    IntStream.range(0, 5_000).forEach(i -> ask("HSET h f" + i + " v"));
    long plain = node.engine().memory().usedBytes();
    IntStream.range(0, 5_000).forEach(i -> ask("HEXPIRE h 9 FIELDS 1 f" + i));
    assertThat(node.engine().memory().usedBytes() - plain).isBetween(16 * 5_000L, 20 * 5_000L);
    IntStream.range(0, 5_000).forEach(i -> ask("HPERSIST h FIELDS 1 f" + i));
    assertThat(node.engine().memory().usedBytes()).isEqualTo(plain);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void snapshot_ofAChangingHash_hasTheTtlsOfItsStart(int seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 2_000; i++) {
      ask("HSET h f" + i + " v");
      // With an odd seed, the first TTL is set while the snapshot runs.
      if (seed % 2 == 0 && i % 3 > 0) {
        ask("HPEXPIRE h " + random.nextInt(1, 3_000) + " FIELDS 1 f" + i);
      }
    }
    Map<String, String> before = node.contents();
    node.formats().largeFrom(0);
    var file = new MemorySink();
    var out = new RdbWriter(file);
    var info = new RdbInfo("7.4.0", 1, 1, false, null);
    try (var run =
        new SnapshotRun(
            node.engine().databases(), out, node.formats(), RdbSave.Uses.NONE, info, () -> false)) {
      do {
        for (int i = 0; i < 40; i++) {
          changeOneField(random);
        }
        node.advance(20);
        sweep(node);
      } while (run.step(0));
    }
    LoggedEngine loaded = new LoggedEngine();
    var in = new RdbReader(Slice.of(file.toByteArray()));
    new RdbLoad(in, loaded.engine().databases(), loaded.formats(), RdbLoad.KEEP_ALL).readAll();
    assertThat(loaded.contents()).isEqualTo(before).isNotEqualTo(node.contents());
    assertThat(Slice.of(file.toByteArray(), 0, 9).toString())
        .isEqualTo(seed % 2 == 0 ? "REDIS0012" : "REDIS0010");
  }

  private void changeOneField(Random random) {
    String field = "f" + random.nextInt(2_200);
    ask(
        switch (random.nextInt(5)) {
          case 0 -> "HSET h " + field + " w";
          case 1 -> "HDEL h " + field;
          case 2 -> "HPERSIST h FIELDS 1 " + field;
          case 3 -> "HSETEX h PX 500 FIELDS 1 " + field + " x";
          default -> "HPEXPIRE h " + random.nextInt(1, 3_000) + " FIELDS 1 " + field;
        });
  }
}
