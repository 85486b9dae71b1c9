package dev.rediscover.expiry;

import static dev.rediscover.lessons.Check.rule;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.lessons.fixture.ManualClock;
import dev.rediscover.store.Expiry;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.SetCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@Exercise(value = "2.1", points = 3)
@Step(1)
@SmallTests
@SeeHint(2)
class DeadlinesTest {
  private final MortalKeys db = new MortalKeys();

  @BeforeEach
  void drawOnFailure() {
    db.draw();
  }

  @Test
  @SeeHint(4)
  void get_beforeTheDeadline_findsTheValue() {
    db.set("grape", 100);
    db.clock.advance(99);

    rule("a key is live before its deadline: isDead is true only if now is later")
        .did("SET grape … PX 100", "clock +99 ms", "GET grape")
        .expect("value of grape")
        .got(db.get("grape"));
  }

  @Test
  @SeeHint(4)
  void get_atTheDeadline_stillFindsTheValue() {
    db.set("grape", 100);
    db.clock.advance(100);

    rule("a key expires when now > deadline, not when now == deadline")
        .did("SET grape … PX 100", "clock +100 ms", "GET grape")
        .expect("value of grape", "now is at the deadline, not past it")
        .got(db.get("grape"));
  }

  @Test
  @SeeHint(1)
  void setDeadline_again_movesItAndListsItOnce() {
    int handle = db.set("grape", 100);
    db.deadlines.setDeadlineMillis(handle, ManualClock.START + 200);

    rule("setting a deadline replaces the previous one")
        .did("SET grape … PX 100", "PEXPIRE grape 200")
        .expect(ManualClock.START + 200)
        .got(db.deadlines.deadlineMillis(handle));
    rule("setDeadlineMillis appends an entry to the list exactly once, when "
            + "has(handle) is still false")
        .expect(1)
        .got(db.deadlines.size());
  }

  @Test
  void clear_firstMiddleLastAndOnly_leavesNoGap() {
    for (int victim = 0; victim < 5; victim++) {
      var one = new MortalKeys();
      one.draw();
      var handles = new ArrayList<Integer>();
      for (int i = 0; i < 5; i++) {
        handles.add(one.set("k" + i, 100));
      }
      while (!handles.isEmpty()) {
        int handle = handles.remove(Math.min(victim, handles.size() - 1));
        var check =
            rule("clear moves the last handle into the gap, sets its position to its new "
                    + "index plus 1, shrinks the list, and then zeroes the vacated element and "
                    + "the cleared entry's position")
                .did("5 keys with deadlines", "PERSIST one after the other");
        check.did("clear(" + handle + ") with the list " + listed(one.deadlines));
        check.expect(true, "it had a deadline").got(one.deadlines.clear(handle));
        check.did("clear(" + handle + ") again");
        check.expect(false, "it has none now").got(one.deadlines.clear(handle));
        check.holds(() -> assertThat(listed(one.deadlines)).hasSameElementsAs(handles));
        check.holds(() -> one.deadlines.checkInvariants());
      }
    }
  }

  @Test
  @SeeHint(4)
  void isDead_noDeadline_never() {
    int handle = db.set("grape");
    db.set("fig", 100);
    db.clock.advance(1L << 50);

    rule("a key without a TTL never expires, so isDead checks has(handle)")
        .did("SET grape …", "clock + 35,000 years")
        .expect(false)
        .got(db.deadlines.isDead(handle));
  }

  @Test
  @SeeHint(4)
  void get_afterTheDeadline_findsNothing() {
    db.set("grape", 100);
    db.clock.advance(101);

    rule("a key expires when now > deadline")
        .did("SET grape … PX 100", "clock +101 ms", "GET grape")
        .expect(null, "the key is gone")
        .got(db.get("grape"), "1 ms after its deadline");
  }

  @Test
  @SeeHint(4)
  void get_afterTheDeadline_removesTheKey() {
    db.set("grape", 100);
    db.clock.advance(101);
    db.get("grape");

    rule("lazy expiration removes the key with the reason EXPIRED")
        .did("SET grape … PX 100", "clock +101 ms", "GET grape")
        .expect(List.of("grape EXPIRED"))
        .got(db.removals);
    rule("a removed key is not counted").expect(0).got(db.keyspace.size());
    rule("a removed key has no deadline").expect(0).got(db.deadlines.size());
  }

