package dev.rediscover.drills.skiplist;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.drills.cost.Footprint;
import dev.rediscover.drills.cost.Growth;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// A sorted set with ranks: what it holds, and how much it compares.
@Exercise(value = "skip-list", points = 5)
@SmallTests
class SkipListTest {
  private static final int MANY = 10_000;
  private static final int MOST = 20 * MANY;

  /// The best trees need 14 comparisons for a key of 10,000, and a walk 5,000.
  private static final int COMPARISONS_MAX = 100;

  private long comparisons;

  private static SkipList<Integer> empty() {
    return new SkipList<>(Comparator.naturalOrder(), new Random(1));
  }

  private static SkipList<Integer> of(int... keys) {
    SkipList<Integer> list = empty();
    for (int key : keys) {
      list.add(key);
    }
    return list;
  }

  private int count(int a, int b) {
    comparisons++;
    return Integer.compare(a, b);
  }

  @Test
  void add_aKey_isThereOnce() {
    SkipList<Integer> list = empty();
    var check =
        rule("a set has no duplicates, and add returns whether the key is new").did("add 5");
    check.expect(true, "it is new").got(list.add(5));
    check.did("add 5").expect(false, "it was there").got(list.add(5));
    check.did("size").expect(1).got(list.size());
    check.did("contains 5").expect(true).got(list.contains(5));
    check.did("contains 4").expect(false).got(list.contains(4));
    check.did("contains 6").expect(false).got(list.contains(6));
  }

  @Test
  void remove_aKey_leavesTheOthers() {
    SkipList<Integer> list = of(3, 1, 2);
    var check = rule("remove deletes only the given key, and updates the ranks").did("add 3, 1, 2");
    check.did("remove 4").expect(false).got(list.remove(4));
    check.did("remove 2").expect(true).got(list.remove(2));
    check.did("remove 2").expect(false).got(list.remove(2));
    check.did("keys, by at").expect(List.of(1, 3)).got(keys(list));
    check.did("rank of 3").expect(1).got(list.rank(3));
    check.did("size").expect(2).got(list.size());
  }

  @Test
  void rank_ofAnyKey_countsThoseBefore() {
    SkipList<Integer> list = of(40, 10, 30, 20);
    var check = rule("the rank of a key is the number of smaller keys").did("add 40, 10, 30, 20");
    check.did("rank of 10").expect(0).got(list.rank(10));
    check.did("rank of 40").expect(3).got(list.rank(40));
    check.did("rank of 25").expect(2, "an absent key has a rank too").got(list.rank(25));
    check.did("rank of 99").expect(4).got(list.rank(99));
  }

  @Test
  void rank_ofManyKeys_isRightHoweverTheyCame() {
    var keys = new ArrayList<Integer>();
    for (int key = 0; key < 1_000; key++) {
      keys.add(key);
    }
    Collections.shuffle(keys, new Random(4));
    SkipList<Integer> list = empty();
    keys.forEach(list::add);
    var check = rule("rank and at are correct for any insertion order");
    check.did("add 0 to 999 in any order", "ask for each");
    for (int key = 0; key < 1_000; key++) {
      check.expect(key).got(list.rank(key), "the rank of " + key);
      check.expect(key).got(list.at(key), "the key at " + key);
    }
  }

  @Test
  void at_noSuchRank_throws() {
    SkipList<Integer> list = of(7);
    for (int rank : new int[] {-1, 1}) {
      rule("at accepts only ranks from 0 to size - 1")
          .did("add 7", "at " + rank)
          .expectThrown(IndexOutOfBoundsException.class)
          .by(() -> list.at(rank));
    }
  }

  @Test
  void order_ofTheKeys_isTheComparators() {
    SkipList<String> list = new SkipList<>(String.CASE_INSENSITIVE_ORDER, new Random(1));
    list.add("b");
    list.add("A");
    var check =
        rule("keys that compare as 0 are the same key, regardless of equals").did("add b, A");
    check.did("add a").expect(false).got(list.add("a"));
    check.did("at 0").expect("A").got(list.at(0));
    check.did("contains B").expect(true).got(list.contains("B"));
  }

