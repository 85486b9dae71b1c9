package dev.rediscover.lessons.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rediscover.lessons.fixture.Debugger;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class TestWatchdogTest {
  private static final Duration LONG = Duration.ofHours(1);

  @AfterEach
  void forget() {
    TestWatchdog.forgetHangingMethods();
  }

  private static Throwable failure(Duration limit, Callable<?> body) {
    var watchdog =
        new TestWatchdog(limit, null, frame -> frame.getMethodName().startsWith("learner"));
    return catchThrowable(() -> watchdog.run("toy", true, body));
  }

  private static String learnerLoop() {
    while (!Thread.currentThread().isInterrupted()) {
      Thread.onSpinWait();
    }
    return "interrupted";
  }

  private static String learnerWait() throws InterruptedException {
    new CountDownLatch(1).await();
    return "released";
  }

  @Test
  void charge_isCpuTimeWhileComputing_andScaledWallTimeWhileWaiting() {
    var starved = new ThreadActivity.Interval(5, List.of(Thread.currentThread()));
    assertThat(TestWatchdog.charge(starved, 100, 0, 1)).isEqualTo(5);
    assertThat(TestWatchdog.charge(new ThreadActivity.Interval(0, List.of()), 100, 0, 4))
        .isEqualTo(25);
  }

  @Test
  void endlessLoop_timesOut() {
    assertThat(failure(Duration.ofMillis(100), TestWatchdogTest::learnerLoop))
        .isInstanceOf(TimeoutException.class);
  }

  @Test
  void endlessLoop_inASmallTest_endsWhenItsBudgetIsSpent() {
    var budget = new SmallTestBudget(Duration.ofMillis(50), () -> 1);
    var watchdog = new TestWatchdog(LONG, budget, _ -> false);
    assertThat(catchThrowable(() -> watchdog.run("toy", true, TestWatchdogTest::learnerLoop)))
        .isInstanceOf(TimeoutException.class)
        .hasMessageStartingWith("still running");
  }

  @Test
  void debugger_isRecognizedByItsAgent() {
    for (String agent :
        List.of("-agentlib:jdwp=server=y", "-Xrunjdwp:server=y", "-agentpath:/a/libjdwp.so=b")) {
      assertThat(Debugger.isEnabledBy(List.of("-ea", agent))).as(agent).isTrue();
    }
    assertThat(Debugger.isEnabledBy(List.of("-Dname=jdwp", "-javaagent:jacoco.jar"))).isFalse();
  }

  @Test
  void blockedCode_endsBeforeTheLimit_andSoonerTheSecondTime() {
    // This test has a watchdog of its own, whose sampling would count as work.
    Thread.getAllStackTraces()
        .forEach((thread, stack) -> {
          if (Stream.of(stack)
              .anyMatch(frame -> frame.getMethodName().equals("interceptTestMethod"))) {
            ThreadActivity.abandon(thread);
          }
        });
    assertThat(failure(LONG, TestWatchdogTest::learnerWait)).hasMessageStartingWith("blocked");
    assertThat(failure(LONG, TestWatchdogTest::learnerWait)).hasMessageStartingWith("stuck");
  }

  @Test
  void lockCycle_isReportedAsADeadlock() {
    var first = new ReentrantLock();
    var second = new ReentrantLock();
    var bothHeld = new CyclicBarrier(2);
    var other = new FutureTask<>(() -> learnerLockBoth(second, first, bothHeld));
    Thread.ofPlatform().daemon().start(other);

    assertThat(failure(LONG, () -> learnerLockBoth(first, second, bothHeld)))
        .hasMessageStartingWith("deadlock");
    other.cancel(true);
  }

  private static String learnerLockBoth(
      ReentrantLock held, ReentrantLock wanted, CyclicBarrier barrier) throws Exception {
    held.lock();
    try {
      barrier.await();
      wanted.lockInterruptibly();
      return "locked";
    } finally {
      held.unlock();
    }
  }
}
