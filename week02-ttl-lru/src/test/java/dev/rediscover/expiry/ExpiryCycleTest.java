package dev.rediscover.expiry;

import static dev.rediscover.lessons.Check.rule;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@Exercise("2.2")
@SmallTests
class ExpiryCycleTest {
  private final FakeNanos nanos = new FakeNanos(0);
  private final ExpiryTuning tuning = new ExpiryTuning(20, 10, 1_000, 25_000);
  private final ExpiryCycle cycle = new ExpiryCycle(nanos, tuning);
  private final List<String> worked = new ArrayList<>();

  /// A sweeper that takes a set time and finds a set number of dead keys.
  private final class Worker implements Sweeper {
    final String name;
    long takesNanos;
    double stale;
    int removes = 3;

    Worker(String name, long takesNanos) {
      this.name = name;
      this.takesNanos = takesNanos;
      cycle.add(this);
    }

    @Override
    public int sweep(Budget budget) {
      worked.add(name);
      nanos.now += takesNanos;
      return removes;
    }

    @Override
    public double stalePercent() {
      return stale;
    }
  }

  @Test
  @Step(2)
  void slow_timeForAll_letsEachWorkOnce() {
    new Worker("a", 100);
    new Worker("b", 100);
    int removed = cycle.slow();

    rule("a cycle sweeps each keyspace once").expect(List.of("a", "b")).got(worked);
    rule("a cycle returns the number of keys removed").expect(6).got(removed);
    rule("removed() is the total over all cycles").expect(6L).got(cycle.removed());
    rule("a cycle that finishes within its budget is not counted as out of time")
        .expect(0L)
        .got(cycle.outOfTimeCount());

    cycle.slow();
    rule("removed() is the total over all cycles")
        .did("two cycles that remove 6 keys each")
        .expect(12L)
        .got(cycle.removed());
  }

  @Test
  @Step(2)
  void slow_oneTakesAllTheTime_theNextOneBeginsTheNextCycle() {
    new Worker("a", 25_000);
    new Worker("b", 100);
    new Worker("c", 100);
    cycle.slow();
    rule("all keyspaces share one budget")
        .did("a takes all the time of a cycle")
        .expect(List.of("a"))
        .got(worked);
    rule("a cycle that ran out of time is counted").expect(1L).got(cycle.outOfTimeCount());

    cycle.slow();
    rule("the next cycle starts with the keyspace after the last one swept")
        .did("a takes all the time of a cycle", "two cycles")
        .expect(List.of("a", "b", "c", "a"))
        .got(worked);

    rule("every cycle that ends with its budget spent is counted")
        .did("a takes all the time of a cycle", "two cycles")
        .expect(2L)
        .got(cycle.outOfTimeCount());
  }

  @Test
  @Step(2)
  void slow_twoTakeTheTimeTogether_theThirdWaits() {
    new Worker("a", 15_000);
    new Worker("b", 15_000);
    new Worker("c", 100);
    cycle.slow();

    rule("the budget covers the whole cycle and is not restarted for each keyspace")
        .did("a cycle may take 25,000 ns", "a takes 15,000 ns", "b takes 15,000 ns")
        .expect(List.of("a", "b"))
        .got(worked);

    worked.clear();
    cycle.slow();
    rule("the next cycle starts with the keyspace after the last one swept")
        .did("a cycle sweeps a and b, but not c", "another cycle")
        .expect(List.of("c", "a", "b"))
        .got(worked);
  }

  @Test
  @Step(3)
  void fast_nothingToDo_doesNothing() {
    new Worker("a", 100);
    cycle.slow();
    worked.clear();

    rule("the fast cycle is skipped if the last cycle finished in time and few keys are " + "stale")
        .did("a slow cycle with time to spare", "fast cycle")
        .expect(0)
        .got(cycle.fast());
    rule("a skipped fast cycle sweeps no keyspace").expect(List.of()).got(worked);

    new Worker("b", 100).stale = 50;
    rule("the minimum interval counts from the last fast cycle that actually ran")
        .did("a slow cycle", "a fast cycle that is skipped", "50 % are stale", "fast cycle")
        .expect(6, "keys removed")
        .got(cycle.fast());
  }

  @Test
  @Step(3)
  void fast_afterACycleRanOutOfTime_works() {
    var worker = new Worker("a", 25_000);
    cycle.slow();
    worker.takesNanos = 1;

    rule("the fast cycle runs after a cycle that ran out of time")
        .did("a slow cycle that takes all its time", "fast cycle")
        .expect(3)
        .got(cycle.fast());
    nanos.now += 10_000;
    rule("the fast cycle is skipped again once a cycle finishes in time")
        .expect(0)
        .got(cycle.fast());
  }