  @Test
  void everyOperation_usesOnlyTheSignOfTheComparator() {
    SkipList<String> list = new SkipList<>(String.CASE_INSENSITIVE_ORDER, new Random(1));
    List.of("m", "a", "z").forEach(list::add);
    var check = rule("every operation compares keys by the sign of the comparator's result");
    check.did("a case-insensitive order", "add m, a, z");
    check.did("rank of M").expect(1).got(list.rank("M"));
    check.did("rank of Z").expect(2).got(list.rank("Z"));
    check.did("remove M").expect(true).got(list.remove("M"));
    check.did("at 1").expect("z").got(list.at(1));
  }

  @Property(tries = 300, afterFailure = AfterFailureMode.PREVIOUS_SEED)
  void changes_areThoseOfATreeSet(@ForAll("changes") List<Change> changes, @ForAll long seed) {
    var list = new SkipList<>(Comparator.<Integer>naturalOrder(), new Random(seed));
    var model = new TreeSet<Integer>();
    var check = rule("the set behaves like a TreeSet");
    for (Change change : changes) {
      int key = change.key();
      check.did(change.toString());
      if (change.adds()) {
        check.expect(model.add(key)).got(list.add(key));
      } else {
        check.expect(model.remove(key)).got(list.remove(key));
      }
      compare(check, model, list);
    }
  }

  private static void compare(Check check, TreeSet<Integer> model, SkipList<Integer> list) {
    check.expect(model.size(), "the size").got(list.size());
    check.expect(List.copyOf(model), "the keys, by at").got(keys(list));
    for (int key = 0; key < 20; key++) {
      check.expect(model.contains(key), "contains " + key).got(list.contains(key));
      check.expect(model.headSet(key).size(), "the rank of " + key).got(list.rank(key));
    }
  }

  private static List<Integer> keys(SkipList<Integer> list) {
    var keys = new ArrayList<Integer>();
    for (int rank = 0; rank < list.size(); rank++) {
      keys.add(list.at(rank));
    }
    return keys;
  }

  @Provide
  Arbitrary<List<Change>> changes() {
    Arbitrary<Boolean> adds = Arbitraries.of(true, true, false);
    return Combinators.combine(adds, Arbitraries.integers().between(0, 19))
        .as(Change::new)
        .list()
        .ofMaxSize(50);
  }

  record Change(boolean adds, int key) {
    @Override
    public String toString() {
      return (adds ? "add " : "remove ") + key;
    }
  }

  @LargeTest
  @Test
  void operations_onManyKeys_compareFew() {
    var list = new SkipList<Integer>(this::count, new Random(1));
    List<Integer> keys = new ArrayList<>();
    for (int key = 0; key < MANY; key++) {
      keys.add(key);
    }
    String[] orders = {"in ascending order", "in descending order", "in any order"};
    for (String order : orders) {
      judge("add 10,000 keys " + order, keys, list::add);
      judge("look for each", keys, list::contains);
      judge("ask for the rank of each", keys, list::rank);
      judge("remove each", keys, list::remove);
      Collections.reverse(keys);
      if (order.equals(orders[1])) {
        Collections.shuffle(keys, new Random(2));
      }
    }
  }

  private void judge(String step, List<Integer> keys, Consumer<Integer> work) {
    comparisons = 0;
    keys.forEach(work);
    rule("add, contains, rank and remove make O(log n) comparisons")
        .did(step)
        .expectThat("at most 100 comparisons per key", Long.class, each -> each <= COMPARISONS_MAX)
        .measured(comparisons / MANY, "comparisons per key");
  }

  @LargeTest
  @Test
  void operations_onTwentyTimesAsMany_compareFewToo() {
    var list = new SkipList<Integer>(this::count, new Random(1));
    var check = rule("the list has enough levels to stay O(log n) with 200,000 keys");
    check.expectThat(
        "at most 100 comparisons per key", Long.class, each -> each <= COMPARISONS_MAX);
    for (int from = 0; from < MOST; from += MANY) {
      comparisons = 0;
      check.did(String.format(Locale.ROOT, "add %,d to %,d", from, from + MANY - 1));
      for (int key = from; key < from + MANY; key++) {
        list.add(key);
      }
      check.measured(comparisons / MANY, "comparisons per key");
    }
    comparisons = 0;
    check.did("ask for the rank of each");
    for (int key = 0; key < MOST; key++) {
      list.rank(key);
    }
    check.measured(comparisons / MOST, "comparisons per key");
  }

