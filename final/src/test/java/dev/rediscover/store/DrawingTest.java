package dev.rediscover.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.bytes.SipHash;
import dev.rediscover.bytes.Slice;
import dev.rediscover.eviction.Evictions;
import dev.rediscover.eviction.ExactLru;
import dev.rediscover.expiry.Deadlines;
import dev.rediscover.lessons.StarterField;
import dev.rediscover.replication.Backlog;
import dev.rediscover.sharding.Circle;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// What the weeks' data structures print, both intact and broken.
class DrawingTest {
  private static final SipHash HASH = new SipHash(1, 2);
  private static final Slice VALUE = Slice.of("secret");

  private static Dict table(int keys) {
    var dict = new Dict(new ByteArena(), HASH, 0);
    for (int i = 1; i <= keys; i++) {
      dict.insert(Slice.of("k" + i), VALUE);
    }
    return dict;
  }

  private static void set(Object owner, String field, Object value) {
    StarterField.of(owner, field).orElseThrow().set(value);
  }

  @Test
  void brokenChain_isDrawn_butItsKeysStayOutOfTheException() {
    Dict dict = Dict.ofFixedSize(new ByteArena(), HASH, 1);
    int apple = dict.insert(Slice.of("apple"), VALUE);
    int plum = dict.insert(Slice.of("plum\n and more"), VALUE);
    dict.records().set(plum, AbstractDict.CHAIN, plum);

    assertThat(dict.toString().lines())
        .containsExactly(
            "buckets    [2]  length 1, size() = 2",
            "! [0] -> 2 plum? and ... -> 2 plum? and ... (cycle)",
            "! unreachable: 1 apple");
    assertThatThrownBy(() -> dict.checkInvariants()).hasMessageNotContaining("plum");

    dict.records().set(plum, AbstractDict.CHAIN, apple);
    dict.records().free(apple);
    assertThat(dict.toString()).endsWith("-> 1 (freed)");
  }

  @Test
  void rehash_showsBothArrays_andAnEntryInTheWrongOne() {
    Dict dict = table(5);
    assertThat(dict.toString())
        .containsSubsequence("oldBuckets [| ", "moved = 0", "[. . . . . . . .]");

    set(dict, "moved", 4);
    assertThat(dict.toString())
        .containsPattern("! old\\[\\d] -> \\d k\\d \\(belongs in \\[\\d]\\)");
  }

  @Test
  void anyWrongLink_isMarked_inAFewShortRows() {
    var random = new Random(1);
    for (int keys = 1; keys <= 200; keys++) {
      Dict dict = table(keys);
      String intact = dict.toString();
      int handle = 1 + random.nextInt(keys);
      int right = dict.records().get(handle, AbstractDict.CHAIN);
      int wrong = random.nextInt(-3, keys + 3);
      dict.records().set(handle, AbstractDict.CHAIN, wrong == right ? handle : wrong);

      assertThat(dict.toString().lines())
          .hasSizeLessThanOrEqualTo(9)
          .anyMatch(row -> row.startsWith("!"))
          .allMatch(row -> row.length() <= Drawing.COLUMNS);
      dict.records().set(handle, AbstractDict.CHAIN, right);
      assertThat(dict.toString()).isEqualTo(intact).doesNotContain("!", "secret");
    }
  }

  @Test
  void lruList_isDrawnInBothDirections() {
    var keyspace = new Keyspace(new Dict(new ByteArena(), HASH, Evictions.SPARE_INTS));
    var lru = new ExactLru(keyspace, () -> 0);
    keyspace.plugIn(lru);
    List.of("a", "b", "c").forEach(key -> keyspace.put(Slice.of(key), VALUE));
    assertThat(lru.toString()).doesNotContain("!");

    set(lru, "oldest", 2);
    assertThat(lru.toString().lines())
        .containsExactly(
            "! older links: newest -> 3 c -> 2 b -> 1 a (but oldest is 2)",
            "! newer links: oldest -> 2 b (its older is 1) -> 3 c");
  }

  @Test
  void deadlines_areDrawnWithoutReadingTheClock() {
    var deadlines =
        new Deadlines(() -> {
          throw new AssertionError("the clock was read");
        });
    List.of(7, 8, 9).forEach(handle -> deadlines.setDeadlineMillis(handle, 100));

    set(deadlines, "size", 1);
    assertThat(deadlines.toString().lines())
        .containsExactly(
            "size = 1",
            "  list[0] = 7  deadline 100  position 1",
            "! list[1] = 8  deadline 100  position 2 (beyond size)",
            "! handle    9  deadline 100  position 3 (not in list)");
  }

  @Test
  void backlog_isDrawnInStreamOrder() {
    var backlog = new Backlog(20_000, 57_344);
    backlog.append(Slice.of(new byte[10_000]));
    assertThat(backlog.toString()).doesNotContain("!");

    set(backlog, "capacity", 100L);
    assertThat(backlog.toString().lines())
        .containsExactly(
            "first = 57344, end = 67344, capacity = 100",
            "! blocks[3]  [....####] starts at 49152 (not needed)",
            "  blocks[0]  [#.......] starts at 65536",
            "  blocks[1]  null",
            "  blocks[2]  null");
  }

  @Test
  void ring_marksAPointThatIsOutOfOrder() {
    Circle circle = Circle.EMPTY.with("a", 1).with("b", -1);
    assertThat(circle.toString()).doesNotContain("!");

    System.arraycopy(new long[] {-1, 1}, 0, StarterField.read(circle, "places"), 0, 2);
    assertThat(circle.toString().lines())
        .containsExactly(
            "points, clockwise: 2",
            "  ffffffffffffffff  [0] a",
            "! 0000000000000001  [1] b (out of order)");
  }
}
