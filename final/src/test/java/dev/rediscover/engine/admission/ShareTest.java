package dev.rediscover.engine.admission;

import static dev.rediscover.engine.admission.Share.DISK_QUEUE;
import static dev.rediscover.engine.admission.Share.EVICTION_LOG;
import static dev.rediscover.engine.admission.Share.FREE_CELLS;
import static dev.rediscover.engine.admission.Share.HEADROOM;
import static dev.rediscover.engine.admission.Share.LOG_BUFFERS;
import static dev.rediscover.engine.admission.Share.LOG_SEGMENT;
import static dev.rediscover.engine.admission.Share.OVERDRAFT;
import static dev.rediscover.engine.admission.Share.READ_REPLIES;
import static dev.rediscover.engine.admission.Share.REPLICA_LAG;
import static dev.rediscover.engine.admission.Share.SAVING;
import static dev.rediscover.engine.admission.Share.SNAPSHOT;
import static dev.rediscover.engine.admission.Share.SPOOL;
import static dev.rediscover.engine.admission.Share.TEMPORARY;
import static dev.rediscover.engine.admission.Share.UNCHECKED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The shares that one kind of load fills at the same time fit into the reserve together.
final class ShareTest {
  private static final Map<String, List<Share>> LOADS =
      Map.of(
          "a script during a save",
          List.of(OVERDRAFT, FREE_CELLS, FREE_CELLS, SNAPSHOT, LOG_BUFFERS, SAVING),
          "a large write during a save",
          List.of(TEMPORARY, SAVING, HEADROOM, UNCHECKED, DISK_QUEUE),
          "a large write while other clients do not read",
          List.of(TEMPORARY, READ_REPLIES, HEADROOM, UNCHECKED, DISK_QUEUE),
          "a long eviction",
          List.of(EVICTION_LOG, OVERDRAFT, FREE_CELLS, FREE_CELLS, LOG_BUFFERS, UNCHECKED),
          "a replica that saves, with a lagging replica of its own",
          List.of(REPLICA_LAG, SPOOL, FREE_CELLS, FREE_CELLS, SNAPSHOT, SAVING, DISK_QUEUE),
          "a large write through Raft, with two cached segments and two in flight",
          List.of(TEMPORARY, HEADROOM, SPOOL, LOG_SEGMENT, LOG_SEGMENT, LOG_SEGMENT, LOG_SEGMENT));

  /// From 64 MiB to 64 GiB, less the young generation.
  static LongStream capacities() {
    return LongStream.rangeClosed(26, 36).map(bits -> (1L << bits) - (4 << 20));
  }

  @ParameterizedTest
  @MethodSource("capacities")
  void shares_fitIntoTheReserve(long capacity) {
    long reserve = Share.reserveFor(capacity);

    assertThat(reserve).isLessThanOrEqualTo(capacity / 2);
    assertThat(TEMPORARY.of(reserve)).isBetween(1L, reserve - Share.FIXED_RESERVE_BYTES);
    LOADS.forEach((load, shares) ->
        assertThat(shares.stream().mapToLong(share -> share.of(reserve)).sum())
            .as(load)
            .isLessThanOrEqualTo(reserve));
  }

  @Test
  void everyShare_isPartOfALoad() {
    assertThat(LOADS.values().stream().flatMap(List::stream)).contains(Share.values());
  }
}
