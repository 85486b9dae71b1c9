package dev.rediscover.expiry;

import static dev.rediscover.lessons.Check.rule;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.StarterField;
import dev.rediscover.lessons.fixture.ManualClock;
import dev.rediscover.store.IntColumn;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Exercise(value = "2.3", points = 3)
@SmallTests
class TimingWheelTest {
  private static final long TICK = 64;

  private final MortalKeys db = new MortalKeys();
  private final TimingWheel wheel = new TimingWheel(db.keyspace, db.deadlines, db.clock);

  TimingWheelTest() {
    db.deadlines.plugIn(wheel);
  }

  private int sweep() {
    return wheel.sweep(FakeNanos.forEver());
  }

  @ParameterizedTest
  @ValueSource(
      longs = {
        1,
        63,
        64,
        65,
        4_000,
        4_096,
        5_000,
        262_144,
        300_000,
        16_777_216,
        20_000_000,
        2_592_000_000L,
        315_360_000_000L,
        3_153_600_000_000L
      })
  void sweep_atTheDeadlineAndATickLater(long millis) {
    db.set("grape", millis);
    db.clock.advance(millis);
    int atTheDeadline = sweep();
    wheel.checkInvariants();
    rule("a key is not removed before it expires")
        .did("SET grape … PX " + millis, "clock +" + millis + " ms", "sweep")
        .expect(0)
        .got(atTheDeadline);

    db.clock.advance(TICK);
    rule("an expired key is removed within one 64 ms tick")
        .did("SET grape … PX " + millis, "clock +" + (millis + TICK) + " ms", "sweep")
        .expect(1)
        .got(sweep());
    wheel.checkInvariants();

    rule("a sweep removes keys with the reason EXPIRED")
        .expect(List.of("grape EXPIRED"))
        .got(db.removals);
  }

  @ParameterizedTest
  @ValueSource(longs = {64, 4_096, 262_144, 16_777_216, 1_073_741_824})
  void sweep_manySmallSteps_removesEachInItsTick(long spread) {
    // Deadlines on both sides of a slot's border, at every wheel.
    db.clock.advance(2 * spread - (ManualClock.START & (spread - 1)) + 4_096 - 300);
    sweep();
    long start = db.clock.getAsLong();
    for (int i = 0; i < 600; i += 7) {
      db.set("k" + i, i);
    }
    int removed = 0;
    while (db.clock.getAsLong() < start + 800) {
      db.clock.advance(50);
      removed += sweep();
      wheel.checkInvariants();
      long passed = db.clock.getAsLong() - start;
      long due = Math.clamp((passed + 6) / 7, 0, 86);
      long dueATickAgo = Math.clamp((passed - TICK + 6) / 7, 0, 86);
      rule("a sweep removes every key that expired more than a tick ago, and no live key")
          .did("86 keys, one deadline every 7 ms", "sweep every 50 ms, now " + passed + " ms")
          .expectThat(
              dueATickAgo + " to " + due + " keys removed",
              Integer.class,
              n -> n >= dueATickAgo && n <= due)
          .got(removed);
    }
  }

  @Test
  void sweep_nothingDue_removesNothing() {
    db.setMany("k", 1_000, 1_000_000);
    db.clock.advance(999_999);

    rule("a sweep removes no live key")
        .did("1,000 keys with PX 1000000", "clock +999,999 ms", "sweep")
        .expect(0)
        .got(sweep());
    wheel.checkInvariants();
  }

  @Test
  void setDeadline_inThePast_isRemovedNowWhateverItsSlotWouldBe() {
    // The hand stands at tick 70 of a wheel of 64 slots, the deadline is at tick 63: its highest
    // digit differs too, but it does not lie ahead.
    long tickNow = db.clock.getAsLong() / TICK;
    db.clock.advance(((4096 - tickNow % 4096) + 70) * TICK - db.clock.getAsLong() % TICK);
    sweep();
    db.set("grape", -8 * TICK);
    wheel.checkInvariants();

    rule("an overdue deadline goes into the current slot of wheel 0")
        .did("the current tick is 70", "PEXPIREAT grape, in tick 62", "sweep")
        .expect(1)
        .measured(wheel.sweep(FakeNanos.looks(100)), "keys removed");
    wheel.checkInvariants();
  }

  @Test
  void setDeadline_later_removesAtTheLaterOneOnly() {
    int handle = db.set("grape", 1_000);
    db.deadlines.setDeadlineMillis(handle, ManualClock.START + 500_000);
    db.clock.advance(2_000);

    rule("a rescheduled key is unlinked from its old slot")
        .did("SET grape … PX 1000", "PEXPIRE grape 500000", "clock +2 s", "sweep")
        .expect(0)
        .got(sweep());
    db.clock.advance(500_000);
    rule("a rescheduled key expires at its new deadline")
        .did("clock +500 s", "sweep")
        .expect(1)
        .got(sweep());
    wheel.checkInvariants();
  }

