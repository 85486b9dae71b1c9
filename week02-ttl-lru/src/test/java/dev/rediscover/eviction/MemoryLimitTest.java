package dev.rediscover.eviction;

import static dev.rediscover.lessons.Check.lookAt;
import static dev.rediscover.lessons.Check.rule;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.eviction.MemoryLimit.Room;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.fixture.ManualClock;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Exercise(value = "2.5", points = 3)
@SmallTests
@SeeHint(2)
class MemoryLimitTest {
  /// With the list of 2.4 under allkeys-lru, the policies below need nothing of 2.6.
  private static final EvictionSettings EXACT = EvictionSettings.DEFAULT.withExactLru(true);

  private final ManualClock clock = new ManualClock();
  private final Cache cache = new Cache(clock);
  private final Cache other = new Cache(clock);
  private long extraBytes;
  private final MemoryLimit limit =
      new MemoryLimit(
          () -> cache.keyspace.usedBytes() + other.keyspace.usedBytes() + extraBytes,
          clock,
          new Random(5));

  MemoryLimitTest() {
    limit.add(cache.keyspace, cache.withDeadline);
    limit.add(other.keyspace, other.withDeadline);
  }

  private long used() {
    return cache.keyspace.usedBytes() + other.keyspace.usedBytes() + extraBytes;
  }

  /// A limit that is reached when `count` keys of [Cache#set(String)] are gone.
  private void limitBelowBy(int count) {
    long before = cache.arena.usedBytes();
    cache.set("probe");
    long keyBytes = cache.arena.usedBytes() - before + cache.keyspace.recordBytes();
    cache.keyspace.delete(Slice.of("probe"));
    limit.setMaxBytes(used() - count * keyBytes + keyBytes / 2);
    cache.removals.clear();
  }

  @LargeTest
  @Test
  void makeRoom_noLimit_isAlwaysEnough() {
    limit.use(EvictionPolicy.ALLKEYS_RANDOM, EXACT);
    cache.set("a");
    extraBytes = 1L << 60;

    rule("maxmemory 0 means no limit")
        .did("maxmemory 0", "SET a", "makeRoom()")
        .expect(Room.ENOUGH)
        .got(limit.makeRoom());
    rule("no key was evicted").expect(Set.of("a")).got(cache.keys());
  }

  @Test
  void makeRoom_exactlyTheLimit_isEnough() {
    limit.use(EvictionPolicy.ALLKEYS_RANDOM, EXACT);
    cache.set("a");
    limit.setMaxBytes(used());

    rule("usage equal to the limit is within the limit")
        .did("SET a", "maxmemory = used memory", "makeRoom()")
        .expect(Room.ENOUGH)
        .got(limit.makeRoom());
    rule("nothing is evicted while usage equals the limit").expect(Set.of("a")).got(cache.keys());
    cache.set("b");
    limit.makeRoom();
    lookAt(
        cache.keyspace.size() == 0
            ? "too much was evicted: each round of MemoryLimit.makeRoom removes one key, "
                + "and then reads usedBytes.getAsLong() again"
            : "nothing was evicted: MemoryLimit.makeRoom must call evictOne, which must skip "
                + "databases that offer NONE, accept a victim of any rank, even 0, and remove "
                + "it");
    rule("eviction stops as soon as usage is at or below the limit")
        .did("SET a", "maxmemory = used memory", "SET b, just as large", "makeRoom()")
        .expect(1, "keys left")
        .got(cache.keyspace.size());
  }

