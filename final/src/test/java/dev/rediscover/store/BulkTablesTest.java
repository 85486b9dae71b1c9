package dev.rediscover.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.SipHash;
import dev.rediscover.bytes.Slice;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BulkTablesTest {
  /// The sizes lie around one page of buckets, and the announced count may be too low.
  @ParameterizedTest
  @CsvSource({"1,1", "1024,1024", "16384,16384", "16385,16385", "40000,40000", "40000,100"})
  void copy_isAValidTable_thatShrinksAgain(int size, int announced) {
    Dict from = ServerTables.create(new ByteArena(), new SipHash(1, 2), 0);
    for (int i = 0; i < size; i++) {
      from.insert(Slice.of("k" + i), Slice.of("v" + i));
    }
    Dict to = from.sibling(0);
    BulkTables.presized(to, announced, () -> from.forEach(id -> BulkTables.copy(from, id, to)));
    to.checkInvariants();
    assertThat(to.bucketCount()).isBetween(size, from.bucketCount());
    for (int i = 0; i < size; i++) {
      int handle = to.find(Slice.of("k" + i));
      assertThat(to.value(handle, new Slice())).isEqualTo(Slice.of("v" + i));
      to.remove(handle);
    }
    to.rehash(Integer.MAX_VALUE);
    assertThat(to.bucketCount()).isLessThanOrEqualTo(DictBase.BUCKETS_MIN);
  }
}
