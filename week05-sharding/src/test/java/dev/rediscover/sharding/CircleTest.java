package dev.rediscover.sharding;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.sharding.Names.fresh;

import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.FailureDrawing;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Points on a circle, and who owns what lies between them.
@Exercise("5.2")
@SeeHint(3)
@SmallTests
class CircleTest {
  private static final String OWNER =
      "a key belongs to the first token at or after its hash, wrapping around after the last";
  private static final String WHOLE_LINE =
      "tokens and hashes are unsigned: 0 is the lowest, ffffffffffffffff the highest";

  private final Circle circle =
      Circle.EMPTY.with("a", 0x1000L << 48).with("b", 0x5000L << 48).with("c", 0xC000L << 48);

  private static void owner(Circle circle, long hash, String expected, String rule, String... did) {
    FailureDrawing.show(() -> drawing(circle).drawAround(hash));
    rule(rule)
        .did(did)
        .did(String.format(Locale.ROOT, "ownerOf(%016x)", hash))
        .expect(expected)
        .got(circle.ownerOf(hash));
    FailureDrawing.clear();
  }

  private static CircleDrawing drawing(Circle circle) {
    return new CircleDrawing(circle.size(), circle::place, circle::owner);
  }

  /// Makes this the circle that a failure screen draws.
  private static Circle drawn(Circle circle) {
    FailureDrawing.show(() -> drawing(circle).draw());
    return circle;
  }

  private void owner(long hash, String expected) {
    owner(circle, hash, expected, OWNER, "a at 1000…, b at 5000…, c at c000…");
  }

  @Test
  @SeeHint(4)
  void key_belongsToTheNextPoint() {
    owner(0, "a");
    owner(0x1001L << 48, "b");
    owner(0x4FFFL << 48, "b");
  }

  @Test
  @SeeHint(4)
  void key_atAPoint_belongsToIt() {
    owner(0x5000L << 48, "b");
    owner((0x5000L << 48) + 1, "c");
  }

  @Test
  @SeeHint(4)
  void key_afterTheLastPoint_belongsToTheFirst() {
    owner((0xC000L << 48) + 1, "a");
    owner(-1L, "a");
  }

  @Test
  @SeeHint(1)
  void places_haveNoSign() {
    // 8000… is the smallest long, and yet it lies in the middle of the circle.
    owner(circle, Long.MIN_VALUE, "c", WHOLE_LINE, "a at 1000…, b at 5000…, c at c000…");
    Circle two = Circle.EMPTY.with("high", 0x9000L << 48).with("low", 0x2000L << 48);
    owner(two, 0x1000L << 48, "low", WHOLE_LINE, "high at 9000…, low at 2000…");
    owner(two, 0x3000L << 48, "high", WHOLE_LINE, "high at 9000…, low at 2000…");
  }

  @Test
  @SeeHint(2)
  void samePlace_bothStay_theFirstNameOwnsIt() {
    for (Circle two :
        List.of(
            Circle.EMPTY.with("a", 77).with("b", 77), Circle.EMPTY.with("b", 77).with("a", 77))) {
      owner(
          two,
          70,
          "a",
          "of equal tokens, the one whose owner's name sorts first owns the key",
          "a and b at 77");
      rule("removing a node removes only its own tokens, even if another node has an equal one")
          .did("a and b at 77", "without(a)", "ownerOf(70)")
          .expect("b")
          .got(drawn(two.without(fresh("a"))).ownerOf(70));
    }
    Circle three = Circle.EMPTY.with("c", 77).with("aa", 77).with("b", 77);
    String rule = "of equal tokens, the one whose owner's name sorts first owns the key";
    owner(three, 70, "aa", rule, "c, aa and b at 77");
    owner(three, 77, "aa", rule, "c, aa and b at 77");
  }

  @Test
  void without_allPointsOfTheNodeAreGone() {
    Circle many = Circle.EMPTY.with("a", 10, 30, 50).with("b", 20, 40).without(fresh("a"));
    rule("without removes every token of the node; compare names with equals")
        .did("a at 10, 30, 50, b at 20, 40", "without(a)")
        .expect(2, "tokens")
        .got(drawn(many).size());
    owner(many, 25, "b", OWNER, "a at 10, 30, 50, b at 20, 40", "without(a)");
    owner(many, 45, "b", OWNER, "a at 10, 30, 50, b at 20, 40", "without(a)");
  }

  @Test
  void without_keepsNodesWithSimilarNames() {
    Circle similar = Circle.EMPTY.with("n", 10).with("n1", 20).with("n10", 30).with("N1", 40);
    rule("without removes only the points whose owner equals the given name")
        .did("n, n1, n10 and N1 with one token each", "without(n1)", "nodes()")
        .expect(List.of("N1", "n", "n10"))
        .got(drawn(similar.without(fresh("n1"))).nodes());
  }