  @Test
  void makeRoom_aboveTheLimit_evictsUntilItIsNotAbove() {
    lookAt(
        "MemoryLimit.evictOne removes the victim from the database that offered it, "
            + "wraps turn around and returns true; makeRoom repeats it while usage is "
            + "above the limit");
    limit.use(EvictionPolicy.ALLKEYS_LRU, EXACT);
    for (int i = 0; i < 9; i++) {
      cache.set("k" + i);
    }
    limitBelowBy(3);
    cache.get("k0");

    rule("makeRoom evicts until usage is at or below the limit, then returns ENOUGH")
        .did("9 keys", "usage exceeds the limit by 3 keys", "makeRoom()")
        .expect(Room.ENOUGH)
        .got(limit.makeRoom());
    rule("after eviction, usage is at or below the limit")
        .expectThat(
            "at most " + limit.maxBytes() + " bytes", Long.class, n -> n <= limit.maxBytes())
        .got(used());
    rule("no more keys are evicted than necessary").expect(6).got(cache.keyspace.size());
    rule("the most recently used key is not evicted").expect(true).got(cache.keys().contains("k0"));
    rule("a live victim is removed with the reason EVICTED")
        .holds(() -> assertThat(cache.removals).allMatch(line -> line.endsWith(" EVICTED")));
    rule("evictOne increments evicted once for each live victim").expect(3L).got(limit.evicted());
  }

  @Test
  void makeRoom_noeviction_saysThereIsNone() {
    cache.set("a");
    cache.set("b", 1_000_000);
    limit.setMaxBytes(1);

    rule("evictOne returns false if every database offers NONE, and makeRoom then "
            + "returns Room.NONE")
        .did("maxmemory-policy noeviction", "maxmemory 1", "makeRoom()")
        .expect(Room.NONE)
        .got(limit.makeRoom());
    rule("noeviction evicts nothing").expect(Set.of("a", "b")).got(cache.keys());
  }

  @Test
  void makeRoom_volatile_takesOnlyKeysWithADeadline() {
    limit.use(EvictionPolicy.VOLATILE_RANDOM, EXACT);
    for (int i = 0; i < 20; i++) {
      cache.set("forever " + i);
      cache.set("volatile " + i, 1_000_000);
    }
    limit.setMaxBytes(1);

    rule("makeRoom returns NONE when a volatile policy has no key with a TTL left")
        .did("20 keys with a deadline, 20 without", "volatile-random", "maxmemory 1")
        .expect(Room.NONE)
        .got(limit.makeRoom());
    var left = new TreeSet<String>();
    for (int i = 0; i < 20; i++) {
      left.add("forever " + i);
    }
    rule("a volatile policy evicts only keys with a TTL").expect(left).got(cache.keys());
  }

  @Test
  void makeRoom_nothingLeft_saysThereIsNone() {
    limit.use(EvictionPolicy.ALLKEYS_LRU, EXACT);
    cache.set("a");
    extraBytes = 1_000_000;
    limit.setMaxBytes(1_000);

    rule("makeRoom returns NONE when every key is gone and usage is still above the limit")
        .did("SET a", "1,000,000 bytes elsewhere", "maxmemory 1000", "makeRoom()")
        .expect(Room.NONE)
        .got(limit.makeRoom());
    rule("keys are evicted even if that turns out not to be enough")
        .expect(Set.of())
        .got(cache.keys());

    var check = rule("usage and limit are longs and can exceed 2^31");
    extraBytes = 4L << 30;
    limit.setMaxBytes(1L << 30);
    check.did("4 GiB used", "maxmemory 1 GiB").expect(Room.NONE).got(limit.makeRoom());
    limit.setMaxBytes(6L << 30);
    check.did("maxmemory 6 GiB").expect(Room.ENOUGH).got(limit.makeRoom());
  }

  @Test
  void makeRoom_deadKey_goesAsExpired() {
    limit.use(EvictionPolicy.ALLKEYS_LRU, EXACT);
    cache.set("old");
    cache.set("expired", 100);
    for (int i = 0; i < 3; i++) {
      cache.set("k" + i);
    }
    limitBelowBy(1);
    limit.makeRoom();

    rule("an expired victim is removed with the reason EXPIRED, so evictOne asks "
            + "isDead before the removal")
        .did("SET old", "SET expired PX 100", "3 more keys", "usage exceeds the limit by 1 key")
        .expect(List.of("expired EXPIRED"))
        .got(cache.removals);
    rule("an expired victim does not count as an eviction").expect(0L).got(limit.evicted());
  }

