package dev.rediscover.drills.topk;

import static dev.rediscover.lessons.Check.rule;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.drills.cost.Growth;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/// The largest, the most frequent, and how much is compared to find them.
@Exercise(value = "top-k", points = 3)
@SmallTests
class TopKTest {
  private static final int MANY = 200_000;

  private long comparisons;

  private static List<Integer> largest(List<Integer> of, int k) {
    return TopK.largest(of.iterator(), k, Comparator.naturalOrder());
  }

  @Test
  void largest_ofAStream_comeLargestFirst() {
    rule("largest returns the k largest elements in descending order")
        .did("the 3 largest of 5 1 9 3 7 2")
        .expect(List.of(9, 7, 5))
        .got(largest(List.of(5, 1, 9, 3, 7, 2), 3));
    rule("duplicates count separately")
        .did("the 3 largest of 4 8 8 1")
        .expect(List.of(8, 8, 4))
        .got(largest(List.of(4, 8, 8, 1), 3));
  }

  @Test
  void largest_ofFewOrNone_areAllOfThem() {
    var rule = "the stream may have fewer than k elements, and k may be 0";
    rule(rule).did("the 5 largest of 2 3").expect(List.of(3, 2)).got(largest(List.of(2, 3), 5));
    rule(rule).did("the 5 largest of nothing").expect(List.of()).got(largest(List.of(), 5));
    rule(rule).did("the 0 largest of 2 3").expect(List.of()).got(largest(List.of(2, 3), 0));
    rule("a negative k is rejected")
        .did("the -1 largest of 2 3")
        .expectThrown(IllegalArgumentException.class)
        .by(() -> largest(List.of(2, 3), -1));
  }

  @LargeTest
  @Test
  void largest_ofFarFewerThanK_takesNoRoomForK() {
    for (int k : new int[] {1_000_000_000, Integer.MAX_VALUE}) {
      var check = rule("k may be Integer.MAX_VALUE, so memory follows the elements that are kept");
      check.did("the " + k + " largest of 2 3");
      check.expect(List.of(3, 2)).got(largest(List.of(2, 3), k));
      check.did("the " + k + " most frequent of a a b");
      check
          .expect(List.of(new Counted("a", 2), new Counted("b", 1)))
          .got(TopK.mostFrequent(List.of("a", "a", "b").iterator(), k));
    }
  }

  @Test
  void largest_byAnyOrder_areTheLastInIt() {
    var words = List.of("pear", "fig", "banana", "kiwi");
    rule("the caller's comparator defines the order")
        .did("the 2 largest by length")
        .expect(List.of("banana", "pear"))
        .got(TopK.largest(words.subList(0, 3).iterator(), 2, Comparator.comparing(String::length)));
    rule("the caller's comparator defines the order")
        .did("the 2 largest in reverse alphabetical order")
        .expect(List.of("banana", "fig"))
        .got(TopK.largest(words.iterator(), 2, Comparator.<String>reverseOrder()));
  }

  @LargeTest
  @Test
  void largest_ofManyElements_comparesFew() {
    var numbers = new ArrayList<Integer>();
    for (int i = 0; i < MANY; i++) {
      numbers.add(i);
    }
    Collections.shuffle(numbers, new Random(1));
    var check = rule("selection takes O(n log k) comparisons, not O(n log n)");
    check.did("the 10 largest of 200,000 in any order");
    List<Integer> largest = TopK.largest(numbers.iterator(), 10, this::count);
    check
        .expectThat("at most 2,400,000 comparisons", Long.class, all -> all <= 12 * MANY)
        .got(comparisons);
    check.expect(List.of(199_999, 199_998)).got(largest.subList(0, 2), "the first two");
  }

  @LargeTest
  @Test
  void largest_ofAnAscendingStream_comparesFew() {
    var check = rule("replacing one of the k kept elements takes O(log k) comparisons");
    check.did("the 1,000 largest of 200,000 in ascending order");
    comparisons = 0;
    TopK.largest(new Random(1).ints(MANY, 0, 100).sorted().iterator(), 1_000, this::count);
    // Here each element may push another one out: about 2 log2 k comparisons, and not k.
    check
        .expectThat("at most 6,000,000 comparisons", Long.class, all -> all <= 30 * MANY)
        .got(comparisons);
  }

  private int count(int a, int b) {
    comparisons++;
    return Integer.compare(a, b);
  }

  @Test
  void mostFrequent_comparesWordsAndCountsByValue() {
    var words = new ArrayList<String>();
    for (int i = 0; i < 200; i++) {
      List.of("pear", "Aa", "kiwi", "fig", "BB").forEach(word -> words.add(new String(word)));
    }
    rule("words and counts are compared by value, not by identity")
        .did("200 times each, as new Strings: pear, Aa, kiwi, fig, BB", "the 3 most frequent")
        .expect(List.of(new Counted("Aa", 200), new Counted("BB", 200), new Counted("fig", 200)))
        .got(TopK.mostFrequent(words.iterator(), 3));
  }