  @Test
  void without_unknownNode_changesNothing() {
    rule("removing a node that is not on the circle keeps every token")
        .did("a, b and c with one token each", "without(x)")
        .expect(3, "tokens")
        .got(drawn(circle.without("x")).size());
  }

  @Test
  void with_unsortedTokens_sortsThem() {
    Circle mixed = Circle.EMPTY.with("b", 20, 40).with("a", 10, 50, 30, 60);
    String rule = "the tokens passed to with may be in any order";
    owner(mixed, 25, "a", rule, "b at 20, 40", "with(a, 10, 50, 30, 60)");
    owner(mixed, 35, "b", rule, "b at 20, 40", "with(a, 10, 50, 30, 60)");
  }

  @Test
  void change_leavesTheOldCircleAsItWas() {
    String rule = "a circle is immutable: with and without return a new one";
    Circle more = circle.with("d", 0x3000L << 48);
    owner(more, 0x2000L << 48, "d", OWNER, "d joined at 3000…");
    owner(circle, 0x2000L << 48, "b", rule, "d joined at 3000…; the lookup uses the old circle");
    Circle fewer = circle.without(fresh("b"));
    owner(fewer, 0x2000L << 48, "c", OWNER, "b left");
    owner(circle, 0x2000L << 48, "b", rule, "b left; the lookup uses the old circle");
  }

  @LargeTest
  @Test
  @SeeHint(4)
  void randomPoints_asTheSlowestWayFindsThem() {
    for (int seed = 1; seed <= 200; seed++) {
      var random = new SplittableRandom(Cohort.seed("5.1/dice", seed));
      List<Long> places = new ArrayList<>();
      Circle many = Circle.EMPTY;
      for (int i = 0; i < 1 + random.nextInt(40); i++) {
        // Sometimes they crowd in a small part of the circle.
        long place = random.nextLong() >>> (random.nextBoolean() ? 0 : random.nextInt(60));
        places.add(place);
        many = many.with(Long.toHexString(place), place);
      }
      for (int i = 0; i < 50; i++) {
        long hash = i % 5 == 0 ? places.get(random.nextInt(places.size())) : random.nextLong();
        owner(many, hash, slowly(places, hash), OWNER, "seed " + seed, "tokens: " + hex(places));
      }
    }
  }

  private static List<String> hex(List<Long> places) {
    return places.stream().sorted(Long::compareUnsigned).map(Long::toHexString).toList();
  }

  /// The point with the shortest way from the hash on: the subtraction wraps as the circle does.
  private static String slowly(List<Long> places, long hash) {
    long best = places.getFirst();
    for (long place : places) {
      best = Long.compareUnsigned(place - hash, best - hash) < 0 ? place : best;
    }
    return Long.toHexString(best);
  }

  @Test
  @SeeHint(2)
  void equalTokens_namesAreCaseSensitive() {
    for (Circle two :
        List.of(
            Circle.EMPTY.with("a", 77).with("B", 77), Circle.EMPTY.with("B", 77).with("a", 77))) {
      owner(
          two, 70, "B", "equal tokens are in String.compareTo order: B before a", "a and B at 77");
    }
  }

  @Test
  void with_knownNode_addsToItsTokens() {
    rule("with keeps every point and adds one for each token, even if the node already has some")
        .did("a at 10, b at 20", "with(a, 30, 40)")
        .expect(4, "tokens")
        .got(drawn(Circle.EMPTY.with("a", 10).with("b", 20).with("a", 30, 40)).size());
  }

  @Test
  void without_leavesTheOldPointsForTheNextChange() {
    circle.without(fresh("a"));
    rule("without does not write to points, because the old circle stays in use")
        .did("a circle of a, b and c", "without(a)", "with(d) on the old circle", "nodes()")
        .expect(List.of("a", "b", "c", "d"))
        .got(drawn(circle.with("d", 7)).nodes());
  }

  @Test
  void without_lastNode_leavesAnEmptyCircle() {
    rule("without removes every token of the node, even if no other node is left")
        .did("a at 10, 20", "without(a)")
        .expect(0, "tokens")
        .got(drawn(Circle.EMPTY.with("a", 10, 20).without(fresh("a"))).size());
  }

  @Test
  void with_addsOnePointPerToken_evenIfRepeatedOrNone() {
    for (long[] tokens : new long[][] {{}, {10}, {20, 20}, {0, -1}}) {
      rule("with keeps every point and adds one for each token, even a repeated one")
          .did("a at 10", "with(a, " + Arrays.toString(tokens) + ")")
          .expect(1 + tokens.length, "tokens")
          .got(drawn(Circle.EMPTY.with("a", 10).with("a", tokens)).size());
    }
  }

  @Test
  void without_unknownNode_keepsASmallCircle() {
    for (Circle small : List.of(Circle.EMPTY, Circle.EMPTY.with("a", 10))) {
      rule("removing a node that is not on the circle keeps every token")
          .did("a circle of the nodes " + small.nodes(), "without(x)")
          .expect(small.size(), "tokens")
          .got(drawn(small.without("x")).size());
    }
  }
}
