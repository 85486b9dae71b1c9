package dev.rediscover.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// When a busy server runs a full collection. All sizes are in MiB.
final class GarbageLimitTest {
  private long counted;
  private long uncounted = 10;
  private long garbage;
  private long floor = 64;
  private int collections;

  private final GarbageLimit limit =
      new GarbageLimit(
          () -> (counted + uncounted + garbage) << 20,
          () -> floor << 20,
          () -> {
            garbage = 0;
            collections++;
          });

  @Test
  void check_whileDataIsLoadedAndDeleted_neverCollects() {
    for (counted = 0; counted < 10_000; counted += 10) {
      limit.check(counted << 20);
    }
    garbage = counted - 10;
    counted = 0;
    limit.check(counted << 20);
    assertThat(collections).isZero();
  }

  @Test
  void check_collectsAtTwoAndAHalfTimesTheData() {
    counted = 1_000;
    garbage = 1_490;
    limit.check(counted << 20);
    assertThat(collections).isZero();
    garbage++;
    limit.check(counted << 20);
    assertThat(collections).isOne();
  }

  @Test
  void check_memoryThatIsLiveButNotCounted_isCollectedOnce() {
    uncounted = 500;
    limit.check(counted << 20);
    limit.check(counted << 20);
    assertThat(collections).isOne();
  }

  @Test
  void check_afterAnotherCollection_forgetsTheFormerSize() {
    counted = 1_000;
    limit.check(counted << 20);
    counted = 0;
    limit.check(counted << 20);
    garbage = 100;
    limit.check(counted << 20);
    assertThat(collections).isOne();
  }

  @Test
  void check_belowTheInitialHeapSize_neverCollects() {
    floor = 4_096;
    garbage = 4_000;
    limit.check(counted << 20);
    assertThat(collections).isZero();
  }
}