  @Test
  void mostFrequent_withANegativeK_throws() {
    rule("a negative k is rejected")
        .did("the -1 most frequent of a b")
        .expectThrown(IllegalArgumentException.class)
        .by(() -> TopK.mostFrequent(List.of("a", "b").iterator(), -1));
  }

  @Test
  void largest_usesOnlyTheSignOfTheComparator() {
    rule("a comparator may return any positive or negative number")
        .did("the 2 largest of a, k, z, t")
        .expect(List.of("z", "t"))
        .got(TopK.largest(List.of("a", "k", "z", "t").iterator(), 2, String::compareTo));
  }

  @Property(tries = 500, afterFailure = AfterFailureMode.PREVIOUS_SEED)
  void largest_ofAnything_areTheFirstOfAllSorted(
      @ForAll List<Integer> stream, @ForAll @IntRange(max = 12) int k) {
    var sorted = new ArrayList<>(stream);
    sorted.sort(Comparator.reverseOrder());
    rule("the result equals the first k elements of a descending sort")
        .did("the " + k + " largest of " + stream)
        .expect(sorted.subList(0, Math.min(k, sorted.size())))
        .got(largest(stream, k));
  }

  @Test
  void mostFrequent_words_comeWithTheirCounts() {
    var words = List.of("a", "b", "a", "c", "b", "a");
    rule("mostFrequent returns the most frequent words with their exact counts")
        .did("the 2 most frequent of " + words)
        .expect(List.of(new Counted("a", 3), new Counted("b", 2)))
        .got(TopK.mostFrequent(words.iterator(), 2));
  }

  @Test
  void mostFrequent_ofEquals_isTheFirstInTheAlphabet() {
    var words = List.of("d", "b", "c", "a", "e", "e");
    rule("words with equal counts are ordered by compareTo")
        .did("the 3 most frequent of " + words)
        .expect(List.of(new Counted("e", 2), new Counted("a", 1), new Counted("b", 1)))
        .got(TopK.mostFrequent(words.iterator(), 3));
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(2)
  void mostFrequent_doesNotSortAllWords() {
    Growth.CONSTANT.checkPerElement(
        "mostFrequent takes O(n + d log k) time, so it cannot sort all words",
        "the 2 most frequent of n distinct words",
        n -> {
          List<String> words = new Random(1).longs(n).mapToObj(Long::toString).toList();
          return () -> TopK.mostFrequent(words.iterator(), 2);
        });
  }

  @LargeTest
  @Test
  @SeeHint(1)
  void largest_releasesTheElementsThatItRejects() {
    var delivered = new ArrayList<WeakReference<int[]>>();
    var retained = new AtomicLong();
    Iterator<int[]> stream =
        IntStream.range(0, 2_000)
            .mapToObj(i -> {
              if (i == 1_999) {
                var garbage = new WeakReference<>(new Object());
                System.gc();
                assumeTrue(garbage.refersTo(null), "this JVM ignores System.gc()");
                retained.set(delivered.stream().filter(each -> !each.refersTo(null)).count());
              }
              int[] element = {i};
              delivered.add(new WeakReference<>(element));
              return element;
            })
            .iterator();
    TopK.largest(stream, 3, Comparator.comparingInt(element -> element[0]));
    rule("largest needs O(k) memory, so it cannot collect the stream")
        .did("the 3 largest of 2,000", "collect the garbage before the last element")
        .expectThat("at most 100 elements", Long.class, count -> count <= 100)
        .measured(retained.get(), "elements still in memory");
  }

  @Property(tries = 500, afterFailure = AfterFailureMode.PREVIOUS_SEED)
  void mostFrequent_ofAnything_areTheFirstOfAllSorted(
      @ForAll("words") List<String> words, @ForAll @IntRange(max = 6) int k) {
    var counts = new TreeMap<String, Long>();
    words.forEach(word -> counts.merge(word, 1L, Long::sum));
    // A stable sort: words that come equally often stay in the order of the alphabet.
    List<Counted> sorted =
        counts.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .map(entry -> new Counted(entry.getKey(), entry.getValue()))
            .limit(k)
            .toList();
    rule("the k most frequent are the first k of all, sorted by count and then by word")
        .did("the " + k + " most frequent of " + words)
        .expect(sorted)
        .got(TopK.mostFrequent(words.iterator(), k));
  }

  @Provide
  Arbitrary<List<String>> words() {
    return Arbitraries.of("ant", "bee", "cat", "dog", "elk").list().ofMaxSize(25);
  }
}