  @Test
  void setDeadline_earlier_removesAtTheEarlierOne() {
    int handle = db.set("grape", 500_000);
    db.deadlines.setDeadlineMillis(handle, ManualClock.START + 1_000);
    db.clock.advance(2_000);

    rule("a rescheduled key expires at its new deadline")
        .did("SET grape … PX 500000", "PEXPIRE grape 1000", "clock +2 s", "sweep")
        .expect(1)
        .got(sweep());
  }

  @Test
  void clear_takesTheKeyOutOfTheWheel() {
    int handle = db.set("grape", 1_000);
    db.set("fig", 1_000);
    db.deadlines.clear(handle);
    db.clock.advance(2_000);

    rule("PERSIST removes only that key from the wheel")
        .did("SET grape … PX 1000", "SET fig … PX 1000", "PERSIST grape", "clock +2 s", "sweep")
        .holds(() -> {
          assertThat(sweep()).isEqualTo(1);
          assertThat(db.scanned()).containsExactly("grape");
        });
    rule("after PERSIST the wheel no longer holds the key").expect(0).got(wheel.size());
    wheel.checkInvariants();
  }

  @Test
  void sweep_deadlineAlreadyPast_removesItNextTime() {
    int handle = db.set("grape");
    db.deadlines.setDeadlineMillis(handle, 0);

    rule("a deadline of 0 is removed by the next sweep")
        .did("SET grape …", "deadline 0", "sweep")
        .expect(1)
        .got(sweep());
  }

  @Test
  void sweep_theLastMillisecondOf64Bits_fitsIn() {
    int handle = db.set("grape");
    db.deadlines.setDeadlineMillis(handle, Long.MAX_VALUE);
    wheel.checkInvariants();
    db.clock.advance(1L << 55);

    rule("a deadline of Long.MAX_VALUE does not fire early")
        .did("deadline 9223372036854775807", "clock + a million years", "sweep")
        .expect(0)
        .got(sweep());
    wheel.checkInvariants();
  }

  @LargeTest
  @Test
  void sweep_manyDieAtOnce_stopsWhenTheBudgetIsSpent() {
    db.setMany("k", 10_000, 1_000_000);
    db.clock.advance(2_000_000);
    int sweeps = 0;
    int removed = 0;
    int most = 0;
    while (removed < 10_000 && sweeps < 10_000) {
      int now = wheel.sweep(FakeNanos.looks(3));
      wheel.checkInvariants();
      most = Math.max(most, now);
      removed += now;
      sweeps++;
    }

    rule("a sweep stops when its budget is spent, and the next sweep resumes")
        .did("10,000 keys with the same deadline", "sweeps whose budget lasts for 3 checks")
        .expect(10_000)
        .got(removed);
    rule("the budget is checked every 16 entries")
        .expectThat("at most 100 keys removed by one sweep", Integer.class, n -> n <= 100)
        .got(most);
  }

  @LargeTest
  @Test
  void sweep_manyMoveDownAtOnce_looksAtTheClockAllTheSame() {
    // All in one slot of 4 s, late in it: they move down, and none dies.
    db.clock.advance(8_192 - (ManualClock.START & 4_095));
    sweep();
    db.setMany("late", 10_000, 4_096 + 3_000);
    db.clock.advance(4_096 + 1);
    var nanos = new FakeNanos(1);
    int removed = wheel.sweep(new Budget(nanos).start(1_000_000));

    rule("cascaded entries also count toward the 16 entries between budget checks")
        .did("10,000 keys that expire in 7 s", "clock +4.1 s", "a sweep with time enough")
        .expectThat("at least 100 budget checks", Integer.class, looks -> looks >= 100)
        .got(nanos.looks);
    rule("cascading removes no live key").expect(0).got(removed);
    wheel.checkInvariants();
  }

  @Test
  void sweep_interruptedWhileMovingDown_stillFindsTheEarliest() {
    // All in one slot of 4 s. The early ones are last in its list, behind more late ones than a
    // short sweep moves.
    db.clock.advance(8_192 - (ManualClock.START & 4_095));
    sweep();
    db.setMany("early", 20, 4_096 + 10);
    db.setMany("late", 20, 4_096 + 3_000);
    db.clock.advance(4_096 + 1);
    wheel.sweep(FakeNanos.looks(1));
    db.clock.advance(100);

    rule("a partly cascaded slot is finished first")
        .did("20 keys that expire in 4.1 s, 20 in 7 s", "clock +4.1 s", "a sweep with little time")
        .did("clock +0.1 s", "a sweep with time enough")
        .expect(20, "the 20 that have expired")
        .got(sweep());
    wheel.checkInvariants();
  }

  @Test
  void sweep_interruptedAndTheRestDeleted_goesOnElsewhere() {
    db.clock.advance(8_192 - (ManualClock.START & 4_095));
    sweep();
    db.setMany("late", 40, 4_096 + 3_000);
    db.clock.advance(4_096 + 1);
    wheel.sweep(FakeNanos.looks(1));
    for (int i = 0; i < 40; i++) {
      db.keyspace.delete(Slice.of("late" + i));
    }
    db.set("grape", 1_000);
    db.clock.advance(2_000);
    var check =
        rule("nextSlot ignores halfEmptied once that slot is empty")
            .did("40 keys that expire in 7 s", "clock +4.1 s", "a sweep with little time, DEL all")
            .did("SET grape PX 1000", "clock +2 s");
    check.expect(1).got(sweep());
    check.holds(wheel::checkInvariants);
  }

