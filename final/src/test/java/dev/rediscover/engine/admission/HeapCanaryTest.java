package dev.rediscover.engine.admission;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class HeapCanaryTest {
  @Test
  void contiguousHeap_isCheckedWithoutATrialAllocation() {
    // No real heap could hold the trial allocation.
    assertThat(new HeapCanary(4L << 40, true).hasRoom(3L << 40)).isTrue();
  }
}
