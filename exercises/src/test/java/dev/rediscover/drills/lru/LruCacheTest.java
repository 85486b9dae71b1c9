package dev.rediscover.drills.lru;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.drills.cost.CacheCosts;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Who is forgotten, and at what cost.
@Exercise(value = "lru-cache", points = 3)
@SmallTests
class LruCacheTest {
  @Test
  void get_whatWasPut_isTheValue() {
    var cache = new LruCache<String, Integer>(2);
    var check = rule("get returns the latest value of a key until the key is evicted");
    check.did("get a").expect(null, "nothing was put").got(cache.get("a"));
    cache.put("a", 1);
    check.did("put a 1").expect(1).got(cache.get("a"));
    cache.put("a", 2);
    check.did("put a 2").expect(2).got(cache.get("a"));
    check.expect(1, "the size").got(cache.size());
  }

  @Test
  void put_intoAFullCache_pushesOutTheOldest() {
    var cache = new LruCache<String, Integer>(2);
    cache.put("a", 1);
    cache.put("b", 2);
    cache.put("c", 3);
    var check = rule("a full cache evicts only the least recently used entry");
    check.did("capacity 2", "put a 1", "put b 2", "put c 3");
    check.expect(null, "it was the oldest").got(cache.get("a"), "under a");
    check.expect(2).got(cache.get("b"), "under b");
    check.expect(3).got(cache.get("c"), "under c");
    check.expect(2, "the size").got(cache.size());
  }

  @Test
  void get_isAUse() {
    var cache = new LruCache<String, Integer>(2);
    cache.put("a", 1);
    cache.put("b", 2);
    cache.get("a");
    cache.put("c", 3);
    var check = rule("a hit makes the entry the most recently used");
    check.did("capacity 2", "put a 1", "put b 2", "get a", "put c 3");
    check.expect(1).got(cache.get("a"), "under a");
    check.expect(null, "b was least recently used").got(cache.get("b"), "under b");
  }

  @Test
  void put_overAnOldValue_isAUse() {
    var cache = new LruCache<String, Integer>(2);
    cache.put("a", 1);
    cache.put("b", 2);
    cache.put("a", 10);
    var check = rule("an update evicts nothing and makes the entry the most recently used");
    check.did("capacity 2", "put a 1", "put b 2", "put a 10");
    check.expect(2, "the size").got(cache.size());
    cache.put("c", 3);
    check.did("put c 3").expect(10).got(cache.get("a"), "under a");
    check.expect(null, "b was least recently used").got(cache.get("b"), "under b");
  }

  @Test
  void put_overTheNewestOfAFullCache_keepsTheOldest() {
    var cache = new LruCache<String, Integer>(2);
    cache.put("a", 1);
    cache.put("b", 2);
    cache.put("b", 20);
    var check = rule("an update evicts nothing");
    check.did("capacity 2", "put a 1", "put b 2", "put b 20");
    check.expect(1).got(cache.get("a"), "under a");
    check.expect(20).got(cache.get("b"), "under b");
  }

  @Test
  void capacityOfOne_keepsTheLast() {
    var cache = new LruCache<String, Integer>(1);
    var check = rule("a cache of capacity 1 holds the latest key").did("capacity 1");
    for (String key : List.of("a", "b", "c")) {
      cache.put(key, 1);
      check.did("put " + key).expect(1).got(cache.get(key), "under " + key);
      check.expect(1, "the size").got(cache.size());
    }
    check.expect(null).got(cache.get("b"), "under b");
  }

  @Test
  void keys_areComparedWithEquals() {
    var cache = new LruCache<String, Integer>(2);
    cache.put(new String("Aa"), 1);
    cache.put(new String("BB"), 2);
    cache.put(new String("Aa"), 3);
    var check = rule("keys are compared with equals, not by identity or by hash code alone");
    check.did("capacity 2; each key is a new String, and Aa and BB have the same hash code");
    check.did("put Aa 1", "put BB 2", "put Aa 3");
    check.expect(2).got(cache.get(new String("BB")), "under BB");
    check.expect(3).got(cache.get(new String("Aa")), "under Aa");
    cache.put(new String("c"), 4);
    check.did("get BB", "get Aa", "put c 4");
    check.expect(null).got(cache.get(new String("BB")), "under BB");
  }

