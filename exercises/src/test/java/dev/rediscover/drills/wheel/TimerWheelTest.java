package dev.rediscover.drills.wheel;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.drills.cost.Growth;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Timers on a wheel that the test turns.
@Exercise(value = "timer-wheel", points = 3)
@SmallTests
class TimerWheelTest {
  private final TimerWheel wheel = new TimerWheel(8);
  private final List<String> ran = new ArrayList<>();

  private TimerWheel.Timer schedule(long delay, String name) {
    return wheel.schedule(delay, () -> ran.add(name));
  }

  private void tick(int times) {
    for (int i = 0; i < times; i++) {
      wheel.tick();
    }
  }

  @Test
  void work_runsAtItsTick_once() {
    schedule(3, "a");
    var check = rule("a task runs exactly once, at the tick when it is due");
    tick(2);
    check.did("a wheel of 8 slots", "a in 3 ticks", "2 ticks").expect(List.of()).got(ran);
    tick(1);
    check.did("1 tick").expect(List.of("a")).got(ran);
    tick(20);
    check.did("20 ticks").expect(List.of("a")).got(ran);
  }

  @Test
  void work_ofALaterTurn_waitsForItsTurn() {
    schedule(8, "a");
    schedule(11, "b");
    schedule(3 + 5 * 8, "c");
    var check = rule("a delay may exceed one revolution of the wheel");
    tick(7);
    check.did("a wheel of 8 slots", "a in 8 ticks, b in 11, c in 43");
    check.did("7 ticks").expect(List.of()).got(ran);
    tick(1);
    check.did("1 tick").expect(List.of("a")).got(ran);
    tick(34);
    check.did("34 ticks").expect(List.of("a", "b")).got(ran);
    tick(1);
    check.did("1 tick").expect(List.of("a", "b", "c")).got(ran);
  }

  @Test
  void cancelled_neverRuns() {
    TimerWheel.Timer timer = schedule(2, "a");
    schedule(2, "b");
    var check = rule("cancel stops only the given timer, and returns whether it was pending");
    check.did("a and b in 2 ticks", "cancel a").expect(true).got(wheel.cancel(timer));
    check.did("cancel a").expect(false, "it is already cancelled").got(wheel.cancel(timer));
    tick(10);
    check.did("10 ticks").expect(List.of("b")).got(ran);
  }

  @Test
  @DisplayName("cancel, after the timer has run: returns false")
  void cancel_ofWhatHasRun_saysSo() {
    TimerWheel.Timer timer = schedule(1, "a");
    tick(1);
    rule("cancel returns false for a timer that has already run")
        .did("a in 1 tick", "1 tick", "cancel a")
        .expect(false)
        .got(wheel.cancel(timer));
  }

  @Test
  void work_mayCancelWhatIsDueAtTheSameTick() {
    var timers = new ArrayList<TimerWheel.Timer>();
    wheel.schedule(1, () -> wheel.cancel(timers.getFirst()));
    timers.add(schedule(1, "b"));
    tick(1);
    rule("a task may cancel a timer that is due in the same tick")
        .did("a and b in 1 tick, where a cancels b", "1 tick")
        .expect(List.of(), "b was cancelled before it ran")
        .got(ran);
  }

  @Test
  void work_mayScheduleItselfAgain() {
    var work =
        new Runnable() {
          @Override
          public void run() {
            ran.add("a");
            wheel.schedule(8, this);
          }
        };
    wheel.schedule(8, work);
    schedule(8, "b");
    tick(16);
    rule("a task may schedule a timer, even in the slot that is being processed")
        .did("a wheel of 8 slots", "a every 8 ticks, b in 8 ticks", "16 ticks")
        .expect(List.of("a", "b", "a"))
        .got(ran);
  }

  @Test
  void delay_countsFromTheCurrentTick() {
    tick(13);
    schedule(10, "a");
    tick(8);
    schedule(2, "b");
    tick(1);
    var check = rule("a delay counts from the current tick, and ties run in scheduling order");
    check.did("a wheel of 8 slots", "13 ticks", "a in 10 ticks", "8 ticks", "b in 2 ticks");
    check.did("1 tick").expect(List.of()).got(ran);
    tick(1);
    check.did("1 tick").expect(List.of("a", "b")).got(ran);
  }

