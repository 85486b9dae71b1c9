package dev.rediscover.drills.cost;

import static dev.rediscover.lessons.Check.rule;

import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// The target that the LRU and LFU drills share: O(1) time and O(capacity) memory.
///
/// @param create makes an empty cache with a given capacity
public record CacheCosts(IntFunction<Cache> create) {
  /// A cache and its two operations, each of which takes a key.
  public record Cache(Object instance, IntConsumer get, IntConsumer put) {}

  /// Checks hits, updates and evictions. The test must be [Instrumented].
  public void checkTime() {
    String fill = "fill a cache of capacity n, ";
    Growth.CONSTANT.check("get takes O(1) time", fill + "get each key", n -> filled(n).get());
    Growth.CONSTANT.check("an update takes O(1) time", fill + "put each key", n -> filled(n).put());
    Growth.CONSTANT.check(
        "an eviction takes O(1) time",
        fill + "put n new keys",
        n -> {
          Cache cache = filled(n);
          return key -> cache.put().accept(n + key);
        });
  }

  /// Checks that hits and evictions leave nothing behind.
  public void checkMemory() {
    Cache cache = filled(4);
    long limit = Footprint.of(cache.instance()) + 10_000;
    for (int i = 0; i < 20_000; i++) {
      cache.get().accept(0);
      cache.put().accept(4 + i);
    }
    rule("memory is O(capacity), however many calls there were")
        .did("capacity 4", "20,000 times: get one key, put a new key")
        .expectThat("at most " + limit + " bytes", Long.class, bytes -> bytes <= limit)
        .measured(Footprint.of(cache.instance()), "bytes");
  }

  private Cache filled(int capacity) {
    Cache cache = create.apply(capacity);
    IntStream.range(0, capacity).forEach(cache.put());
    return cache;
  }
}