  @Property(tries = 500, afterFailure = AfterFailureMode.PREVIOUS_SEED)
  void uses_areThoseOfALinkedHashMap(
      @ForAll @IntRange(min = 1, max = 4) int capacity, @ForAll("uses") List<Use> uses) {
    var cache = new LruCache<Integer, Integer>(capacity);
    var model = new LinkedHashMap<Integer, Integer>(16, 0.75f, true);
    var check = rule("the cache holds the most recently used entries").did("capacity " + capacity);
    for (Use use : uses) {
      check.did(use.toString());
      if (use.value() < 0) {
        check.expect(model.get(use.key())).got(cache.get(use.key()));
      } else {
        cache.put(use.key(), use.value());
        model.put(use.key(), use.value());
        if (model.size() > capacity) {
          model.remove(model.firstEntry().getKey());
        }
      }
      check.expect(model.size(), "the size").got(cache.size());
    }
    for (Map.Entry<Integer, Integer> entry : Map.copyOf(model).entrySet()) {
      int key = entry.getKey();
      check.did("get " + key).expect(entry.getValue()).got(cache.get(key));
    }
  }

  @Provide
  Arbitrary<List<Use>> uses() {
    return Combinators.combine(
            Arbitraries.integers().between(0, 5), Arbitraries.integers().between(-3, 5))
        .as(Use::new)
        .list()
        .ofMaxSize(40);
  }

  /// A get, or with a value that is not below 0 a put.
  record Use(int key, int value) {
    @Override
    public String toString() {
      return value < 0 ? "get " + key : "put " + key + " " + value;
    }
  }

  @LargeTest
  @Test
  void uses_ofALargeCache_compareFewKeys() {
    int capacity = 20_000;
    var cache = new LruCache<Key, Integer>(capacity);
    Key.comparisons = 0;
    var check = rule("get and put find a key without scanning the entries");
    for (int i = 0; i < 2 * capacity; i++) {
      cache.put(new Key(i), i);
    }
    check
        .did("capacity 20,000", "put 40,000 keys")
        .expectThat("at most 10 comparisons of keys per call", Long.class, each -> each <= 10)
        .measured(Key.comparisons / (2 * capacity), "comparisons per call");
    var random = new Random(1);
    Key.comparisons = 0;
    for (int i = 0; i < 3_000; i++) {
      cache.get(new Key(capacity + random.nextInt(capacity)));
      cache.put(new Key(capacity + random.nextInt(capacity)), i);
    }
    check
        .did("get and put random cached keys")
        .measured(Key.comparisons / 6_000, "comparisons per call");
  }

  @LargeTest
  @Test
  @DisplayName("large cache: operations take constant time")
  void uses_ofALargeCache_searchNothing() {
    int capacity = 100_000;
    var cache = new LruCache<Integer, Integer>(capacity);
    // Looking at all entries for the oldest compares no keys, but does not end here: the time limit
    // finds it out, and the rule is told before the work begins.
    var check = rule("get and put take O(1) time, including eviction");
    check.did("capacity 100,000", "put 800,000 keys");
    for (int i = 0; i < 8 * capacity; i++) {
      cache.put(i, i);
    }
    check.did("size").expect(capacity).got(cache.size());
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(1)
  void getAndPut_costTheSameInALargeCache() {
    costs().checkTime();
  }

  @LargeTest
  @Test
  @SeeHint(2)
  void memory_doesNotGrowWithTheNumberOfCalls() {
    costs().checkMemory();
  }

  private static CacheCosts costs() {
    return new CacheCosts(capacity -> {
      var cache = new LruCache<Integer, Integer>(capacity);
      return new CacheCosts.Cache(cache, cache::get, key -> cache.put(key, 0));
    });
  }

  /// A key that counts how often one is compared.
  private static final class Key {
    static long comparisons;
    private final int number;

    Key(int number) {
      this.number = number;
    }

    @Override
    public boolean equals(Object other) {
      comparisons++;
      return other instanceof Key key && key.number == number;
    }

    @Override
    public int hashCode() {
      return number;
    }
  }
}
