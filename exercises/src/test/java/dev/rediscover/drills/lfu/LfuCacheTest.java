package dev.rediscover.drills.lfu;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.drills.cost.CacheCosts;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Who is used least often, and at what cost that is known.
@Exercise(value = "lfu-cache", points = 3)
@SmallTests
class LfuCacheTest {
  @Test
  void get_whatWasPut_isTheValue() {
    var cache = new LfuCache<String, Integer>(2);
    var check = rule("get returns the latest value of a key until the key is evicted");
    check.did("get a").expect(null, "nothing was put").got(cache.get("a"));
    cache.put("a", 1);
    check.did("put a 1").expect(1).got(cache.get("a"));
    cache.put("a", 2);
    check.did("put a 2").expect(2).got(cache.get("a"));
    check.expect(1, "the size").got(cache.size());
  }

  @Test
  void put_intoAFullCache_pushesOutTheLeastUsed() {
    var cache = new LfuCache<String, Integer>(2);
    cache.put("a", 1);
    cache.get("a");
    cache.put("b", 2);
    cache.put("c", 3);
    var check = rule("a full cache evicts only the least frequently used entry");
    check.did("capacity 2", "put a 1", "get a", "put b 2", "put c 3");
    check.expect(null, "b was used once, a twice").got(cache.get("b"), "under b");
    check.expect(1).got(cache.get("a"), "under a");
    check.expect(3).got(cache.get("c"), "under c");
    check.expect(2, "the size").got(cache.size());
  }

  @Test
  void put_amongEquals_pushesOutTheOneUsedLongestAgo() {
    var cache = new LfuCache<String, Integer>(3);
    cache.put("a", 1);
    cache.put("b", 2);
    cache.put("c", 3);
    cache.get("b");
    cache.get("a");
    cache.get("c");
    cache.put("d", 4);
    var check = rule("among equal frequencies, the least recently used entry is evicted");
    check.did("capacity 3", "put a, b, c", "get b", "get a", "get c", "put d");
    check.expect(null, "all were used twice, b first").got(cache.get("b"), "under b");
    check.expect(1).got(cache.get("a"), "under a");
  }

  @Test
  void put_overAnOldValue_isAUse() {
    var cache = new LfuCache<String, Integer>(2);
    cache.put("a", 1);
    cache.put("b", 2);
    cache.put("a", 10);
    cache.put("c", 3);
    var check = rule("an update evicts nothing and increments the entry's frequency");
    check.did("capacity 2", "put a 1", "put b 2", "put a 10", "put c 3");
    check.expect(10).got(cache.get("a"), "under a");
    check.expect(null, "b was used once").got(cache.get("b"), "under b");
  }

  @Test
  void put_aNewEntry_isTheNextToGo() {
    var cache = new LfuCache<String, Integer>(2);
    cache.put("a", 1);
    cache.put("b", 2);
    cache.get("a");
    cache.get("b");
    cache.put("c", 3);
    cache.put("d", 4);
    var check = rule("a new entry starts with a frequency of 1");
    check.did("capacity 2", "put a, b", "get a", "get b", "put c 3", "put d 4");
    check.expect(null, "c was used once, b twice").got(cache.get("c"), "under c");
    check.expect(2).got(cache.get("b"), "under b");
  }

  @Test
  @DisplayName("put, an evicted key: starts afresh")
  void put_aForgottenKey_beginsAnew() {
    var cache = new LfuCache<String, Integer>(1);
    cache.put("a", 1);
    cache.get("a");
    cache.put("b", 2);
    var check = rule("an evicted key is gone, and starts afresh if it is inserted again");
    check.did("capacity 1", "put a 1", "get a", "put b 2").expect(null).got(cache.get("a"));
    cache.put("a", 3);
    check.did("put a 3").expect(3).got(cache.get("a"));
    check.expect(1, "the size").got(cache.size());
  }

