package dev.rediscover.engine;

import static dev.rediscover.engine.Survivors.COUNT;
import static dev.rediscover.engine.Survivors.PEAK;
import static dev.rediscover.engine.Survivors.assertFair;
import static dev.rediscover.engine.Survivors.runEach;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.CollectionValue;
import dev.rediscover.collection.HashValue;
import dev.rediscover.collection.SetValue;
import dev.rediscover.collection.SortedSetValue;
import dev.rediscover.lessons.board.Layers;
import dev.rediscover.store.Dict;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// A collection that has grown and was drained costs about as much as one that has never been
/// large.
class DrainedCollectionsTest {
  private final LoggedEngine node = newNode();
  private final LoggedEngine neverLarge = newNode();

  private static LoggedEngine newNode() {
    var node = new LoggedEngine();
    node.logging(false);
    node.limits().hashEntries(0);
    node.limits().setEntries(0);
    node.limits().sortedSetEntries(0);
    return node;
  }

  @BeforeEach
  void requireTheReference() {
    assumeFalse(Layers.ofThisRun().mine().contains("week01-cache"));
  }

  static Stream<Arguments> tables() {
    return Stream.of(Survivors.values())
        .flatMap(survivors ->
            Stream.of(
                Arguments.of(survivors, "SADD c m#", "SREM c m#"),
                Arguments.of(survivors, "HSET c m# v#", "HDEL c m#"),
                Arguments.of(survivors, "HSETEX c EX 1# FIELDS 1 m# v#", "HDEL c m#"),
                Arguments.of(survivors, "ZADD c # m#", "ZREM c m#"),
                Arguments.of(survivors, "ZADD c 0 m#", "ZREM c m#")));
  }

  @ParameterizedTest
  @MethodSource("tables")
  void table_grownDrainedAndRefilled(Survivors survivors, String add, String remove) {
    runEach(node, add, IntStream.range(0, PEAK));
    runEach(node, remove, survivors.removed());
    runEach(neverLarge, add, survivors.kept());

    assertThat(assertFair(this::pick)).as("draws per pick").isLessThan(3);
    assertLikeNeverLarge();

    String addLonger = add.replace("m#", "x".repeat(100) + "#");
    runEach(node, addLonger, IntStream.range(0, 5_000));
    runEach(neverLarge, addLonger, IntStream.range(0, 5_000));
    assertLikeNeverLarge();
  }

  @Test
  void sortedSet_drainedByOneCommand() {
    runEach(node, "ZADD c # m#", IntStream.range(0, PEAK));
    node.run("ZREMRANGEBYRANK c 0 " + (-COUNT - 1));
    runEach(neverLarge, "ZADD c # m#", Survivors.NEWEST.kept());
    assertLikeNeverLarge();
  }

  @Test
  void sortedSet_thatIsASmallDifferenceOfLargeOnes() {
    runEach(node, "ZADD all # m#", IntStream.range(0, PEAK));
    // With this many operands, ZDIFF copies the first one and removes the others' members.
    Survivors.NEWEST.removed().forEach(i -> node.run("ZADD part" + i % 8 + " 0 m" + i));
    node.run("ZDIFFSTORE c 9 all part0 part1 part2 part3 part4 part5 part6 part7");
    node.run("DEL all part0 part1 part2 part3 part4 part5 part6 part7");
    runEach(neverLarge, "ZADD c # m#", Survivors.NEWEST.kept());
    assertLikeNeverLarge();
  }

  @Test
  void hash_drainedByFieldExpiration() {
    runEach(node, "HSETEX c PX 1 FIELDS 1 m# v", Survivors.NEWEST.removed());
    for (LoggedEngine each : List.of(node, neverLarge)) {
      runEach(each, "HSETEX c EX # FIELDS 1 m# v", Survivors.NEWEST.kept());
      each.advance(2);
      each.engine().beginBatch();
      each.engine().housekeeping().expireAllDue();
    }
    assertLikeNeverLarge();
  }

  @ParameterizedTest
  @EnumSource
  void list_drainedByOneCommand(Survivors survivors) {
    for (LoggedEngine each : List.of(node, neverLarge)) {
      each.limits().listNodeSize(8);
    }
    IntStream.range(0, PEAK).forEach(i -> node.run("RPUSH c " + (survivors.has(i) ? i : "x")));
    node.run("LREM c 0 x");
    runEach(neverLarge, "RPUSH c #", survivors.kept());
    assertLikeNeverLarge();
  }

  @Test
  void intset_drained() {
    runEach(node, "SADD c 5000000000#", IntStream.range(0, 512));
    runEach(node, "SREM c 5000000000#", IntStream.range(100, 512));
    runEach(neverLarge, "SADD c 5000000000#", IntStream.range(0, 100));
    assertLikeNeverLarge();
  }

  @Test
  void stream_trimmed() {
    for (LoggedEngine each : List.of(node, neverLarge)) {
      each.limits().streamNodeEntries(10);
    }
    runEach(node, "XADD c #-1 f v", IntStream.range(0, PEAK));
    node.run("XTRIM c MAXLEN " + COUNT);
    runEach(neverLarge, "XADD c #-1 f v", Survivors.NEWEST.kept());
    assertThat(value(node).bytes()).isLessThan(2 * value(neverLarge).bytes());
  }

  @Test
  void freeRecordsThatRemain_areCounted() {
    runEach(node, "SADD c m#", IntStream.range(10_000, 14_000));
    long cellsAndBuckets = value(node).bytes() - 4_000 * 12;
    long cellsBefore = node.engine().memory().arena().usedBytes();
    runEach(node, "SREM c m#", IntStream.range(10_000, 11_000));
    long cellsFreed = cellsBefore - node.engine().memory().arena().usedBytes();
    int records = ((CollectionValue) value(node)).table().records().highest();
    assertThat(records).isEqualTo(4_000);
    assertThat(value(node).bytes()).isEqualTo(cellsAndBuckets - cellsFreed + records * 12L);
  }

  private void assertLikeNeverLarge() {
    assertThat(node.contents()).isEqualTo(neverLarge.contents());
    assertThat(value(node).bytes()).as("MEMORY USAGE").isLessThan(2 * value(neverLarge).bytes());
    Dict table = ((CollectionValue) value(node)).table();
    if (table != null) {
      table.checkInvariants();
      assertThat(table.records().highest()).as("handles to walk").isLessThan(2 * table.size());
      assertThat(table.bucketCount() + table.bucketsLeft()).isLessThan(12 * table.size());
    }
    if (value(node) instanceof SortedSetValue set) {
      set.checkInvariants();
    }
  }

  private static Value value(LoggedEngine of) {
    Keyspace keyspace = of.engine().databases().get(0);
    return keyspace.object(keyspace.record(Slice.of("c")));
  }

  private String pick(RandomGenerator random) {
    List<String> picked = new ArrayList<>();
    switch (value(node)) {
      case SetValue set -> picked.add(set.random(random, new Slice()).toString());
      case HashValue hash -> hash.picker(random, (field, _) -> picked.add(field.toString())).run();
      case SortedSetValue set ->
          set.picker(random, (member, _) -> picked.add(member.toString())).run();
      default -> throw new AssertionError("no table");
    }
    return picked.getFirst();
  }
}