  @Test
  void makeRoom_twoKeyspaces_theOldestOfBothGoes() {
    limit.use(EvictionPolicy.ALLKEYS_LRU, EXACT);
    other.set("other 1");
    other.set("other 2");
    cache.set("a");
    other.set("other 3");
    cache.set("b");
    cache.set("c");
    cache.set("d");
    for (int i = 0; i < 3; i++) {
      limit.setMaxBytes(used() - 1);
      limit.makeRoom();
    }

    rule("the victim with the highest rank across all keyspaces is evicted")
        .did("db 1: SET other 1, SET other 2", "db 0: SET a", "db 1: SET other 3")
        .did("db 0: SET b, SET c, SET d")
        .did("three times: usage exceeds the limit by 1 key")
        .expect(List.of("other 1 EVICTED", "other 2 EVICTED"))
        .got(other.removals);
    rule("after the oldest key, the next oldest across all keyspaces is evicted")
        .expect(List.of("a EVICTED"))
        .got(cache.removals);
  }

  @Test
  void makeRoom_expiredKeyInAnotherKeyspace_goesBeforeAnOlderLiveKey() {
    limit.use(EvictionPolicy.ALLKEYS_LRU, EXACT);
    cache.set("old");
    other.set("expired", 100);
    cache.set("new");
    limit.setMaxBytes(used() - 1);
    limit.makeRoom();

    rule("the highest rank wins; ranks are longs, and an expired key's is Long.MAX_VALUE")
        .did("db 0: SET old", "db 1: SET expired PX 100", "1 s later, db 0: SET new")
        .did("usage exceeds the limit by 1 key")
        .expect(List.of("expired EXPIRED"))
        .got(other.removals);
  }

  @Test
  void makeRoom_fiveKeyspaces_comparesAllOfThem() {
    List<Cache> all = List.of(cache, other, new Cache(clock), new Cache(clock), new Cache(clock));
    MemoryLimit shared = limitOfKeys(EvictionPolicy.ALLKEYS_LRU, all);
    all.get(2).set("oldest");
    all.forEach(db -> db.set("newer"));
    // Each key counts as one byte here.
    shared.setMaxBytes(5);
    shared.makeRoom();
    rule("the victim with the highest rank across all keyspaces is evicted")
        .did("five keyspaces", "db 2: SET oldest", "each db: SET newer", "room for 5 keys")
        .expect(List.of("oldest EVICTED"))
        .got(all.stream().flatMap(db -> db.removals.stream()).toList());
  }

  @Test
  void makeRoom_twoKeyspacesRandom_bothLose() {
    limit.use(EvictionPolicy.ALLKEYS_RANDOM, EXACT);
    for (int i = 0; i < 100; i++) {
      cache.set("a" + i);
      other.set("b" + i);
    }
    limitBelowBy(40);
    limit.makeRoom();

    rule("evictOne starts at turn and advances it by one, so keyspaces of equal rank "
            + "lose keys in round-robin order")
        .did(
            "100 keys in each of two keyspaces",
            "allkeys-random",
            "usage exceeds the limit by 40 keys")
        .expectThat("70 to 90 keys left", Integer.class, n -> n >= 70 && n <= 90)
        .got(cache.keyspace.size());
    rule("the second keyspace loses as many keys as the first one")
        .expectThat("70 to 90 keys left", Integer.class, n -> n >= 70 && n <= 90)
        .got(other.keyspace.size());
  }

  @Test
  void makeRoom_emptyKeyspace_isPassedOver() {
    limit.use(EvictionPolicy.ALLKEYS_RANDOM, EXACT);
    for (int i = 0; i < 10; i++) {
      other.set("b" + i);
    }
    extraBytes = 1_000_000;
    limit.setMaxBytes(1_000);
    limit.makeRoom();

    rule("an empty keyspace is skipped").expect(Set.of()).got(other.keys());
  }

