package dev.rediscover.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.rediscover.bytes.SipHash;
import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.board.Layers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Records and columns give back their pages while some of their entries remain.
class RecordShrinkingTest {
  @Test
  void randomWaves_keepEveryKey_withBoundedWorkPerRemoval() {
    assumeFalse(Layers.ofThisRun().mine().contains("week01-cache"));
    var random = new Random(1);
    var pool = new ArrayPool(Long.MAX_VALUE);
    Dict table = ServerTables.create(new ByteArena(pool), new SipHash(1, 2), 1);
    Map<Integer, Slice> keyByHandle = new HashMap<>();
    List<Slice> keys = new ArrayList<>();
    int next = 0;
    for (int goal : new int[] {40_000, 3, 5_000, 2_700, 9_000, 0, 100, 20, 40_000, 50}) {
      while (keys.size() != goal) {
        if (keys.isEmpty() || random.nextInt(4) > 0 == keys.size() < goal) {
          Slice key = Slice.of("key" + next++);
          int handle = table.add(key, key);
          assertThat(table.records().get(handle, Dict.SPARE)).isZero();
          table.records().set(handle, Dict.SPARE, key.hashCode());
          assertThat(keyByHandle.put(handle, key)).isNull();
          keys.add(key);
          continue;
        }
        Collections.swap(keys, random.nextInt(keys.size()), keys.size() - 1);
        int handle = table.find(keys.removeLast());
        keyByHandle.remove(handle);
        table.remove(handle);
        int before = table.records().highest();
        RecordCompaction.compact(
            table, (from, to) -> keyByHandle.put(to, keyByHandle.remove(from)));
        assertThat(before - table.records().highest())
            .isLessThanOrEqualTo(RecordCompaction.STEPS_PER_REMOVAL);
      }
      table.checkInvariants();
      assertThat(keyByHandle).hasSize(goal);
      keyByHandle.forEach((handle, key) -> {
        assertThat(table.find(key)).isEqualTo(handle);
        assertThat(table.records().get(handle, Dict.SPARE)).isEqualTo(key.hashCode());
      });
    }
    assertThat(table.records().highest()).isLessThan(100);
  }

  @Test
  void droppedHandles_returnTheirPagesToThePool() {
    var pool = new ArrayPool(Long.MAX_VALUE);
    var records = new Records(3, pool);
    for (int i = 0; i < 10_000; i++) {
      records.allocate();
    }
    while (records.highest() > 1) {
      records.free(records.highest());
      records.dropHighest();
    }
    assertThat(pool.waitingBytes()).isEqualTo(2 * (4096L * 3 * 4 + 16));
    assertThat(records.allocate()).isEqualTo(2);
  }

  @Test
  void columns_releaseEachPageWithItsLastValue() {
    var ints = new IntColumn();
    var longs = new LongColumn();
    var objects = new ObjectColumn<String>();
    for (int value : new int[] {7, 0}) {
      for (int handle = value == 0 ? 2 : 1; handle < 50_000; handle++) {
        ints.set(handle, value);
        longs.set(handle, value);
        objects.set(handle, value == 0 ? null : "seven");
      }
    }
    assertThat(ints.bytes() + longs.bytes() + objects.bytes()).isEqualTo(4096 * (4 + 8 + 4));
    assertThat(ints.get(1) + longs.get(1) + objects.get(1)).isEqualTo("14seven");
  }
}
