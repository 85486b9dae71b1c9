package dev.rediscover.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Spare ints that take no memory until they are needed.
class DeferredIntsTest {
  @Test
  void allocateDeferred_keepsEveryFieldAndTheFreeList() {
    var records = new Records(Dict.SPARE + 2);
    var spare = new SpareInts(records);
    spare.prependDeferred(2);
    for (int i = 0; i < 10_000; i++) {
      int handle = records.allocate();
      records.set(handle, Dict.SPARE - 1, handle);
      spare.set(handle, 2, 2 * handle);
      spare.set(handle, 3, 3 * handle);
    }
    records.free(10_000);
    assertThat(spare.count()).isEqualTo(4);
    assertThat(spare.deferredBytes()).isEqualTo(8 * 10_000);

    spare.allocateDeferred();

    assertThat(spare.deferredBytes()).isZero();
    assertThat(records.recordBytes()).isEqualTo(4 * (Dict.SPARE + 4));
    for (int handle = 1; handle < 10_000; handle++) {
      assertThat(records.get(handle, Dict.SPARE - 1)).isEqualTo(handle);
      for (int index = 0; index < 4; index++) {
        assertThat(spare.get(handle, index)).isEqualTo(index < 2 ? 0 : index * handle);
      }
    }
    assertThat(records.allocate()).isEqualTo(10_000);
  }
}
