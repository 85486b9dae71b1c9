package dev.rediscover.server.keyspace;

import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.eviction.ExactLru;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.store.Keyspace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Records get the links of the exact LRU list only when the policy needs them.
class LruLinksTest {
  private static final int KEYS = 10_000;

  @RegisterExtension final RunningServer server = new RunningServer();

  @Test
  void changeToAllKeysLru_addsEightBytesPerKey_andEvictsTheOldest(Wire wire) {
    wire.ask("SET", "oldest", "v");
    server.clock().advance(10_000);
    fill(wire);
    long before = integer(wire.ask("MEMORY", "USAGE", "key1"));

    wire.ask("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
    assertThat(integer(wire.ask("MEMORY", "USAGE", "key1"))).isEqualTo(before + 8);
    assertThat(integer(wire.ask("OBJECT", "IDLETIME", "oldest"))).isEqualTo(10);
    assertThat(wire.ask("GET", "key9999")).isEqualTo("$4\r\n9999\r\n");

    wire.ask("CONFIG", "SET", "maxmemory", String.valueOf(used() - 10_000));
    assertThat(integer(wire.ask("EXISTS", "oldest"))).isZero();
    assertThat(integer(wire.ask("DBSIZE"))).isBetween(KEYS / 2L, KEYS - 1L);
  }

  @Test
  void changeToAllKeysLru_ordersTheKeysByIdleTime(Wire wire) {
    Random random = new Random(7);
    // Intervals from a tenth of a second to days make every digit of the idle time matter.
    List<String> keys = IntStream.range(0, 300).mapToObj(i -> "key" + i).collect(toList());
    keys.forEach(key -> wire.ask("SET", key, "v"));
    Collections.shuffle(keys, random);
    for (String key : keys) {
      server.clock().advance(100L << random.nextInt(23));
      wire.ask("GET", key);
    }
    wire.ask("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
    assertThat(server.onEngine(this::newestFirst)).isEqualTo(keys.reversed());
  }

  private List<String> newestFirst() {
    Keyspace keyspace = server.node().engine.databases().get(0);
    var list = (ExactLru) server.node().engine.housekeeping().memoryLimit().evictionOf(keyspace);
    list.checkInvariants();
    return IntStream.iterate(list.newest(), handle -> handle != Keyspace.NONE, list::older)
        .mapToObj(handle -> keyspace.key(handle, new Slice()).toString())
        .toList();
  }

  @Test
  void ceiling_keepsRoomForTheLinks(Wire wire) {
    fill(wire);
    // A rehash holds two bucket arrays, and the cron could finish it between the measurements.
    server.runOnEngine(() -> {
      while (server.node().engine.databases().get(0).rehash(KEYS)) {}
    });
    long withoutLinks = smallestCeilingForAWrite(wire);
    wire.ask("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
    wire.ask("CONFIG", "SET", "maxmemory-policy", "noeviction");
    assertThat(smallestCeilingForAWrite(wire)).isEqualTo(withoutLinks);
  }

  /// Returns the ceiling in steps of 8 KiB.
  private long smallestCeilingForAWrite(Wire wire) {
    for (long steps = 1; ; steps++) {
      MemoryCeiling ceiling = MemoryCeiling.fixed(steps << 13, 0);
      server.setCeiling(ceiling);
      if (wire.ask("SET", "key1", "1").equals("+OK\r\n")) {
        return steps;
      }
    }
  }

  private static void fill(Wire wire) {
    for (int from = 0; from < KEYS; from += 100) {
      List<String> words = new ArrayList<>(List.of("MSET"));
      for (int i = from; i < from + 100; i++) {
        words.addAll(List.of("key" + i, String.valueOf(i)));
      }
      assertThat(wire.ask(words.toArray(String[]::new))).isEqualTo("+OK\r\n");
    }
  }

  private long used() {
    return server.onEngine(() -> server.node().engine.memory().usedBytes());
  }

  private static long integer(String reply) {
    return Long.parseLong(reply.substring(1).strip());
  }
}