  @Test
  void makeRoom_farAboveTheLimit_doesABoundedAmountOfWork() {
    limit.use(EvictionPolicy.ALLKEYS_LRU, EXACT);
    for (int i = 0; i < 3_000; i++) {
      cache.set("k" + i);
    }
    limitBelowBy(2_500);
    int before = cache.keyspace.size();
    Room first = limit.makeRoom();
    int evicted = before - cache.keyspace.size();

    rule("makeRoom returns MORE_TO_DO when it reaches EVICTIONS_A_CALL")
        .did("3,000 keys", "usage exceeds the limit by 2,500", "makeRoom()")
        .expect(Room.MORE_TO_DO)
        .got(first);
    rule("one call evicts at most EVICTIONS_A_CALL keys, and stops no earlier")
        .expect(MemoryLimit.EVICTIONS_A_CALL)
        .got(evicted);
    int calls = 1;
    while (limit.makeRoom() == Room.MORE_TO_DO && calls < 100) {
      calls++;
    }
    rule("later calls continue until usage is within the limit")
        .expectThat(
            "at most " + limit.maxBytes() + " bytes", Long.class, n -> n <= limit.maxBytes())
        .got(used());
  }

  @Test
  void makeRoom_beforeEachWrite_keepsTheKeyJustWritten() {
    limit.use(EvictionPolicy.ALLKEYS_LRU, EXACT);
    cache.set("k0");
    for (int i = 1; i < 10; i++) {
      cache.set("k" + i);
    }
    limitBelowBy(1);
    for (int i = 10; i < 200; i++) {
      Room room = limit.makeRoom();
      int handle = cache.set("k" + i);
      var check =
          rule("eviction happens before the write, so the key just written survives")
              .did("10 keys at the limit", "make room, SET k" + i);
      check.expect(Room.ENOUGH).got(room);
      check.expect("k" + i).got(cache.key(handle));
      check.expect("value of k" + i).got(cache.get("k" + i));
    }
    rule("usage exceeds the limit by at most the last write")
        .expectThat("at most 200 bytes above", Long.class, n -> n <= limit.maxBytes() + 200)
        .got(used());
  }

  @LargeTest
  @ParameterizedTest
  @EnumSource(
      value = EvictionPolicy.class,
      names = {"ALLKEYS_RANDOM", "VOLATILE_RANDOM", "ALLKEYS_LRU"})
  void makeRoom_manyRandomSteps_memoryIsWhatARecountSays(EvictionPolicy policy) {
    limit.use(policy, EXACT);
    limit.setMaxBytes(60_000);
    var random = new Random(policy.ordinal());
    int most = 0;
    for (int step = 0; step < 100_000; step++) {
      Cache db = random.nextInt(4) == 0 ? other : cache;
      Slice key = Slice.of("key " + random.nextInt(2_000));
      if (limit.makeRoom() == Room.NONE) {
        db.keyspace.delete(key);
        continue;
      }
      switch (random.nextInt(8)) {
        case 0 -> db.keyspace.delete(key);
        case 1 -> db.keyspace.append(key, Slice.of("more"));
        case 2, 3 -> {
          int handle = db.keyspace.put(key, Slice.of("x".repeat(random.nextInt(100))));
          db.keyspace.setDeadlineMillis(handle, clock.getAsLong() + random.nextInt(50));
        }
        case 4 -> clock.advance(1);
        case 5 -> db.keyspace.peek(key);
        default -> db.keyspace.put(key, Slice.of("x".repeat(random.nextInt(100))));
      }
      most = Math.max(most, cache.keyspace.size());
      if (step % 5_000 == 0) {
        recount(cache);
        recount(other);
      }
    }
    rule("the workload caused more than 1,000 evictions and kept more than 300 keys")
        .expect(true)
        .got(
            limit.evicted() > 1_000 && most > 300, limit.evicted() + " evicted, " + most + " keys");
  }

  private void recount(Cache db) {
    long records = (long) db.keyspace.size() * db.keyspace.recordBytes();
    long buckets = db.keyspace.usedBytes() - records - db.arena.usedBytes();
    rule("used memory is the sum of the entries, the cells and the buckets")
        .expectThat(
            "4 bytes for at most 16 buckets a key, and for 4 at least",
            Long.class,
            n -> n >= 16 && n % 16 == 0 && n <= 64L * Math.max(16, db.keyspace.size()) + 4_096 * 4)
        .got(buckets);
    db.removals.clear();
  }

