package dev.rediscover.drills.window;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.drills.cost.Footprint;
import dev.rediscover.drills.cost.Growth;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Windows, keys, late hits and memory, under a clock that the test moves.
@Exercise(value = "window-counter", points = 2)
@SmallTests
class WindowCounterTest {
  private static final long START = 4_000_000_000L;

  private long now;
  private WindowCounter counter;
  private Check check;

  @Test
  @Step(1)
  @SeeHint(1)
  void hit_leavesTheWindowAfterExactlyItsLength() {
    start("total counts the hits that are less than one window old", 60);
    total(0);
    hit();
    hit();
    advance(59);
    hit();
    total(3);
    advance(1);
    total(1);
    advance(59);
    total(0);
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void idleTime_leavesNoOldHits() {
    start("hits do not return, however long the counter is idle", 3);
    for (long idle : new long[] {3, 4, 6, 3_000_000_000L}) {
      hit();
      advance(1);
      hit();
      total(2);
      advance(idle);
      total(0);
    }
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(1)
  @SeeHint(1)
  void total_doesNotVisitEachHit() {
    Growth.LOGARITHMIC.check(
        "hit and total do not visit each hit",
        "n hits, then n times: hit, total",
        n -> {
          var large = new WindowCounter(10, () -> 100);
          IntStream.range(0, n).forEach(_ -> large.hit());
          return _ -> {
            large.hit();
            large.total();
          };
        });
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(1)
  @SeeHint(1)
  void newSecond_doesNotVisitEachHit() {
    checkEachSecond(
        "hit and total do not visit each hit when the clock moves",
        "n hits",
        "hit, total",
        (large, _) -> large.hit(),
        large -> {
          large.hit();
          large.total();
        });
  }

  @LargeTest
  @Test
  @Step(1)
  @SeeHint(1)
  void randomHits_matchAModel() {
    WindowModel.check(1, "total counts the hits that are less than one window old");
  }

  @Test
  @Step(2)
  @SeeHint(2)
  void count_isPerKey_andTotalCoversAll() {
    start("count returns one key's hits in the window, and total all hits", 60);
    count("a", 0);
    hitFor("a");
    hitFor("a");
    advance(30);
    hitFor("a");
    hitFor("");
    hit();
    count("a", 3);
    count("", 1);
    total(5);
    advance(30);
    count("a", 1);
    advance(30);
    total(0);
    count("", 0);
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(2)
  @SeeHint(2)
  void calls_doNotVisitEachKey() {
    Growth.LOGARITHMIC.check(
        "no call visits all keys",
        "hit n keys, then for each: hitFor, count, total",
        n -> {
          WindowCounter large = withKeys(n);
          return i -> {
            large.hitFor("key " + i);
            large.count("key " + i);
            large.total();
          };
        });
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(2)
  @SeeHint(2)
  void newSecond_doesNotVisitEachKey() {
    checkEachSecond(
        "no call visits all keys when the clock moves",
        "hit n keys",
        "hit, hitFor, count, total",
        (large, i) -> large.hitFor("key " + i),
        large -> {
          large.hit();
          large.hitFor("key 0");
          large.count("key 1");
          large.total();
        });
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(2)
  @SeeHint(2)
  void expiredSecond_doesNotVisitEachKey() {
    checkEachExpiry(
        "no call visits all keys when a second leaves the window",
        "hit, hitFor, count, total",
        large -> {
          large.hit();
          large.hitFor("key 0");
          large.count("key 1");
          large.total();
        });
  }

  @LargeTest
  @Test
  @Step(2)
  @SeeHint(2)
  void randomKeys_matchAModel() {
    WindowModel.check(2, "count returns one key's hits in the window, and total all hits");
  }

  @Test
  @Step(3)
  @SeeHint(3)
  void lateHit_expiresByItsOwnSecond() {
    start("a late hit leaves the window by its own second, not by its arrival", 60);
    hitFor("a");
    hitAt("a", -50, true);
    hitAt("a", -20, true);
    count("a", 3);
    advance(10);
    count("a", 2);
    total(2);
    advance(30);
    count("a", 1);
  }

  @Test
  @Step(3)
  @SeeHint(3)
  void hitOutsideTheWindow_isRejected() {
    start("hitAt accepts exactly the seconds of the current window", 60);
    hitAt("a", 0, true);
    hitAt("a", -59, true);
    hitAt("a", -60, false);
    hitAt("a", 1, false);
    count("a", 2);
    advance(1);
    total(1);
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(3)
  @SeeHint(3)
  void lateHit_doesNotMoveTheOthers() {
    Growth.LOGARITHMIC.check(
        "a late hit does not shift or scan the other hits",
        "n hits in each of two seconds, then n late hits between them",
        n -> {
          var large = new WindowCounter(10, () -> 100);
          IntStream.range(0, 2 * n).forEach(i -> large.hitAt("a", i < n ? 92 : 100));
          return _ -> large.hitAt("a", 95);
        });
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(3)
  @SeeHint(3)
  void lateHit_inANewSecond_doesNotVisitTheOthers() {
    checkEachSecond(
        "a late hit does not make any call shift or scan the other hits",
        "n hits in two seconds",
        "a late hit between them, count, total",
        (large, i) -> large.hitAt("a", i % 2 == 0 ? 92 : 100),
        large -> {
          large.hitAt("a", 95);
          large.count("a");
          large.total();
        });
  }

  @LargeTest
  @Test
  @Step(3)
  @SeeHint(3)
  void randomLateHits_matchAModel() {
    WindowModel.check(3, "a late hit counts exactly while its own second is in the window");
  }

  @Test
  @Step(4)
  @SeeHint(4)
  void activeKeys_areThoseWithAHitInTheWindow() {
    start("activeKeys counts the keys that have a hit in the window", 60);
    hit();
    count("unknown", 0);
    hitAt("rejected", -60, false);
    activeKeys(0);
    hitFor("a");
    hitFor("a");
    hitAt("a", -40, true);
    hitAt("b", -30, true);
    activeKeys(2);
    advance(30);
    activeKeys(1);
    advance(30);
    activeKeys(0);
  }

  @LargeTest
  @Test
  @Step(4)
  @SeeHint(4)
  void burst_takesNoMemoryPerHit() {
    start("memory does not grow with the hits of one key and second", 10);
    for (int i = 0; i < 50_000; i++) {
      counter.hit();
      counter.hitFor("a");
      counter.hitAt("b", now - i % 10);
    }
    check.did("150,000 hits for two keys");
    expectLittleMemory();
    activeKeys(2);
  }

  @LargeTest
  @Test
  @Step(4)
  @SeeHint(4)
  void idleKeys_areReleased() {
    start("a key without hits in the window is released, even if it is never used again", 10);
    for (int i = 0; i < 20_000; i++) {
      now++;
      counter.hitFor("key " + i);
    }
    check.did("20,000 times: clock +1 s, hitFor a new key");
    expectLittleMemory();
    activeKeys(10);
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(4)
  @SeeHint(4)
  void activeKeys_doesNotVisitEachKey() {
    Growth.LOGARITHMIC.check(
        "activeKeys does not visit all keys",
        "hit n keys, call activeKeys n times",
        n -> {
          WindowCounter large = withKeys(n);
          return _ -> large.activeKeys();
        });
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(4)
  @SeeHint(4)
  void activeKeys_inANewSecond_doesNotVisitEachKey() {
    checkEachSecond(
        "activeKeys does not visit all keys when the clock moves",
        "hit n keys",
        "activeKeys",
        (large, i) -> large.hitFor("key " + i),
        WindowCounter::activeKeys);
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(4)
  @SeeHint(4)
  void activeKeys_afterAnExpiredSecond_doesNotVisitEachKey() {
    checkEachExpiry(
        "activeKeys does not visit all keys when a second leaves the window",
        "activeKeys",
        WindowCounter::activeKeys);
  }

  @LargeTest
  @Test
  @Step(4)
  @SeeHint(4)
  void randomCalls_matchAModel() {
    WindowModel.check(4, "activeKeys and the counts agree with the hits in the window");
  }

  /// Runs a round of calls in each second from 101 on. No hit leaves the window in that time.
  private static void checkEachSecond(
      String rule,
      String filled,
      String called,
      ObjIntConsumer<WindowCounter> fill,
      Consumer<WindowCounter> round) {
    Growth.LOGARITHMIC.checkRounds(
        rule,
        filled + ", then " + Growth.ROUNDS + " rounds of: clock +1 s, " + called,
        n -> {
          var clock = new AtomicLong(100);
          var large = new WindowCounter(Growth.ROUNDS + 10, clock::get);
          IntStream.range(0, n).forEach(i -> fill.accept(large, i));
          return () -> {
            clock.incrementAndGet();
            round.accept(large);
          };
        });
  }

  /// In each round one old key leaves the window, while n newer keys stay in it.
  private static void checkEachExpiry(String rule, String called, Consumer<WindowCounter> round) {
    Growth.LOGARITHMIC.checkRounds(
        rule,
        "hit n keys, then rounds of: clock +1 s (one older key expires), " + called,
        n -> {
          var clock = new AtomicLong(100);
          var large = new WindowCounter(Growth.ROUNDS + 1, clock::get);
          for (int i = 0; i < Growth.ROUNDS; i++) {
            large.hitFor("old " + i);
            clock.incrementAndGet();
          }
          IntStream.range(0, n).forEach(i -> large.hitFor("key " + i));
          return () -> {
            clock.incrementAndGet();
            round.accept(large);
          };
        });
  }

  private static WindowCounter withKeys(int count) {
    var large = new WindowCounter(10, () -> 100);
    IntStream.range(0, count).forEach(i -> large.hitFor("key " + i));
    return large;
  }

  private void start(String rule, int windowSeconds) {
    now = START;
    check = rule(rule).did("a window of " + windowSeconds + " s");
    counter = new WindowCounter(windowSeconds, () -> now);
  }

  private void expectLittleMemory() {
    check.expectThat("at most 100,000 bytes", Long.class, bytes -> bytes <= 100_000);
    check.measured(Footprint.of(counter), "bytes");
  }

  private void advance(long seconds) {
    check.did("clock +" + seconds + " s");
    now += seconds;
  }

  private void hit() {
    check.did("hit");
    counter.hit();
  }

  private void hitFor(String key) {
    check.did("hitFor \"" + key + '"');
    counter.hitFor(key);
  }

  private void hitAt(String key, int offset, boolean expected) {
    check.did("hitAt \"" + key + "\", now " + (offset < 0 ? "- " : "+ ") + Math.abs(offset));
    check.expect(expected).got(counter.hitAt(key, now + offset));
  }

  private void total(long expected) {
    check.did("total").expect(expected).got(counter.total());
  }

  private void count(String key, long expected) {
    check.did("count \"" + key + '"').expect(expected).got(counter.count(key));
  }

  private void activeKeys(int expected) {
    check.did("activeKeys").expect(expected).got(counter.activeKeys());
  }
}
