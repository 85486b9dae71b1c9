package dev.rediscover.lessons.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LostTimeTest {
  private static final long SECOND = 1_000_000_000;

  private final AtomicLong wall = new AtomicLong();

  @Test
  void overloadedMachine_slowsTheStopwatch() {
    var lost = new LostTime(wall::get, () -> 8);
    wall.set(2 * SECOND);
    assertThat(lost.elapsedNanos()).isEqualTo(SECOND / 4);
    assertThat(lost.seconds()).isEqualTo(1.75);
  }

  @Test
  void suspension_costsAtMostFiveSeconds() {
    var lost = new LostTime(wall::get, () -> 1);
    wall.set(600 * SECOND);
    assertThat(lost.seconds()).isEqualTo(595);
  }

  @Test
  void limitBelowTheSamplingInterval_isMeasuredToo() {
    var lost = new LostTime(wall::get, () -> 4);
    wall.set(100);
    assertThat(lost.hasReached(100)).isFalse();
    wall.set(400);
    assertThat(lost.hasReached(100)).isTrue();
  }

  @Test
  void processThatCausesTheLoad_gainsNoTime() {
    assertThat(MachineLoad.slowdown(50, 1)).isEqualTo(1);
    assertThat(MachineLoad.slowdown(50, 0.25)).isEqualTo(4);
    assertThat(MachineLoad.slowdown(7, 0)).isEqualTo(7);
  }
}