  @Test
  void makeRoom_equalRanks_evictsFromTheKeyspaceAskedFirst() {
    limit.use(EvictionPolicy.ALLKEYS_RANDOM, EXACT);
    cache.set("a");
    other.set("b");
    limit.setMaxBytes(used() - 1);
    limit.makeRoom();

    rule("a tie goes to the database that was asked first")
        .did("allkeys-random", "SET a in database 0", "SET b in database 1", "turn is 0", "evict")
        .expect(List.of(Set.of(), Set.of("b")), "the keys of each database")
        .got(List.of(cache.keys(), other.keys()));
  }

  /// Returns a limit under which each key counts as one byte.
  private MemoryLimit limitOfKeys(EvictionPolicy policy, List<Cache> all) {
    var shared =
        new MemoryLimit(
            () -> all.stream().mapToLong(db -> db.keyspace.size()).sum(), clock, new Random(5));
    all.forEach(db -> shared.add(db.keyspace, db.withDeadline));
    shared.use(policy, EXACT);
    return shared;
  }

  @Test
  void makeRoom_afterTheLastAllowedRemoval_checksUsageAgain() {
    for (int left = 1; left <= 2; left++) {
      var db = new Cache(clock);
      MemoryLimit shared = limitOfKeys(EvictionPolicy.ALLKEYS_LRU, List.of(db));
      int keys = MemoryLimit.EVICTIONS_A_CALL + left;
      for (int i = 0; i < keys; i++) {
        db.set("k" + i, i < 10 ? 100 : 1_000_000);
      }
      shared.setMaxBytes(1);
      rule("MORE_TO_DO means that usage is still above the limit after EVICTIONS_A_CALL removals")
          .did(keys + " keys, 10 of them expired", "room for 1 key", "makeRoom()")
          .expect(left == 1 ? Room.ENOUGH : Room.MORE_TO_DO)
          .got(shared.makeRoom());
    }
  }

  @Test
  void makeRoom_aDatabaseWithoutAVictim_isSkippedWhileTurnAdvancesByOne() {
    List<Cache> all = List.of(cache, other, new Cache(clock));
    MemoryLimit shared = limitOfKeys(EvictionPolicy.VOLATILE_RANDOM, all);
    cache.set("a");
    cache.set("b");
    shared.setMaxBytes(1);
    var check =
        rule(
            "the search starts at turn and skips databases without a victim; each removal advances turn by one");
    check
        .did("volatile-random", "db 0: 2 keys without a TTL", "makeRoom()")
        .expect(Room.NONE)
        .got(shared.makeRoom());
    for (int i = 0; i < 4; i++) {
      all.get(1).set("k" + i, 1_000_000);
      all.get(2).set("k" + i, 1_000_000);
    }
    check.did("db 1 and db 2: 4 keys with a TTL each");
    int keys = 10;
    for (List<Integer> sizes :
        List.of(List.of(2, 3, 4), List.of(2, 2, 4), List.of(2, 2, 3), List.of(2, 1, 3))) {
      shared.setMaxBytes(--keys);
      shared.makeRoom();
      check
          .did("evict one key")
          .expect(sizes, "keys in each database")
          .got(all.stream().map(db -> db.keyspace.size()).toList());
    }

    List<Cache> pair = List.of(new Cache(clock), new Cache(clock));
    MemoryLimit limited = limitOfKeys(EvictionPolicy.VOLATILE_RANDOM, pair);
    pair.forEach(db -> List.of("a", "b").forEach(key -> db.set(key, -1)));
    limited.setMaxBytes(2);
    limited.makeRoom();
    rule("removing an expired victim advances turn too")
        .did("volatile-random", "db 0 and db 1: 2 expired keys each", "room for 2 keys")
        .expect(List.of(1, 1), "keys in each database")
        .got(pair.stream().map(db -> db.keyspace.size()).toList());
  }
}
