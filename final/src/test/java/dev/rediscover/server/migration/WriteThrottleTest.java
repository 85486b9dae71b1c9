package dev.rediscover.server.migration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class WriteThrottleTest {
  private final WriteThrottle throttle = new WriteThrottle(1000);
  private long now;
  private long sent;
  private long applied;

  private void tick(int offered, int capacity) {
    if (!throttle.holdsWrites()) {
      for (int i = 0; i < offered; i++) {
        throttle.onSent();
      }
      sent += offered;
    }
    applied = Math.min(sent, applied + capacity);
    throttle.onApplied(applied);
    now += 100;
    throttle.tick(now);
  }

  @Test
  void writersThatOutrunTheTarget_getHalfOfItsRate() {
    tick(100_000, 0);
    for (int i = 0; i < 100; i++) {
      tick(3000, 1000);
    }
    assertThat(sent - applied).isBetween(50_000L, 60_000L);
  }

  @Test
  void shrinkingLag_holdsNoWrite() {
    tick(10_000, 0);
    for (int i = 0; i < 9; i++) {
      tick(3000, 4000);
      assertThat(throttle.holdsWrites()).isFalse();
    }
  }

  @Test
  void frozenTarget_releasesTheWriters() {
    for (int i = 0; i < 3; i++) {
      tick(3000, 1000);
    }
    assertThat(throttle.holdsWrites()).isTrue();
    for (int i = 0; i < 11; i++) {
      tick(3000, 0);
    }
    assertThat(throttle.holdsWrites()).isFalse();
  }
}
