package dev.rediscover.eviction;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.store.Keyspace;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

@Exercise(value = "2.6", points = 4)
@Step(1)
@SmallTests
class VictimPoolTest {
  /// The candidate that the dice always show: the worst there is.
  private static final int SHOWN = 99;

  private final VictimPool pool = new VictimPool();
  private final Map<Integer, Long> ranks = new HashMap<>();
  private final Set<Integer> candidates = new HashSet<>();

  /// A candidate of a rank, remembered.
  private boolean offer(int handle, long rank) {
    ranks.put(handle, rank);
    candidates.add(handle);
    ranks.put(SHOWN, Long.MIN_VALUE);
    candidates.add(SHOWN);
    return pool.offer(handle, rank);
  }

  /// The victim among those that were offered; nobody better is sampled.
  private int victim() {
    Candidates all = Candidates.of(candidates::size, random -> SHOWN, candidates::contains);
    return pool.victim(all, 5, new Random(1), ranks::get);
  }

  @Test
  void victim_isTheOneWithTheHighestRank() {
    offer(1, 10);
    offer(2, 30);
    offer(3, 20);

    rule("the victim is the candidate with the highest rank")
        .did("ranks 10, 30, 20")
        .expect(2)
        .got(victim());
    rule("victim() leaves the victim in the pool").expect(2).got(victim());
    pool.remove(2);
    rule("after a removal, the next highest rank is the victim")
        .did("the first is removed")
        .expect(3)
        .got(victim());

    offer(4, Long.MAX_VALUE);
    offer(5, 1L << 40);
    offer(6, -(1L << 40) + 99);
    rule("ranks are longs and may be negative")
        .did("offer Long.MAX_VALUE, 2^40 and a negative rank")
        .expect(4)
        .got(victim());
  }

  @Test
  void offer_toAFullPool_keepsTheBestSixteen() {
    for (int handle = 1; handle <= 16; handle++) {
      offer(handle, handle * 10);
    }
    var check = rule("a full pool keeps the 16 highest ranks");
    check.did("ranks 10, 20 … 160", "offer 5").expect(false).got(offer(17, 5));
    check.did("offer 15").expect(true, "10 makes room").got(offer(18, 15));
    check.expect(16).got(pool.size());
    check.did("offer 10 again").expect(false, "15 is the lowest now").got(offer(1, 10));
    check.did("offer another 15").expect(false, "it isn't higher").got(offer(19, 15));
    check.holds(() -> pool.checkInvariants(ranks::containsKey));
  }

  @Test
  void offer_aRecordThatIsThere_isInThePoolOnce() {
    offer(1, 10);
    offer(2, 20);
    offer(1, 30);

    rule("an entry is in the pool at most once")
        .did("offer a: 10", "offer b: 20", "offer a: 30")
        .expect(2)
        .got(pool.size());
    rule("offering an entry again replaces its rank").expect(1).got(victim());
    pool.checkInvariants(ranks::containsKey);
  }

  @Test
  void victim_usedSinceItWasOffered_isNotNamed() {
    offer(1, 100);
    offer(2, 50);
    ranks.put(1, 0L);

    rule("a candidate whose rank has dropped is reinserted with its current rank")
        .did("a was idle for 100, b for 50", "GET a")
        .expect(2)
        .got(victim());
    pool.checkInvariants(ranks::containsKey);
  }

  @Test
  void victim_allUsedSince_isTheBestOfThem() {
    for (int handle = 1; handle <= 16; handle++) {
      offer(handle, 100 + handle);
      ranks.put(handle, (long) handle % 10);
    }

    rule("the victim is the candidate with the highest current rank")
        .did("16 candidates", "all were used, the one with rank 9 the longest ago")
        .expect(9)
        .got(victim());
    rule("candidates whose rank has dropped stay in the pool").expect(16).got(pool.size());
  }

  @Test
  void victim_noCandidateAnyMore_isNotNamed() {
    offer(1, 100);
    offer(2, 50);
    candidates.remove(1);

    rule("a pooled entry that is no longer a candidate is dropped, not evicted")
        .did("a and b have deadlines", "PERSIST a")
        .expect(2)
        .got(victim());
  }

  @Test
  void victim_noneRememberedIsACandidate_isOneOfTheOthers() {
    for (int handle = 1; handle <= 16; handle++) {
      offer(handle, 100 + handle);
      candidates.remove(handle);
    }

    rule("if the pool runs empty while candidates remain, victim() samples again")
        .did("16 candidates that rank high", "PERSIST all of them", "one that ranks low is left")
        .expect(SHOWN)
        .got(victim());
  }

  @Test
  void victim_fewCandidates_looksAtNoMoreThanThereAre() {
    int[] looks = {0};
    Candidates three = Candidates.of(() -> 3, random -> 1 + looks[0]++ % 3, handle -> handle <= 3);
    int victim = pool.victim(three, 1_000, new Random(1), handle -> handle);

    rule("victim() draws min(samples, candidates.size()) samples")
        .did("3 candidates", "1,000 samples")
        .expect(3)
        .got(looks[0]);
    rule("the victim is the sampled candidate with the highest rank").expect(3).got(victim);
  }

  @Test
  void victim_nobody_isNone() {
    rule("without candidates there is no victim").expect(Keyspace.NONE).got(victim());
  }

