package dev.rediscover.store;

import static dev.rediscover.store.BucketPages.PAGE_BUCKETS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.rediscover.bytes.SipHash;
import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.board.Layers;
import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tables that outgrow one page of buckets and shrink again.
class ServerTablesTest {
  private static final int PAGE_BYTES = PAGE_BUCKETS * Integer.BYTES;
  private static final int KEYS = 9 * PAGE_BUCKETS;

  private final ByteArena arena = new ByteArena();
  private final Dict table = ServerTables.create(arena, new SipHash(1, 2), 0);

  @BeforeEach
  void requireTheReference() {
    assumeFalse(Layers.ofThisRun().mine().contains("week01-cache"));
  }

  @Test
  void insert_neverAddsMoreThanOnePageOfBuckets() {
    for (Dict dict : new Dict[] {table, table.sibling(2)}) {
      long largestStep = 0;
      for (int i = 0; i < KEYS; i++) {
        long before = bucketBytes(dict);
        dict.insert(key(i), key(i));
        largestStep = Math.max(largestStep, bucketBytes(dict) - before);
      }
      assertThat(largestStep).isEqualTo(PAGE_BYTES);
      settle(dict);
      assertThat(dict.bucketCount()).isEqualTo(16 * PAGE_BUCKETS);
      assertThat(bucketBytes(dict)).isEqualTo(16L * PAGE_BYTES);
      assertThat(dict.longestChain()).isLessThan(12);
    }
  }

  @Test
  void randomChanges_throughGrowthAndShrinking_keepEveryKey() {
    var random = new Random(7);
    var present = new BitSet();
    for (int percentInserts : new int[] {90, 2, 60, 0}) {
      for (int step = 1; step <= 5 * KEYS; step++) {
        int i = random.nextInt(KEYS);
        int handle = table.find(key(i));
        if ((handle != Dict.NONE) != present.get(i)) {
          throw new AssertionError("key " + i + " in step " + step);
        }
        boolean inserts = random.nextInt(100) < percentInserts;
        if (inserts && handle == Dict.NONE) {
          table.insert(key(i), key(i));
        } else if (!inserts && handle != Dict.NONE) {
          table.remove(handle);
        }
        present.set(i, inserts);
        if (step % KEYS == 0) {
          table.checkInvariants();
        }
      }
    }
    settle(table);
    table.checkInvariants();
    assertThat(table.size()).isEqualTo(present.cardinality());
    assertThat(table.bucketCount()).isLessThan(PAGE_BUCKETS);
    assertThat(bucketBytes(table)).isEqualTo((long) table.bucketCount() * Integer.BYTES);
  }

  @Test
  void scan_whileTheTableGrowsAndShrinks_returnsEveryLastingKey() {
    int lasting = PAGE_BUCKETS / 16;
    for (int i = 0; i < lasting; i++) {
      table.insert(key(i), key(i));
    }
    for (int changesPerCall : new int[] {10, 50, 400}) {
      var seen = new BitSet();
      long cursor = 0;
      int change = 0;
      do {
        cursor = table.scan(cursor, handle -> seen.set(number(handle)));
        for (int i = 0; i < changesPerCall && change < 2 * KEYS; i++) {
          insertOrRemove(key(lasting + change++ % KEYS));
        }
        table.rehash(changesPerCall);
      } while (cursor != 0);
      assertThat(seen.nextClearBit(0)).isGreaterThanOrEqualTo(lasting);
      while (change < 2 * KEYS) {
        insertOrRemove(key(lasting + change++ % KEYS));
      }
      settle(table);
    }
  }

  @Test
  void expect_presizesPages_andClearReturnsThem() {
    table.expect(KEYS);
    for (int i = 0; i < KEYS; i++) {
      table.insert(key(i), key(i));
      assertThat(table.isRehashing()).isFalse();
    }
    table.checkInvariants();
    assertThat(table.bucketCount()).isEqualTo(16 * PAGE_BUCKETS);
    table.clear();
    assertThat(table.usedBytes()).isEqualTo(4 * Integer.BYTES);
    assertThat(arena.usedBytes()).isZero();
  }

  @Test
  void remove_fromALargeTable_notifiesTheGuardFirst() {
    for (int i = 0; i < 2 * PAGE_BUCKETS; i++) {
      table.insert(key(i), key(i));
    }
    var saved = new BitSet();
    table.plugIn(
        new RecordGuard() {
          @Override
          public void changing(int handle) {
            saved.set(number(handle));
          }
        });
    table.remove(table.find(key(5)));
    assertThat(saved.stream()).containsExactly(5);
  }

  private void insertOrRemove(Slice key) {
    int handle = table.find(key);
    if (handle == Dict.NONE) {
      table.insert(key, key);
    } else {
      table.remove(handle);
    }
  }

  private int number(int handle) {
    return Integer.parseInt(table.value(handle, new Slice()).toString());
  }

  private static Slice key(int number) {
    return Slice.of(Integer.toString(number));
  }

  private static long bucketBytes(Dict dict) {
    long liveBytes = (long) dict.size() * dict.records().recordBytes();
    return dict.overheadBytes() - liveBytes - RecordCompaction.keptBytes(dict.records());
  }

  private static void settle(Dict dict) {
    assertThat(dict.rehash(100 * KEYS)).isFalse();
  }
}