  @Test
  @SeeHint(4)
  void isDead_deadlineLongAgo_isDead() {
    int handle = db.set("grape");
    db.deadlines.setDeadlineMillis(handle, 0);

    rule("0 is a valid deadline and does not mean \"no TTL\"")
        .did("SET grape …", "deadline 0")
        .expect(true)
        .got(db.deadlines.isDead(handle));
    rule("an entry with deadline 0 has a deadline").expect(1).got(db.deadlines.size());

    var check = rule("a deadline of 0 is replaced and cleared like any other");
    db.deadlines.setDeadlineMillis(handle, 0);
    check.did("set the deadline 0 twice").expect(1, "entries in the list").got(db.deadlines.size());
    check.did("clear").expect(true).got(db.deadlines.clear(handle));
  }

  @LargeTest
  @Test
  @SeeHint(4)
  void scan_deadKeys_areNotShown() {
    db.set("apple");
    db.set("grape", 100);
    db.clock.advance(101);

    rule("SCAN and KEYS skip expired keys")
        .did("SET apple …", "SET grape … PX 100", "clock +101 ms", "SCAN")
        .holds(() -> assertThat(db.scanned()).containsExactly("apple"));
  }

  @Test
  @SeeHint(4)
  void exists_deadKey_isFalse() {
    db.set("grape", 100);
    db.clock.advance(101);

    rule("EXISTS treats an expired key as missing")
        .did("SET grape … PX 100", "clock +101 ms", "EXISTS grape")
        .expect(false)
        .got(db.keyspace.exists(Slice.of("grape")));
  }

  @Test
  void setNx_overADeadKey_sets() {
    db.set("grape", 100);
    db.clock.advance(101);

    rule("SET NX treats an expired key as missing")
        .did("SET grape … PX 100", "clock +101 ms", "SET grape new NX")
        .expect(true)
        .got(db.keyspace.set(Slice.of("grape"), Slice.of("new"), SetCondition.IF_ABSENT));
    rule("clear removes an entry's deadline once; a second call for it changes nothing")
        .did("SET grape … PX 100", "clock +101 ms")
        .did("SET grape new NX, which clears the old entry and then the new one")
        .expect(0, "entries with a deadline")
        .got(db.deadlines.size());
  }

  @Test
  void randomKey_allDead_findsNothing() {
    db.setMany("k", 50, 100);
    db.clock.advance(101);

    rule("RANDOMKEY terminates and returns nothing when all keys have expired")
        .did("50 keys with PX 100", "clock +101 ms", "RANDOMKEY")
        .expect(Keyspace.NONE)
        .got(db.keyspace.random(new Random(1)));
  }

  @Test
  void set_overAKeyWithADeadline_livesForEver() {
    db.set("grape", 100);
    db.set("grape");

    rule("SET clears the old TTL")
        .did("SET grape … PX 100", "SET grape …")
        .expect(Expiry.NO_DEADLINE)
        .got(db.deadlines.deadlineMillis(db.keyspace.find(Slice.of("grape"))));
  }

  @Test
  @SeeHint(1)
  void setKeepingTheDeadline_keepsIt() {
    int handle = db.set("grape", 100);
    db.keyspace.putKeepingDeadline(Slice.of("grape"), Slice.of("new"));

    rule("SET … KEEPTTL keeps the deadline")
        .did("SET grape … PX 100", "SET grape new KEEPTTL")
        .expect(ManualClock.START + 100)
        .got(db.deadlines.deadlineMillis(handle));
  }

  @Test
  void rename_takesTheDeadlineAlong() {
    db.set("grape", 100);
    db.set("raisin", 5_000);
    db.keyspace.rename(Slice.of("grape"), Slice.of("raisin"));

    rule("RENAME moves the deadline with the value")
        .did("SET grape … PX 100", "SET raisin … PX 5000", "RENAME grape raisin")
        .expect(ManualClock.START + 100)
        .got(Lifetime.deadlineMillis(db.keyspace, Slice.of("raisin")));
    rule("one key is left, with one deadline").expect(1).got(db.deadlines.size());
  }

  @Test
  @SeeHint(4)
  void clockJumps_deadlineStaysWhereItIs() {
    int handle = db.set("grape", 3_600_000);
    var check =
        rule("a deadline is an absolute time and does not move when the clock is set")
            .did("SET grape … PX 3600000", "clock -1 h");
    db.clock.advance(-3_600_000);
    check.expect(ManualClock.START + 3_600_000).got(db.deadlines.deadlineMillis(handle));
    check.expect(false).got(db.deadlines.isDead(handle));

    db.clock.advance(7_200_001);
    check.did("clock +2 h and 1 ms").expect(true).got(db.deadlines.isDead(handle));
  }