  @Test
  void victim_samplesAFewAndRemembersThem() {
    var random = new Random(6);
    Set<Integer> seen = new HashSet<>();
    Candidates thousand =
        Candidates.of(
            () -> 1_000,
            dice -> {
              int handle = 1 + dice.nextInt(1_000);
              seen.add(handle);
              return handle;
            },
            handle -> true);
    int victim = pool.victim(thousand, 5, random, handle -> handle);

    rule("victim() draws no more than the configured number of samples")
        .did("1,000 candidates", "5 samples")
        .expectThat("at most 5 candidates looked at", Integer.class, n -> n <= 5)
        .got(seen.size());
    rule("the victim is the sampled candidate with the highest rank")
        .expect(seen.stream().max(Integer::compare).orElseThrow())
        .got(victim);
    rule("sampled candidates stay in the pool").expect(seen.size()).got(pool.size());
  }

  @Test
  void victim_manyTimes_isAlmostTheBest() {
    var random = new Random(7);
    var left = new HashSet<Integer>();
    for (int handle = 1; handle <= 1_000; handle++) {
      left.add(handle);
    }
    long sum = 0;
    for (int i = 0; i < 100; i++) {
      var list = List.copyOf(left);
      Candidates all =
          Candidates.of(left::size, dice -> list.get(dice.nextInt(list.size())), left::contains);
      int victim = pool.victim(all, 5, random, handle -> handle);
      sum += victim;
      left.remove(victim);
      pool.remove(victim);
    }
    rule("the eviction pool finds better victims than five samples alone")
        .did("1,000 candidates of ranks 1 to 1,000", "100 of them are evicted")
        .expectThat(
            "an average rank above 850 (exact: 950, with the pool: 885, without: 815)",
            Long.class,
            n -> n > 850)
        .got(sum / 100);
  }

  @Test
  void victim_withAFullPool_stillDrawsEverySample() {
    for (int handle = 1; handle <= 16; handle++) {
      rule("offer returns true if the entry is now in the pool")
          .did("offer entry " + handle + " to a pool that has room")
          .expect(true)
          .got(offer(handle, handle));
    }
    rule("offer replaces an entry's rank, even with the lowest rank in a full pool")
        .did("ranks 1 to 16", "offer entry 8 again, with rank 0")
        .expect(true)
        .got(offer(8, 0));
    int[] drawn = {0};
    Candidates many = Candidates.of(() -> 1_000, random -> 100 + ++drawn[0], handle -> true);
    int victim = pool.victim(many, 7, new Random(1), handle -> handle);

    var check = rule("every call draws min(samples, candidates.size()) samples");
    check.did("a full pool", "victim() with 7 samples, of ranks 101 to 107");
    check.expect(7, "samples").got(drawn[0]);
    check.expect(107, "the victim's rank").got(victim);
  }

  @Test
  void victim_aSingleCandidateOfAnyRank_isPooledAndReturned() {
    Candidates one = Candidates.of(() -> 1, random -> SHOWN, handle -> handle == SHOWN);
    for (long rank : new long[] {Long.MIN_VALUE, -1, 0, Long.MAX_VALUE}) {
      for (int samples : new int[] {1, 5}) {
        var empty = new VictimPool();
        var check = rule("victim() offers every sample and leaves the victim in the pool");
        check.did("one candidate, of rank " + rank, "victim() with a sample size of " + samples);
        check.expect(SHOWN).got(empty.victim(one, samples, new Random(1), handle -> rank));
        check.expect(1, "entry in the pool").got(empty.size());
        rule("offer returns true if the entry is now in the pool")
            .did("offer a pooled entry again, with the same rank")
            .expect(true)
            .got(empty.offer(SHOWN, rank));
        empty.offer(1, Long.MAX_VALUE);
        rule("a pooled entry that is no longer a candidate is dropped, whatever its rank")
            .did("entry 1 has the rank Long.MAX_VALUE, but only entry " + SHOWN + " is a candidate")
            .expect(SHOWN)
            .got(
                empty.victim(
                    one, samples, new Random(1), handle -> handle == 1 ? Long.MAX_VALUE : rank));
      }
    }
  }

  @Test
  void victim_atAnySampleSizeAndRank_drawsEverySample() {
    for (int samples : new int[] {1, 16, 17, 100}) {
      for (long rank : new long[] {Long.MIN_VALUE, 0, Long.MAX_VALUE}) {
        int[] drawn = {0};
        Candidates many = Candidates.of(() -> 1_000, random -> ++drawn[0], handle -> true);
        new VictimPool().victim(many, samples, new Random(1), handle -> rank);
        rule("every call draws min(samples, candidates.size()) samples")
            .did("1,000 candidates of rank " + rank, "a sample size of " + samples)
            .expect(samples)
            .got(drawn[0]);
      }
    }
  }

  @Test
  void victim_adjacentRanksOfAnyMagnitude_areComparedExactly() {
    for (long base : new long[] {Long.MIN_VALUE + 1, -1, Integer.MAX_VALUE, Long.MAX_VALUE - 2}) {
      var check = rule("the victim has the highest current rank, which can be any long");
      offer(1, base + 2);
      offer(2, base + 1);
      check.did("entry 1 ranks " + (base + 2), "entry 2 ranks " + (base + 1));
      check.expect(1).got(victim());
      ranks.put(1, base);
      check.did("entry 1 drops to " + base).expect(2).got(victim());
      ranks.put(2, base + 2);
      check.did("entry 2 rises to " + (base + 2)).expect(2).got(victim());
    }
  }
}
