package dev.rediscover.drills.bloom;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.drills.cost.Footprint;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import java.util.Random;
import java.util.SplittableRandom;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// What a filter remembers, how often it errs, and how large it is.
@Exercise(value = "bloom-filter", points = 2)
class BloomFilterTest {
  @Test
  void emptyFilter_hasNothing() {
    var filter = new BloomFilter(100, 0.01);
    rule("an empty filter returns false for every element")
        .did("a filter for 100 elements", "query an element")
        .expect(false)
        .got(filter.mayHave(-3L));
  }

  @Property(tries = 100, afterFailure = AfterFailureMode.PREVIOUS_SEED)
  void whatWasAdded_isFound(
      @ForAll long seed, @ForAll @IntRange(min = 1, max = 2_000) int elements) {
    var filter = new BloomFilter(elements, 0.05);
    var hashes = new SplittableRandom(seed);
    for (int i = 0; i < elements; i++) {
      filter.add(hashes.nextLong());
    }
    var again = new SplittableRandom(seed);
    var check = rule("a Bloom filter has no false negatives");
    check.did("a filter for " + elements + " elements", "add that many elements");
    for (int i = 0; i < elements; i++) {
      check.expect(true).got(filter.mayHave(again.nextLong()), "for element " + i);
    }
  }

  private static int strangersTakenIn(BloomFilter filter, int elements) {
    var hashes = new SplittableRandom(7);
    for (int i = 0; i < elements; i++) {
      filter.add(hashes.nextLong());
    }
    int wrong = 0;
    for (int i = 0; i < 100_000; i++) {
      wrong += filter.mayHave(hashes.nextLong()) ? 1 : 0;
    }
    return wrong;
  }

  @Test
  @DisplayName("false positive rate: is as requested")
  void strangers_areRarelyTakenIn() {
    rule("a filter at capacity has about the requested false positive rate")
        .did(
            "a filter for 50,000 elements, p = 0.01", "add 50,000", "query 100,000 absent elements")
        .expectThat("700 to 1,200 false positives", Integer.class, n -> n >= 700 && n <= 1_200)
        .got(strangersTakenIn(new BloomFilter(50_000, 0.01), 50_000));
    rule("the false positive rate follows the constructor's argument")
        .did("a filter for 50,000 elements, p = 0.001", "add 50,000, query 100,000 absent elements")
        .expectThat("40 to 180 false positives", Integer.class, n -> n >= 40 && n <= 180)
        .got(strangersTakenIn(new BloomFilter(50_000, 0.001), 50_000));
  }

  @Test
  void filter_isAsSmallAsItCanBe() {
    var check = rule("a filter uses -ln(p) / (ln 2)² bits per element, plus at most rounding");
    check.did("a filter for 1,000,000 elements, p = 0.01");
    check
        .expectThat("9.58 million bits", Long.class, bits -> bits >= 9_580_000 && bits < 9_650_000)
        .got(new BloomFilter(1_000_000, 0.01).bits());
  }

  @Test
  void aLargeFilter_usesAllOfItself() {
    var filter = new BloomFilter(100_000_000, 0.3);
    var check = rule("hashes are spread over the entire bit array");
    check.did("a filter for 100,000,000 elements", "add 1,000 elements");
    var hashes = new SplittableRandom(1);
    for (int i = 0; i < 1_000; i++) {
      filter.add(hashes.nextLong());
    }
    int wrong = 0;
    for (int i = 0; i < 100_000; i++) {
      wrong += filter.mayHave(hashes.nextLong()) ? 1 : 0;
    }
    check
        .did("query 100,000 absent elements")
        .expect(0, "it is nearly empty")
        .measured(wrong, "false positives");
  }

  @Test
  void emptyFilter_withAHighErrorRate_isStillEmpty() {
    rule("an empty filter returns false for every element, whatever its false positive rate")
        .did("a filter for 100 elements, p = 0.9", "query an element")
        .expect(false)
        .got(new BloomFilter(100, 0.9).mayHave(-3L));
  }

  @Test
  @DisplayName("filter with more than 2^31 bits: works")
  void filter_withMoreThan2To31Bits_works() {
    var check = rule("a filter may have more than 2^31 bits, and uses all 64 bits of the hash");
    check.did("a filter for 100,000,000 elements, p = 0.00003");
    var filter = new BloomFilter(100_000_000, 0.00003);
    check
        .expectThat("about 2,168 million", Long.class, n -> n > 2.16e9 && n < 2.19e9)
        .measured(filter.bits(), "bits");
    check.did("add 200,000 elements");
    new SplittableRandom(1).longs(200_000).forEach(filter::add);
    long found = new SplittableRandom(1).longs(1_000).filter(filter::mayHave).count();
    check.did("query 1,000 of them").expect(1_000L).measured(found, "found");
    long wrong = new SplittableRandom(2).longs(500_000).filter(filter::mayHave).count();
    check.did("query 500,000 absent elements");
    check.expectThat("at most 5", Long.class, n -> n <= 5).measured(wrong, "false positives");
  }

  @LargeTest
  @Test
  @SeeHint(1)
  void memory_isOneBitPerPosition() {
    var filter = new BloomFilter(100_000, 0.01);
    new Random(1).longs(100_000).forEach(filter::add);
    rule("the filter stores m bits, and neither a byte per bit nor the elements")
        .did("100,000 elements at 1%, for which m bits are 120,000 bytes", "add them")
        .expectThat("at most 300,000 bytes", Long.class, bytes -> bytes <= 300_000)
        .measured(Footprint.of(filter), "bytes");
  }
}