  @Test
  void sweep_nothingDue_movesTheHandToNow() {
    db.clock.advance(3_600_000 - (ManualClock.START & 4_095));
    sweep();
    db.setMany("k", 1_000, 300);
    var nanos = new FakeNanos(1);
    wheel.sweep(new Budget(nanos).start(1_000_000));

    rule("a sweep advances currentTick to now even if nothing is due")
        .did("clock +1 h", "sweep", "1,000 keys with PX 300", "sweep")
        .expectThat("at most 2 budget checks, since nothing cascades", Integer.class, n -> n <= 2)
        .got(nanos.looks);
  }

  @Test
  void sweep_longPause_doesNotVisitEveryTick() {
    db.set("grape", 1_000);
    db.clock.advance(100L * 365 * 86_400_000);
    var nanos = new FakeNanos(1);
    int removed = wheel.sweep(new Budget(nanos).start(1_000));

    rule("a sweep skips empty slots instead of visiting every tick")
        .did(
            "SET grape … PX 1000",
            "clock +100 years",
            "a sweep whose budget lasts for 1,000 checks")
        .expect(1)
        .got(removed);
  }

  @Test
  void sweep_clockSetBack_removesNoLiveKey() {
    db.set("early", 10_000);
    db.clock.advance(5_000);
    sweep();
    db.clock.advance(-3_600_000);
    db.set("late", 60_000);
    db.clock.advance(30_000);
    int removed = sweep();
    wheel.checkInvariants();

    rule("setting the clock back removes no key early")
        .did("clock +5 s, sweep, clock -1 h", "SET late … PX 60000", "clock +30 s", "sweep")
        .expect(0)
        .got(removed);
    db.clock.advance(7_200_000);
    rule("expired keys are removed once the clock has caught up")
        .did("clock +2 h")
        .expect(2)
        .got(sweep());
  }

  @Test
  void plugIn_deadlinesThatAreThere_areInTheWheel() {
    var other = new MortalKeys();
    other.setMany("k", 100, 1_000);
    var late = new TimingWheel(other.keyspace, other.deadlines, other.clock);
    other.deadlines.plugIn(late);
    late.checkInvariants();
    other.clock.advance(2_000);

    rule("a wheel installed later schedules all existing deadlines")
        .expect(100)
        .got(late.sweep(FakeNanos.forEver()));
  }

  @Test
  void sweep_replica_removesNothing() {
    db.setMany("expired", 100, 100);
    db.deadlines.keepTheDead(true);
    db.clock.advance(1_000);

    rule("while keepsTheDead() is true, a sweep removes nothing")
        .did("keepTheDead(true)", "100 expired keys", "sweep")
        .expect(0)
        .got(sweep());
  }

  @Test
  void sweep_budgetRunsOut_stopsWithinSixteenRecords() {
    db.setMany("k", 100, -1_000);

    rule("the budget is checked every 16 entries")
        .did("100 overdue keys", "a sweep whose budget is spent by the first removal")
        .expectThat("1 to 16 keys removed", Integer.class, n -> n >= 1 && n <= 16)
        .got(wheel.sweep(new Budget(db.removals::size).start(1)));
  }

  @Test
  void sweep_aCascadedSlotIsRefilled_doesNotWaitForIt() {
    long slotMillis = 64 * TICK;
    long rotationMillis = 64 * slotMillis;
    db.clock.advance(rotationMillis - ManualClock.START % rotationMillis);
    sweep();
    db.set("first", 5 * slotMillis);
    db.clock.advance(rotationMillis);
    sweep();
    db.set("late", 5 * slotMillis);
    db.set("soon", 100);
    db.clock.advance(1_000);

    rule("nextSlot resets halfEmptied, so that slot has no priority in the next rotation")
        .did(
            "slot 5 of wheel 1 cascades",
            "a rotation later, it receives another key",
            "SET soon … PX 100",
            "clock +1 s",
            "sweep")
        .expect(1, "keys removed")
        .got(sweep());
  }

  @Test
  void unlink_atAnyPosition_resetsThePreviousLink() {
    int[] handles = {db.set("a", 100), db.set("b", 100), db.set("c", 100), db.set("d", 100)};
    var check =
        rule("unlink resets the entry's previous link to 0").did("a, b, c and d share a slot");
    // In turn: a middle record, the head, the tail and the only record.
    for (int i : new int[] {1, 3, 0, 2}) {
      db.deadlines.clear(handles[i]);
      check.did("PERSIST " + "abcd".charAt(i));
      if (StarterField.of(wheel, "previous").map(StarterField::get).orElse(null)
          instanceof IntColumn links) {
        check.expect(0).got(links.get(handles[i]));
      }
    }
  }
}
