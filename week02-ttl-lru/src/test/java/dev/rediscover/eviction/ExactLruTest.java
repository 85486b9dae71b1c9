package dev.rediscover.eviction;

import static dev.rediscover.lessons.Check.lookAt;
import static dev.rediscover.lessons.Check.rule;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.FailureDrawing;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.KeyspaceListener.Removal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Exercise(value = "2.4", points = 2)
@SmallTests
@SeeHint(3)
class ExactLruTest {
  private static final String LINKED =
      "pushFirst sets both links of its entry, and unlink updates both neighbors or ends";
  private static final String TOUCHED = "touched (unlink, then pushFirst)";

  private final Cache cache = new Cache();
  private final ExactLru lru = new ExactLru(cache.keyspace, cache.clock);

  @BeforeEach
  void installTheList() {
    cache.plugIn(lru);
  }

  @Test
  @SeeHint(4)
  void victim_noUse_isTheFirstInserted() {
    set("a");
    set("b");
    set("c");

    rule("the victim is the least recently used key")
        .did("SET a", "SET b", "SET c")
        .expect("a")
        .got(victim());
    rule("the list runs from most to least recently used")
        .did("SET a", "SET b", "SET c", "follow the older links from newest")
        .expect(List.of("c", "b", "a"))
        .got(order());
  }

  @Test
  void get_ofTheOldest_makesItTheNewest() {
    set("a");
    set("b");
    set("c");
    get("a");

    rule("a read moves the key to the head of the list")
        .did("SET a", "SET b", "SET c", "GET a")
        .expect(List.of("a", "c", "b"))
        .got(order());
    rule("unlinking the tail makes its newer neighbor the oldest entry")
        .did("SET a", "SET b", "SET c", "GET a", "victim()")
        .expect("b")
        .got(victim());
  }

  @Test
  void get_ofTheMiddleOne_makesItTheNewest() {
    set("a");
    set("b");
    set("c");
    get("b");

    rule("a read moves a key from the middle of the list to the head")
        .did("SET a", "SET b", "SET c", "GET b")
        .expect(List.of("b", "c", "a"))
        .got(order());
  }

  @Test
  void get_ofTheNewest_changesNothing() {
    set("a");
    set("b");
    get("b");
    get("b");

    rule("an access to the head leaves the order unchanged")
        .did("SET a", "SET b", "GET b", "GET b")
        .expect(List.of("b", "a"))
        .got(order());
  }

  @Test
  void set_overAnOldValue_makesItTheNewest() {
    set("a");
    set("b");
    set("a");

    rule("an overwrite moves the key to the head of the list")
        .did("SET a", "SET b", "SET a again")
        .expect(List.of("a", "b"))
        .got(order());
  }