  private static List<Integer> listed(Deadlines deadlines) {
    var handles = new ArrayList<Integer>();
    for (int index = 0; index < deadlines.size(); index++) {
      handles.add(deadlines.at(index));
    }
    return handles;
  }

  @Test
  @SeeHint(1)
  void bytesAndTheMean_followTheDeadlines() {
    db.setMany("k", 1000, 100);
    rule("the memory of every deadline is counted")
        .did("1000 keys with deadlines")
        .expect(1000L * Deadlines.DEADLINE_BYTES)
        .got(db.deadlines.bytes());

    db.setMany("later", 1000, 300);
    db.clock.advance(10);
    rule("the mean TTL is the average remaining time in ms")
        .did("1000 keys with 100 ms, 1000 with 300", "clock +10 ms")
        .expect(190L)
        .got(db.deadlines.meanTtlMillis());
    db.clock.advance(100);
    rule("expired keys do not count in the mean TTL")
        .did("clock +100 ms")
        .expect(190L)
        .got(db.deadlines.meanTtlMillis());

    db.keyspace.clear();
    rule("without deadlines no bytes are counted for them")
        .did("FLUSHDB")
        .expect(0L)
        .got(db.deadlines.bytes());
    rule("without deadlines the mean TTL is 0")
        .did("FLUSHDB")
        .expect(0L)
        .got(db.deadlines.meanTtlMillis());
  }

  @Test
  @SeeHint(4)
  void random_picksEachOfThoseWithADeadline() {
    for (int i = 0; i < 1000; i++) {
      db.set("forever " + i);
    }
    db.setMany("volatile", 4, 100);
    int[] hits = new int[2000];
    var random = new Random(42);
    for (int i = 0; i < 4000; i++) {
      hits[db.deadlines.random(random)]++;
    }

    db.deadlines.forEach(handle ->
        rule("random returns the handle at a uniformly random index of the list")
            .did("4 of 1,004 keys have a deadline", "count handle " + handle + " in 4,000 picks")
            .expectThat("800 to 1200 times", Integer.class, n -> n >= 800 && n <= 1200)
            .got(hits[handle]));
  }

  @Test
  @SeeHint(4)
  void random_noDeadlines_findsNothing() {
    db.set("apple");

    rule("random() returns NONE if no entry has a deadline")
        .expect(Keyspace.NONE)
        .got(db.deadlines.random(new Random(1)));
  }

  @Test
  @SeeHint(4)
  void keepTheDead_deadKey_isHiddenButStays() {
    db.set("grape", 100);
    db.deadlines.keepTheDead(true);
    db.clock.advance(101);

    rule("isDead does not depend on keepsTheDead()")
        .did("keepTheDead(true)", "SET grape … PX 100", "clock +101 ms", "GET grape")
        .expect(null)
        .got(db.get("grape"));
    rule("while keepsTheDead() is true, an expired key stays").expect(List.of()).got(db.removals);
  }

  @Test
  void listener_hearsOfEachChange() {
    var heard = new ArrayList<String>();
    int first = db.set("first", 100);
    db.deadlines.plugIn(
        new DeadlineListener() {
          @Override
          public void scheduled(int handle, long deadlineMillis) {
            heard.add("+" + handle + " " + (deadlineMillis - ManualClock.START));
            rule("the deadline is stored before the listener is notified")
                .did("a deadline is set", "ask for it inside the listener")
                .expect(deadlineMillis)
                .got(db.deadlines.deadlineMillis(handle));
          }

          @Override
          public void cancelled(int handle) {
            heard.add("-" + handle);
            rule("the deadline is removed before the listener is notified")
                .did("a deadline is cleared", "has(handle) inside the listener")
                .expect(false)
                .got(db.deadlines.has(handle));
          }
        });
    int second = db.set("second", 200);
    db.deadlines.setDeadlineMillis(second, ManualClock.START + 300);
    db.deadlines.clear(first);
    db.deadlines.clear(first);

    rule("the listener is notified of every deadline that is set or cleared")
        .expect(
            List.of(
                "+" + first + " 100", "+" + second + " 200", "+" + second + " 300", "-" + first))
        .got(heard);
  }
}
