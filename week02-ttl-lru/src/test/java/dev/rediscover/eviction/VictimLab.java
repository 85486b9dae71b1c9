package dev.rediscover.eviction;

import dev.rediscover.store.KeyspaceListener.Removal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/// Prints the keys that your pool and your policies evict. It stops at the first method of exercise
/// 2.6 that is not written yet.
public final class VictimLab {
  private static final int SAMPLES = 5;

  private VictimLab() {}

  public static void main(String[] args) {
    try {
      pool();
      policy("allkeys-lru", EvictionPolicy.ALLKEYS_LRU);
      policy("volatile-ttl", EvictionPolicy.VOLATILE_TTL);
      policy("allkeys-lfu", EvictionPolicy.ALLKEYS_LFU);
    } catch (UnsupportedOperationException e) {
      System.out.println("The rest needs " + e.getMessage());
    }
  }

  private static void pool() {
    System.out.printf(Locale.ROOT, "mean victim rank, no pool: %d%n", meanRank(false));
    System.out.printf(Locale.ROOT, "mean victim rank, pool:    %d%n", meanRank(true));
  }

  /// Evicts 200 of 1,000 records, each of which ranks as high as its handle.
  private static int meanRank(boolean keepsThePool) {
    var live = new ArrayList<Integer>();
    for (int handle = 1; handle <= 1000; handle++) {
      live.add(handle);
    }
    var candidates =
        Candidates.of(live::size, random -> live.get(random.nextInt(live.size())), live::contains);
    var random = new SplittableRandom(1);
    var kept = new VictimPool();
    int sum = 0;
    for (int i = 0; i < 200; i++) {
      VictimPool pool = keepsThePool ? kept : new VictimPool();
      int victim = pool.victim(candidates, SAMPLES, random, handle -> handle);
      pool.remove(victim);
      live.remove(Integer.valueOf(victim));
      sum += victim;
    }
    return sum / 200;
  }

  private static void policy(String name, EvictionPolicy policy) {
    var cache = new Cache();
    RankedEviction eviction =
        Evictions.of(
            policy,
            EvictionSettings.DEFAULT,
            cache.keyspace,
            cache.withDeadline,
            cache.clock,
            new SplittableRandom(1));
    cache.keyspace.plugIn(eviction);
    cache.set("popular", 900_000);
    for (int i = 0; i < 20; i++) {
      cache.get("popular");
    }
    cache.set("unread", 600_000);
    cache.set("expiring", 60_000);
    cache.get("expiring");
    // Sampling may draw a key twice, so fill the pool before the choice that counts.
    for (int i = 0; i < 10; i++) {
      eviction.victim();
    }
    List<String> order = new ArrayList<>();
    for (int left = cache.keyspace.size(); left > 0; left--) {
      int victim = eviction.victim();
      order.add(cache.key(victim));
      cache.keyspace.remove(victim, Removal.EVICTED);
    }
    System.out.printf(Locale.ROOT, "%-13s evicts %s%n", name, order);
  }
}