  @Test
  void exists_changesNothing() {
    set("a");
    set("b");
    cache.keyspace.exists(Slice.of("a"));

    rule("EXISTS, TTL and OBJECT do not count as an access")
        .did("SET a", "SET b", "EXISTS a")
        .expect(List.of("b", "a"))
        .got(order());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c"})
  void del_firstMiddleAndLast_mendsTheList(String key) {
    set("a");
    set("b");
    set("c");
    delete(key);
    var left = new ArrayList<>(List.of("c", "b", "a"));
    left.remove(key);

    var check = rule("unlink removes one entry and keeps the order of the others");
    check.did("SET a", "SET b", "SET c", "DEL " + key).expect(left).got(order());
    check.holds(() -> lru.checkInvariants());
    check.expect(left.getLast(), "the oldest that is left").got(victim());
    set("d");
    left.addFirst("d");
    check.did("SET d").expect(left).got(order());
    check.holds(() -> lru.checkInvariants());
  }

  @Test
  void del_theOnlyKey_leavesAnEmptyList() {
    set("a");
    get("a");
    delete("a");
    var check = rule("removing the only entry resets both newest and oldest");
    check.did("SET a", "GET a", "DEL a").expect(null, "no key is left").got(victim());
    check.holds(() -> lru.checkInvariants());
    set("b");
    check.did("SET b").expect("b").got(victim());
    check.holds(() -> lru.checkInvariants());
  }

  @Test
  @SeeHint(4)
  void victim_emptyKeyspace_isNobody() {
    set("a");
    cache.keyspace.clear();

    rule("an empty keyspace has no victim").did("SET a", "FLUSHDB").expect(null).got(victim());
    rule(LINKED).did("check the links").holds(() -> lru.checkInvariants());
  }

  @Test
  @SeeHint(4)
  void victim_askedTwice_isTheSame() {
    set("a");
    set("b");

    rule("victim() does not modify the list")
        .did("SET a", "SET b", "ask for the victim, twice")
        .expect(victim())
        .got(victim());
  }

  @Test
  @SeeHint(4)
  void victim_aDeadKeyNearTheEnd_goesFirst() {
    cache.set("old");
    cache.set("expired", 100);
    cache.set("new");

    rule("victim follows the newer links from oldest, and chooses an expired key "
            + "among the first five before a live key")
        .did("SET old", "SET expired PX 100", "SET new", "1 s later")
        .expect("expired")
        .got(victim());
  }

  @ParameterizedTest
  @CsvSource({"4, expired", "5, old 0"})
  @SeeHint(4)
  void victim_aDeadKeyAmongTheOldest_isLookedForAmongFive(int older, String expected) {
    for (int i = 0; i < older; i++) {
      cache.set("old " + i);
    }
    cache.set("expired", 100);
    cache.set("new");

    rule("victim() checks exactly the five oldest keys for expiration")
        .did(older + " keys", "SET expired PX 100", "SET new", "1 s later")
        .expect(expected)
        .got(victim());
  }

  @Test
  void rename_isOneNewKey() {
    set("a");
    set("b");
    set("c");
    cache.keyspace.rename(Slice.of("a"), Slice.of("b"));

    rule("after RENAME only the destination is on the list, at the head")
        .did("SET a", "SET b", "SET c", "RENAME a b")
        .expect(List.of("b", "c"))
        .got(order());
    rule(LINKED).did("check the links").holds(() -> lru.checkInvariants());
  }

  @Test
  void plugIn_keysThatAreThere_areOnTheList() {
    var other = new Cache();
    other.set("a");
    other.set("b");
    var late = new ExactLru(other.keyspace, other.clock);
    other.plugIn(late);
    other.get("a");

    rule("a list installed later contains all existing keys")
        .did("SET a", "SET b", "plug in", "GET a")
        .holds(() -> late.checkInvariants());
    rule("a list installed later tracks every subsequent access")
        .expect("b")
        .got(other.key(late.victim()));
  }

  @Test
  void plugIn_recordsWithTheLinksOfAnEarlierList_overwritesBoth() {
    set("a");
    set("b");
    set("c");
    get("b");
    get("a");
    var second = new ExactLru(cache.keyspace, cache.clock);
    cache.plugIn(second);

    rule("pushFirst sets both links, because an entry may still have those of an earlier list")
        .did("SET a", "SET b", "SET c", "GET b", "GET a", "CONFIG SET installs a new list")
        .holds(() -> second.checkInvariants());
  }

  @Test
  void use_afterAnotherPolicy_knowsTheUsesBefore() {
    FailureDrawing.clear();
    var cache = new Cache();
    var limit = new MemoryLimit(() -> cache.keyspace.usedBytes(), cache.clock, new Random(1));
    limit.add(cache.keyspace, cache.withDeadline);
    for (int i = 0; i < 100; i++) {
      cache.set("k" + i);
    }
    for (int i = 0; i < 100; i += 3) {
      cache.get("k" + i);
    }
    limit.use(EvictionPolicy.ALLKEYS_LRU, EvictionSettings.DEFAULT.withExactLru(true));
    ExactLru lru = (ExactLru) limit.evictionOf(cache.keyspace);
    rule(LINKED).did("check the links").holds(() -> lru.checkInvariants());
    var order = new ArrayList<String>();
    for (int i = 0; i < 100; i++) {
      order.add(cache.key(lru.victim()));
      cache.keyspace.remove(lru.victim(), Removal.EVICTED);
    }
    var expected = new ArrayList<String>();
    for (int i = 0; i < 100; i++) {
      if (i % 3 != 0) {
        expected.add("k" + i);
      }
    }
    for (int i = 0; i < 100; i += 3) {
      expected.add("k" + i);
    }

    rule("after a switch to exact LRU, the list is ordered by last access")
        .did("noeviction", "SET k0 … k99", "GET every third", "CONFIG SET allkeys-lru")
        .expect(expected)
        .got(order);
  }

  @Test
  void idleSeconds_countFromTheLastUse() {
    int a = cache.set("a");
    set("b");
    get("a");
    cache.clock.advance(7_000);

    rule("OBJECT IDLETIME is the number of seconds since the last access")
        .did("SET a", "GET a", "7 s later")
        .expect(7L)
        .got(lru.idleSeconds(a));
    get("a");
    rule("touched updates the stamp even if the entry is already the head")
        .did("SET a", "GET a", "7 s later", "GET a")
        .expect(0L)
        .got(lru.idleSeconds(a));
  }

  @LargeTest
  @Test
  @Timeout(10)
  void touch_manyKeys_takesNoSearch() {
    var big = new Cache();
    var exact = new ExactLru(big.keyspace, big.clock);
    big.plugIn(exact);
    Slice key = new Slice();
    byte[] bytes = new byte[4];
    int count = 200_000;
    for (int round = 0; round < 3; round++) {
      for (int i = 0; i < count; i++) {
        int at = round == 0 ? i : count - 1 - i;
        bytes[0] = (byte) at;
        bytes[1] = (byte) (at >> 8);
        bytes[2] = (byte) (at >> 16);
        key.set(bytes, 0, 4);
        if (round == 0) {
          big.keyspace.put(key, key);
        } else if (round == 1) {
          big.keyspace.find(key);
        } else {
          big.keyspace.delete(key);
        }
      }
      int left = round == 2 ? 0 : count;
      rule("an access or a removal takes O(1) time")
          .did("200,000 keys: SET all, GET all from the last to the first, DEL all")
          .holds(() -> {
            assertThat(big.keyspace.size()).isEqualTo(left);
            exact.checkInvariants();
          });
    }
  }

  private String victim() {
    return cache.key(lru.victim());
  }

  private List<String> order() {
    var keys = new ArrayList<String>();
    for (int at = lru.newest(); at != Keyspace.NONE && keys.size() < 100; at = lru.older(at)) {
      keys.add(cache.key(at));
    }
    return keys;
  }

  @Test
  @SeeHint(4)
  void victim_severalExpiredKeys_isTheOldestOfThem() {
    cache.set("a", 100);
    cache.set("b", 100);
    cache.set("c", 100);
    set("d");

    var check =
        rule(
            "victim() returns the first expired key from the oldest end, and leaves it on the list");
    check.did("SET a, b and c with PX 100", "1 s later, SET d").expect("a").got(victim());
    check.expect(List.of("d", "c", "b", "a"), "the list").got(order());
  }

  private void set(String key) {
    boolean isNew = cache.handle(key) == Keyspace.NONE;
    cache.set(key);
    explainLinks(isNew ? "pushFirst" : TOUCHED);
  }

  private void get(String key) {
    cache.get(key);
    explainLinks(TOUCHED);
  }

  private void delete(String key) {
    cache.keyspace.delete(Slice.of(key));
    explainLinks("unlink");
  }

  /// A wrong link often has no effect until a later, correct method follows it.
  private void explainLinks(String method) {
    try {
      lru.checkInvariants();
    } catch (AssertionError broken) {
      lookAt(
          "ExactLru."
              + method
              + " must keep both directions and both ends of the list consistent: "
              + broken.getMessage());
    }
  }
}