  @Test
  @Step(3)
  void fast_manyAreDead_worksButNotTooOften() {
    var worker = new Worker("a", 500);
    worker.stale = 10.1;
    var check =
        rule("the fast cycle runs while more than 10 % are stale, at most once per 2 x "
                + "fastNanos from start to start")
            .did("10.1 % of the keys are expired", "a fast cycle may take 1,000 ns, and takes 500");
    check.expect(3).got(cycle.fast());
    nanos.now += 1_499;
    check.did("1,999 ns after it began").expect(0).got(cycle.fast());
    nanos.now += 1;
    check.did("2,000 ns after it began").expect(3).got(cycle.fast());
    worker.stale = 10;
    nanos.now += 10_000;
    check.did("10 % of the keys are expired").expect(0).got(cycle.fast());

    cycle.tune(new ExpiryTuning(20, 5, 1_000, 25_000));
    rule("the threshold of the fast cycle comes from tuning")
        .did("staleMaxPercent 5", "10 % of the keys are expired", "fast cycle")
        .expect(3)
        .got(cycle.fast());
  }

  @Test
  @Step(3)
  void fast_theClockIsAboutToWrap_isStillTooSoon() {
    nanos.now = Long.MAX_VALUE - 1_000;
    new Worker("a", 1).stale = 50;
    var check =
        rule("nanoTime can wrap around, so readings are subtracted and never compared directly")
            .did("the clock is 1,000 ns before its last number", "fast cycle");
    check.expect(3).got(cycle.fast());
    nanos.now += 500;
    check.did("500 ns later").expect(0).got(cycle.fast());
    nanos.now += 1_500;
    check.did("2,000 ns later").expect(3).got(cycle.fast());
  }

  @Test
  @Step(3)
  void fast_hasTheShorterBudget() {
    var first = new Worker("a", 1_000);
    first.stale = 50;
    new Worker("b", 1);
    cycle.fast();

    rule("the fast cycle uses fastNanos as its budget")
        .did("a takes 1,000 ns, a fast cycle's time")
        .holds(() -> assertThat(worked).containsExactly("a"));
  }

  @Test
  @Step(3)
  void fast_afterItRanOutOfTime_stillKeepsTheInterval() {
    var worker = new Worker("a", 25_000);
    cycle.slow();
    worker.takesNanos = 1_000;
    var check =
        rule("fast cycles start at least 2 x fastNanos apart, even after running out of time");
    check
        .did("a slow cycle runs out of time", "so does a fast cycle, after 1,000 ns")
        .expect(3)
        .got(cycle.fast());
    check.did("another fast cycle at once").expect(0).got(cycle.fast());
    nanos.now += 1_000;
    check.did("another one 1,000 ns later").expect(3).got(cycle.fast());
  }

  @Test
  @Step(2)
  void slow_sweepersThatRemoveNothing_runUntilTheBudgetIsSpent() {
    for (int i = 0; i < 30; i++) {
      new Worker("db " + i, 1_000).removes = 0;
    }
    var check = rule("a cycle stops when its budget is spent, whatever it has removed");
    check.did("a budget of 25,000 ns", "30 sweepers take 1,000 ns each and remove nothing");
    check.expect(0, "keys removed").got(cycle.slow());
    check.expect(25, "sweepers that ran").got(worked.size());
    check.expect(1L, "cycle out of time").got(cycle.outOfTimeCount());
  }

  @Test
  @Step(3)
  void fast_withAnotherTuningAndANegativeClock_keepsTheInterval() {
    cycle.tune(new ExpiryTuning(20, 10, 7_000, 25_000));
    nanos.now = -1_000_000;
    var worker = new Worker("a", 0);
    worker.stale = 50;
    worker.removes = 0;
    var check = rule("fast cycles start 2 x fastNanos apart, even if they remove nothing");
    check.did("fastNanos 7,000", "nanoTime is negative", "50 % are stale");
    for (int elapsed : new int[] {0, 13_999, 1}) {
      nanos.now += elapsed;
      cycle.fast();
      check.did("fast() after another " + elapsed + " ns");
      check.expect(elapsed == 1 ? 2 : 1, "cycles so far").got(worked.size());
    }
  }
}