  // A walk over the lowest level needs no comparison. But so many walks do not end: the time limit
  // finds them out, and the rule is told before the work begins.

  @LargeTest
  @Test
  void size_ofManyKeys_isKnownWithoutAWalk() {
    SkipList<Integer> list = many();
    var check = rule("size takes O(1) time");
    check.did("add 0 to 199,999", "ask for the size a million times");
    for (int times = 0; times < 1_000_000; times++) {
      check.expect(MOST).got(list.size());
    }
  }

  @LargeTest
  @Test
  void ranks_ofManyKeys_areFoundWithoutAWalk() {
    SkipList<Integer> list = many();
    var check = rule("rank and at take O(log n) time");
    check.did("add 0 to 199,999", "ask for each");
    for (int key = 0; key < MOST; key++) {
      check.expect(key).got(list.rank(key), "the rank of " + key);
      check.expect(key).got(list.at(key), "the key at " + key);
    }
  }

  private static SkipList<Integer> many() {
    rule("add takes O(log n) time").did("add 0 to 199,999");
    SkipList<Integer> list = empty();
    for (int key = 0; key < MOST; key++) {
      list.add(key);
    }
    return list;
  }

  @LargeTest
  @Test
  @DisplayName("add, with extreme random values: caps the height")
  void add_withLuckyDice_staysFlat() {
    for (long lucky : new long[] {0, -1}) {
      var list = new SkipList<Integer>(this::count, new LuckyDice(lucky));
      for (int key = 0; key < MANY; key++) {
        list.add(key);
      }
      comparisons = 0;
      list.contains(MANY);
      rule("node heights are capped, whatever the random generator returns")
          .did(
              "the generator returns the same value 100 times", "add 0 to 9,999", "look for 10,000")
          .expectThat("at most 400 comparisons", Long.class, all -> all <= 400)
          .measured(comparisons, "comparisons");
    }
  }

  @Test
  @DisplayName("add: uses the given random generator")
  void add_throwsTheGivenDice() {
    var dice = new LuckyDice(0);
    var list = new SkipList<Integer>(Comparator.naturalOrder(), dice);
    for (int key = 0; key < 100; key++) {
      list.add(key);
    }
    rule("node heights come from the given random generator, so runs are reproducible")
        .did("add 0 to 99")
        .expectThat("the generator was called", Integer.class, left -> left < LuckyDice.THROWS)
        .measured(dice.left, "of its first 100 values are unused");
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(2)
  void calls_onManyKeys_takeLogarithmicTime() {
    Growth.LOGARITHMIC.check(
        "add and remove take O(log n) time",
        "add n keys, remove and add each",
        n -> {
          SkipList<Integer> list = withKeys(n);
          return key -> {
            list.remove(key);
            list.add(key);
          };
        });
    Growth.LOGARITHMIC.check(
        "rank, at and size do not walk the bottom level",
        "add n keys, call rank, at and size for each",
        n -> {
          SkipList<Integer> list = withKeys(n);
          return key -> {
            list.at(list.rank(key));
            list.size();
          };
        });
  }

  private static SkipList<Integer> withKeys(int count) {
    var list = new SkipList<Integer>(Comparator.naturalOrder(), new Random(1));
    IntStream.range(0, count).forEach(list::add);
    return list;
  }

  @LargeTest
  @Test
  @SeeHint(3)
  void memory_isAFewLinksPerKey() {
    rule("a node has only as many links as its height, which is two on average")
        .did("add 5,000 keys")
        .expectThat("at most 140 bytes per key", Long.class, each -> each <= 140)
        .measured(Footprint.of(withKeys(5_000)) / 5_000, "bytes per key");
  }

  /// Says the same for a hundred throws, then what comes.
  private static final class LuckyDice implements RandomGenerator {
    static final int THROWS = 100;

    private final Random random = new Random(3);
    private final long lucky;
    private int left = THROWS;

    LuckyDice(long lucky) {
      this.lucky = lucky;
    }

    @Override
    public long nextLong() {
      if (left > 0) {
        left--;
        return lucky;
      }
      return random.nextLong();
    }
  }
}