  @Test
  @DisplayName("delay above 2^31: does not overflow")
  void delay_above2To31_doesNotOverflow() {
    var check = rule("a delay is a long and may exceed 2^31 ticks");
    check.did("a wheel of 8 slots", "a in 2^31 + 5 ticks, b in 2^32 + 3, c in 2^35 + 3");
    schedule((1L << 31) + 5, "a");
    schedule((1L << 32) + 3, "b");
    TimerWheel.Timer last = schedule((1L << 35) + 3, "c");
    tick(20);
    check.did("20 ticks").expect(List.of()).got(ran);
    check.did("cancel c").expect(true).got(wheel.cancel(last));
  }

  @Test
  void cancel_removesOnlyThatTimer() {
    Runnable shared = () -> ran.add("a");
    wheel.schedule(2, shared);
    schedule(2, "b");
    TimerWheel.Timer middle = wheel.schedule(2, shared);
    schedule(2, "c");
    wheel.cancel(middle);
    tick(2);
    rule("each schedule call creates its own timer, even for the same task")
        .did("a, b, a again and c in 2 ticks", "cancel the second a", "2 ticks")
        .expect(List.of("a", "b", "c"))
        .got(ran);
  }

  @Property(tries = 300, afterFailure = AfterFailureMode.PREVIOUS_SEED)
  void anyDelays_areKept(
      @ForAll @IntRange(min = 1, max = 9) int slots, @ForAll("delays") List<Integer> delays) {
    var any = new TimerWheel(slots);
    var order = new ArrayList<Integer>();
    var check = rule("tasks run at their tick, in scheduling order");
    for (int i = 0; i < delays.size(); i++) {
      int number = i;
      any.schedule(delays.get(i), () -> order.add(number));
    }
    check.did("a wheel of " + slots + " slots", "0, 1, 2 … in " + delays + " ticks");
    for (int tick = 1; tick <= 40; tick++) {
      order.clear();
      any.tick();
      var expected = new ArrayList<Integer>();
      for (int i = 0; i < delays.size(); i++) {
        if (delays.get(i) == tick) {
          expected.add(i);
        }
      }
      check.expect(expected).got(order, "at tick " + tick);
    }
  }

  @Provide
  Arbitrary<List<Integer>> delays() {
    return Arbitraries.integers().between(1, 40).list().ofMaxSize(12);
  }

  @LargeTest
  @Test
  void aHundredThousandTimers_costNothingWhileTheyWait() {
    var large = new TimerWheel(1_000);
    var timers = new ArrayList<TimerWheel.Timer>();
    var check = rule("schedule and cancel take O(1) time, and a tick visits only one slot");
    check.did("a wheel of 1,000 slots", "100,000 timers", "100,000 ticks", "cancel all");
    for (int i = 0; i < 100_000; i++) {
      timers.add(large.schedule(100_000 + i, () -> {}));
    }
    for (int i = 0; i < 99_999; i++) {
      large.tick();
    }
    int cancelled = 0;
    for (TimerWheel.Timer timer : timers) {
      cancelled += large.cancel(timer) ? 1 : 0;
    }
    check.expect(100_000, "timers that could be cancelled").got(cancelled);
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(1)
  void calls_costTheSameWithManyTimers() {
    Growth.CONSTANT.check(
        "schedule and cancel take O(1) time, even in a crowded slot",
        "schedule n timers in one slot, then for each: cancel it, schedule another",
        n -> {
          var large = new TimerWheel(8);
          var timers =
              IntStream.range(0, n).mapToObj(i -> large.schedule(8L * (i + 1), () -> {})).toList();
          return i -> {
            large.cancel(timers.get(i));
            large.schedule(8L * (i + 1), () -> {});
          };
        });
    Growth.CONSTANT.check(
        "a tick visits only the current slot",
        "2n slots, n timers in the second half, n ticks",
        n -> {
          var large = new TimerWheel(2 * n);
          IntStream.range(1, n).forEach(i -> large.schedule((long) n + i, () -> {}));
          return _ -> large.tick();
        });
  }
}
