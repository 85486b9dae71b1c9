package dev.rediscover.project.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.NotJudged;
import dev.rediscover.project.harness.Rounds;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RoundsTest {
  private final Rounds busy = new Rounds(4, () -> true);
  private final AtomicInteger played = new AtomicInteger();

  @Test
  void busyMachineThatSpoilsEveryRound_givesNoPass() {
    assertThatThrownBy(() -> busy.play(1, "the leader changed", () -> false))
        .isInstanceOf(NotJudged.class)
        .hasMessageEndingWith("in all 4 rounds the leader changed");
  }

  @Test
  void oneRoundThatCounts_isEnough() {
    busy.play(2, "the leader changed", () -> played.incrementAndGet() == 3);
    assertThat(played).hasValue(4);
  }

  @Test
  void idleMachine_leavesNoCheckUnjudged() {
    new Rounds(4, () -> false).play(1, "the leader changed", () -> played.incrementAndGet() < 0);
    assertThat(played).hasValue(4);
  }

  @Test
  void violationAfterASpoiledRound_fails() {
    assertThatThrownBy(() -> busy.play(1, "the leader changed", this::violateInSecondRound))
        .hasMessage("voted twice");
  }

  private boolean violateInSecondRound() {
    if (played.incrementAndGet() == 2) {
      throw new AssertionError("voted twice");
    }
    return false;
  }
}
