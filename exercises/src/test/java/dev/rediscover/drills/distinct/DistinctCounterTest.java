package dev.rediscover.drills.distinct;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.drills.cost.Footprint;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.drills.cost.Operations;
import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// How far an estimate is from the truth.
@Exercise(value = "distinct-counter", points = 3)
class DistinctCounterTest {
  /// A counter that has seen the things from `first` on, `count` of them.
  private static DistinctCounter seen(int first, int count) {
    var counter = new DistinctCounter();
    for (int i = first; i < first + count; i++) {
      counter.add(hash(i));
    }
    return counter;
  }

  private static long hash(int thing) {
    return new SplittableRandom(thing).nextLong();
  }

  /// Five times the error that is to be expected.
  private static Check about(long count, Check check) {
    return check.expectThat(
        String.format(Locale.ROOT, "%,d, within 4%%", count),
        Long.class,
        estimate -> Math.abs(estimate - count) <= Math.max(2, count / 25));
  }

  @Test
  @DisplayName("empty counter: estimates 0")
  void nothing_isNone() {
    rule("an empty counter estimates 0").did("estimate").expect(0L).got(seen(0, 0).estimate());
  }

  @Test
  void few_areCountedWell() {
    for (int count : new int[] {1, 10, 100, 5_000, 20_000}) {
      about(count, rule("small cardinalities are estimated within 4%"))
          .did("add " + count + " distinct elements")
          .got(seen(0, count).estimate());
    }
  }

  @Test
  void many_areCountedWell() {
    for (int count : new int[] {100_000, 300_000, 1_000_000}) {
      about(count, rule("large cardinalities are estimated within 4%"))
          .did("add " + count + " distinct elements")
          .got(seen(0, count).estimate());
    }
  }

  @Test
  void repetitions_changeNothing() {
    DistinctCounter counter = seen(0, 50_000);
    long once = counter.estimate();
    for (int i = 0; i < 200_000; i++) {
      counter.add(hash(i % 1_000));
    }
    rule("duplicates do not change the estimate")
        .did("add 50,000 elements", "add 1,000 of them 200 more times")
        .expect(once, "as before")
        .got(counter.estimate());
  }

  @Test
  void addAll_isTheUnion() {
    DistinctCounter monday = seen(0, 200_000);
    DistinctCounter tuesday = seen(100_000, 200_000);
    monday.addAll(tuesday);
    var check = rule("a merge yields the counter of the union and leaves its argument unchanged");
    check.did(
        "add 0 to 199,999 to one counter and 100,000 to 299,999 to another",
        "merge the second into the first");
    check
        .expect(seen(0, 300_000).estimate(), "the estimate for 0 to 299,999")
        .got(monday.estimate());
    check
        .expect(seen(100_000, 200_000).estimate(), "as before")
        .got(tuesday.estimate(), "the second counter");
  }

  @Test
  void estimate_afterEachChange_isCurrent() {
    DistinctCounter counter = seen(0, 1_000);
    var check = rule("an estimate reflects every earlier add and addAll");
    about(1_000, check.did("add 1,000 elements", "estimate")).got(counter.estimate());
    for (int i = 1_000; i < 2_000; i++) {
      counter.add(hash(i));
    }
    about(2_000, check.did("add 1,000 more", "estimate")).got(counter.estimate());
    counter.addAll(seen(2_000, 3_000));
    about(5_000, check.did("merge 3,000 more", "estimate")).got(counter.estimate());
  }

  @Test
  @DisplayName("estimate above 2^31: does not overflow")
  void estimate_above2To31_doesNotOverflow() {
    // In a stream this large, only hashes with 13 or more zeros affect the final registers, so the
    // test generates only those. There is one mask for each common way to split a hash.
    long run = (1L << 13) - 1;
    long[] masks = {run << 37, run << 51, run << 14, run};
    long cardinality = 5_000_000_000L;
    long each = cardinality >> 13;
    var counter = new DistinctCounter();
    var random = new SplittableRandom(1);
    for (long mask : masks) {
      random.longs(each).forEach(hash -> counter.add(hash & ~mask));
    }
    // A counter that mixes the hash again sees an ordinary stream, and must count that instead.
    long added = each * masks.length;
    rule("an estimate may exceed 2^31")
        .did("add the hashes that determine the registers for 5,000,000,000 elements")
        .expectThat(
            "5,000,000,000, within 4%",
            Long.class,
            n -> Math.abs(n - cardinality) <= cardinality / 25 || Math.abs(n - added) <= added / 25)
        .got(counter.estimate());
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(2)
  void add_visitsOneRegister_andKeepsNoElements() {
    var counter = new DistinctCounter();
    var random = new Random(1);
    long operations = Operations.of(() -> random.longs(1_000).forEach(counter::add));
    rule("add takes O(1) time, so it cannot visit all registers")
        .did("add 1,000 hashes")
        .expectThat("at most 1,000 operations per call", Long.class, each -> each <= 1_000)
        .measured(operations / 1_000, "operations per call");
    random.longs(50_000).forEach(counter::add);
    rule("memory does not grow with the cardinality")
        .did("add 51,000 hashes")
        .expectThat("at most 100,000 bytes", Long.class, bytes -> bytes <= 100_000)
        .measured(Footprint.of(counter), "bytes");
  }
}
