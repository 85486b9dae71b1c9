package dev.rediscover.drills.suggest;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.drills.cost.Growth;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// What is proposed, and how soon.
@Exercise(value = "autocomplete", points = 3)
@SmallTests
class SuggestionsTest {
  private final Suggestions suggestions = new Suggestions(2);

  @Test
  @DisplayName("of, a prefix: returns the most frequent first")
  void of_aBeginning_isTheMostFrequentFirst() {
    suggestions.searched("peach", 3);
    suggestions.searched("pear", 5);
    suggestions.searched("plum", 9);
    var check = rule("suggestions start with the prefix and are ordered by descending count");
    check.did("3 times peach", "5 times pear", "9 times plum");
    check.did("type pe").expect(List.of("pear", "peach")).got(suggestions.of("pe"));
    check.did("type pl").expect(List.of("plum")).got(suggestions.of("pl"));
    check.did("type x").expect(List.of()).got(suggestions.of("x"));
    check.did("type pearl").expect(List.of()).got(suggestions.of("pearl"));
  }

  @Test
  void phrase_thatIsSearchedForAgain_isProposedOnce() {
    suggestions.searched("pear", 5);
    suggestions.searched("peach", 3);
    suggestions.searched("peach", 3);
    rule("the counts of a phrase add up, and it is suggested only once")
        .did("5 times pear", "3 times peach", "3 times peach", "type pe")
        .expect(List.of("peach", "pear"), "peach has 6")
        .got(suggestions.of("pe"));
  }

  @Test
  void of_nothing_isTheMostFrequentOfAll() {
    suggestions.searched("pear", 3);
    suggestions.searched("apple", 5);
    rule("the empty prefix matches every phrase")
        .did("3 times pear", "5 times apple", "type nothing")
        .expect(List.of("apple", "pear"))
        .got(suggestions.of(""));
  }

  @Test
  void of_aWholePhrase_hasIt() {
    suggestions.searched("pea", 1);
    suggestions.searched("pear", 2);
    rule("a phrase is a prefix of itself")
        .did("once pea", "2 times pear", "type pea")
        .expect(List.of("pear", "pea"))
        .got(suggestions.of("pea"));
  }

  @Test
  void equallyFrequent_areInAlphabeticalOrder() {
    suggestions.searched("plum", 4);
    suggestions.searched("pear", 4);
    suggestions.searched("peach", 4);
    rule("phrases with equal counts are ordered by compareTo")
        .did("4 times each: plum, pear, peach", "type p")
        .expect(List.of("peach", "pear"))
        .got(suggestions.of("p"));
  }

  @Test
  @DisplayName("equal counts above 127: are in alphabetical order")
  void equalCounts_above127_areInAlphabeticalOrder() {
    suggestions.searched("pear", 1_000);
    suggestions.searched("plum", 1_000);
    suggestions.searched("peach", 1_000);
    rule("equal counts are a tie even above 127, where == on boxed Longs is false")
        .did("1,000 times each: pear, plum, peach", "type p")
        .expect(List.of("peach", "pear"))
        .got(suggestions.of("p"));
  }

  @Test
  void phrase_thatWasLeftOut_comesBackWhenItIsSearchedFor() {
    suggestions.searched("pear", 3);
    suggestions.searched("peach", 2);
    suggestions.searched("plum", 1);
    var check = rule("a phrase keeps its count while it is outside the top k");
    check.did("3 times pear", "2 times peach", "once plum");
    check.did("type p").expect(List.of("pear", "peach")).got(suggestions.of("p"));
    suggestions.searched("plum", 3);
    check.did("3 times plum", "type p").expect(List.of("plum", "pear"), "plum has 4");
    check.got(suggestions.of("p"));
  }

  @Test
  void phrases_areComparedWithEquals() {
    suggestions.searched(new String("pear"), 3);
    suggestions.searched(new String("plum"), 2);
    suggestions.searched(new String("plum"), 2);
    rule("equal strings are the same phrase")
        .did("each phrase is a new String", "3 times pear", "2 times plum", "2 times plum")
        .did("type p")
        .expect(List.of("plum", "pear"))
        .got(suggestions.of("p"));
  }

  @Test
  @DisplayName("counts above 2^31: are exact")
  void counts_above2To31_areExact() {
    suggestions.searched("peach", 7);
    suggestions.searched("pear", 1L << 32);
    suggestions.searched("plum", (1L << 32) + 1);
    rule("counts are longs and may exceed 2^31")
        .did("7 times peach", "2^32 times pear", "2^32 + 1 times plum", "type p")
        .expect(List.of("plum", "pear"))
        .got(suggestions.of("p"));
  }

  @Test
  void phrases_mayContainAnyCharacter() {
    suggestions.searched("Pear", 1);
    suggestions.searched("pear", 2);
    suggestions.searched("šljiva", 3);
    var check = rule("a phrase may contain any character, and is matched exactly");
    check.did("once Pear", "2 times pear", "3 times šljiva");
    check.did("type P").expect(List.of("Pear")).got(suggestions.of("P"));
    check.did("type š").expect(List.of("šljiva")).got(suggestions.of("š"));
    check.did("type a").expect(List.of()).got(suggestions.of("a"));
  }

  @Property(tries = 500, afterFailure = AfterFailureMode.PREVIOUS_SEED)
  void anySearches_areThoseThatASortFinds(@ForAll("phrases") List<String> phrases) {
    var some = new Suggestions(3);
    Map<String, Long> counts = new TreeMap<>();
    var check = rule("the suggestions equal the top k of a full sort");
    for (String phrase : phrases) {
      some.searched(phrase, 1);
      counts.merge(phrase, 1L, Long::sum);
      check.did("search " + phrase);
      String typed = phrase.substring(0, phrase.length() - 1);
      List<String> expected =
          counts.entrySet().stream()
              .filter(entry -> entry.getKey().startsWith(typed))
              .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
              .limit(3)
              .map(Map.Entry::getKey)
              .toList();
      check.did("type \"" + typed + "\"").expect(expected).got(some.of(typed));
    }
  }

  @Provide
  Arbitrary<List<String>> phrases() {
    return Arbitraries.strings().withChars("ab").ofMinLength(1).ofMaxLength(4).list().ofMaxSize(30);
  }

  @LargeTest
  @Test
  @DisplayName("of, with many phrases: does not scan them")
  void of_aMillionPhrases_takesNoTime() {
    var check = rule("the time of a query does not depend on the number of phrases");
    for (int i = 0; i < 200_000; i++) {
      suggestions.searched("number " + i, 1 + i % 1_000);
    }
    check.did("search for 200,000 phrases", "20,000 times: type number");
    List<String> proposed = List.of();
    for (int i = 0; i < 20_000; i++) {
      proposed = suggestions.of("number ");
    }
    check.expect(List.of("number 100999", "number 101999")).got(proposed);
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(2)
  void calls_withManyPhrases_doNotVisitThem() {
    Growth.CONSTANT.check(
        "the time of a query does not depend on the number of phrases",
        "search for n phrases that start with 1, then n times: type 1",
        n -> {
          Suggestions many = withPhrases(n);
          return _ -> many.of("1");
        });
    Growth.LOGARITHMIC.check(
        "searched does not visit the other phrases of a prefix",
        "search for n phrases that start with 1, then for each again",
        n -> {
          Suggestions many = withPhrases(n);
          return i -> many.searched(String.valueOf(100_000 + i), 1);
        });
  }

  private static Suggestions withPhrases(int count) {
    var many = new Suggestions(2);
    IntStream.range(0, count).forEach(i -> many.searched(String.valueOf(100_000 + i), 1));
    return many;
  }
}