  @Test
  void keys_areComparedWithEquals() {
    var cache = new LfuCache<String, Integer>(2);
    cache.put(new String("Aa"), 1);
    cache.put(new String("BB"), 2);
    cache.put(new String("Aa"), 3);
    cache.put(new String("c"), 4);
    var check = rule("keys are compared with equals, not by identity or by hash code alone");
    check.did("capacity 2; each key is a new String, and Aa and BB have the same hash code");
    check.did("put Aa 1", "put BB 2", "put Aa 3", "put c 4");
    check.expect(3).got(cache.get(new String("Aa")), "under Aa");
    check.expect(null).got(cache.get(new String("BB")), "under BB");
  }

  @LargeTest
  @Test
  void frequencies_thatAreLarge_stayExact() {
    var cache = new LfuCache<String, Integer>(2);
    cache.put("a", 1);
    cache.put("b", 2);
    for (int i = 0; i < 70_000; i++) {
      cache.get("b");
      cache.get("a");
    }
    cache.get("a");
    cache.get("a");
    cache.get("b");
    cache.put("c", 3);
    rule("frequencies stay exact when they are large")
        .did("capacity 2", "put a, b", "get a 70,002 times and b 70,001 times, b last", "put c")
        .expect(1, "b had the lower frequency")
        .got(cache.get("a"), "under a");
  }

  @Property(tries = 500, afterFailure = AfterFailureMode.PREVIOUS_SEED)
  @Label("random operations: match a model LFU cache")
  void uses_areThoseThatSomebodyCounts(
      @ForAll @IntRange(min = 1, max = 4) int capacity, @ForAll("uses") List<Use> uses) {
    var cache = new LfuCache<Integer, Integer>(capacity);
    var model = new HashMap<Integer, Counted>();
    var check =
        rule("hits and puts increment the frequency, and the lowest frequency is evicted")
            .did("capacity " + capacity);
    int now = 0;
    for (Use use : uses) {
      check.did(use.toString());
      Counted old = model.get(use.key());
      if (use.value() < 0) {
        check.expect(old == null ? null : old.value()).got(cache.get(use.key()));
      } else {
        cache.put(use.key(), use.value());
        if (old == null && model.size() == capacity) {
          model.remove(leastUsed(model));
        }
      }
      if (old != null || use.value() >= 0) {
        int value = use.value() < 0 ? old.value() : use.value();
        model.put(use.key(), new Counted(value, old == null ? 1 : old.uses() + 1, now++));
      }
      check.expect(model.size(), "the size").got(cache.size());
    }
    for (Map.Entry<Integer, Counted> entry : model.entrySet()) {
      int key = entry.getKey();
      check.did("get " + key).expect(entry.getValue().value()).got(cache.get(key));
    }
  }

  private static int leastUsed(Map<Integer, Counted> model) {
    return model.entrySet().stream()
        .min(
            Map.Entry.comparingByValue(
                Comparator.comparingInt(Counted::uses).thenComparingInt(Counted::last)))
        .orElseThrow()
        .getKey();
  }

  @Provide
  Arbitrary<List<Use>> uses() {
    return Combinators.combine(
            Arbitraries.integers().between(0, 5), Arbitraries.integers().between(-3, 5))
        .as(Use::new)
        .list()
        .ofMaxSize(40);
  }

  /// What the model knows of an entry.
  record Counted(int value, int uses, int last) {}

  /// A get, or with a value that is not below 0 a put.
  record Use(int key, int value) {
    @Override
    public String toString() {
      return value < 0 ? "get " + key : "put " + key + " " + value;
    }
  }

  @LargeTest
  @Test
  @DisplayName("large cache: operations take constant time")
  void uses_ofALargeCache_searchNothing() {
    int capacity = 100_000;
    var cache = new LfuCache<Integer, Integer>(capacity);
    // Looking at all entries for the least used does not end here: the time limit finds it out, and
    // the
    // rule is told before the work begins.
    var check = rule("get and put take O(1) time");
    check.did("capacity 100,000", "put 400,000 keys, and get each once");
    for (int i = 0; i < 4 * capacity; i++) {
      cache.put(i, i);
      cache.get(i);
    }
    check.did("size").expect(capacity).got(cache.size());
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(2)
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
      var cache = new LfuCache<Integer, Integer>(capacity);
      return new CacheCosts.Cache(cache, cache::get, key -> cache.put(key, 0));
    });
  }
}
