package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.replication.Wire.id;
import static dev.rediscover.replication.Wire.shorten;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// When a replica may have a partial resync, and when it needs a full one.
class HistoryTest {
  /// The backlog's first offset, which does not fit in 32 bits.
  private static final long START = 5_000_000_000L;

  private static final String HOLDS_500 = "ID a, backlog from " + START + " to " + (START + 500);

  private final History history = new History(id('a'));
  private final Backlog backlog = new Backlog(100_000, START);

  private void written(int bytes) {
    backlog.append(Slice.of(new byte[bytes]));
  }

  private void asks(String id, long offset, boolean partial, String rule, String... did) {
    rule(rule)
        .did(did)
        .did("canContinue(" + shorten(id) + ", " + offset + ")")
        .expect(partial, partial ? "a partial resync" : "a full resync")
        .got(history.canContinue(id, offset, backlog));
  }

  private String ids() {
    return shorten(
        String.format(
            Locale.ROOT,
            "id %s, secondId %s, secondEnd %d",
            history.id(),
            history.secondId(),
            history.secondEnd()));
  }

  @Test
  @Exercise(value = "4.3", points = 2)
  @SeeHint(2)
  void replica_ofThisStream_goesOn_whereTheBacklogReaches() {
    written(500);
    String accepted = "an equal replication ID and an offset in the backlog allow a partial resync";
    String rejected = "an offset outside the backlog needs a full resync";

    asks(id('a'), START + 250, true, accepted, HOLDS_500);
    asks(id('a'), START, true, accepted, HOLDS_500);
    asks(id('a'), START + 500, true, accepted, HOLDS_500);
    asks(id('a'), START - 1, false, rejected, HOLDS_500);
    asks(id('a'), START + 501, false, rejected, HOLDS_500);
    asks(id('a'), START + (1L << 32), false, rejected, HOLDS_500);
  }

  @Test
  @Exercise(value = "4.3", points = 2)
  @SeeHint(2)
  void replica_ofAnotherStream_beginsAnew() {
    written(500);
    String rule = "an unknown replication ID needs a full resync, whatever the offset";

    asks(id('c'), START + 200, false, rule, HOLDS_500);
    asks("a".repeat(20) + "b" + "a".repeat(19), START + 200, false, rule, HOLDS_500);
    asks(History.NO_ID, START + 200, false, rule, HOLDS_500);
  }

  @Test
  @Exercise(value = "4.6", points = 2)
  @SeeHint(1)
  void promotion_keepsTheOldIdAsSecondary() {
    history.promote(id('c'), START + 500);

    rule("promote() takes the new ID, and keeps the old one with the offset of the promotion")
        .did("ID a", "promote(<id c>, " + (START + 500) + ")")
        .expect("id <id c>, secondId <id a>, secondEnd " + (START + 500))
        .got(ids());
  }

  @Test
  @Exercise("4.8")
  @Step(3)
  @SeeHint(5)
  void promotedNode_letsTheOthersGoOn_upToWhereTheStreamsPart() {
    written(500);
    history.promote(id('c'), START + 500);
    written(100);
    String[] did = {HOLDS_500, "promote(<id c>, " + (START + 500) + ")", "append 100 bytes"};

    String upTo = "canContinue() accepts the secondary ID up to and including secondEnd";
    asks(id('a'), START + 400, true, upTo, did);
    asks(id('a'), START + 500, true, upTo, did);
    asks(id('a'), START + 501, false, "beyond secondEnd, the old history has diverged", did);
    asks(id('a'), START - 1, false, "the secondary ID also needs an offset in the backlog", did);
    String current = "the current ID is accepted exactly for the offsets in the backlog";
    asks(id('c'), START + 100, true, current, did);
    asks(id('c'), START + 550, true, current, did);
    asks(id('c'), START - 1, false, current, did);
    asks(id('c'), START + 601, false, current, did);
    asks(id('f'), START + 400, false, "an unknown replication ID needs a full resync", did);

    long promoted = (1L << 31) - 5;
    var around = new Backlog(1000, promoted);
    around.append(Slice.of(new byte[10]));
    history.promote(id('d'), promoted);
    rule("an offset and secondEnd are compared as 64-bit numbers")
        .did("ID c", "promote(<id d>, " + promoted + ")", "append 10 bytes")
        .expect(false, "canContinue(<id c>, " + around.end() + ")")
        .got(history.canContinue(id('c'), around.end(), around));
  }

  @Test
  @Exercise("4.8")
  @Step(3)
  @SeeHint(5)
  void promotedNode_thatHoldsNothingOfTheStream_letsNobodyGoOn() {
    for (boolean holdsIt : new boolean[] {true, false}) {
      WriteStream stream = new WriteStream(id('a'), 100_000);
      stream.pass(Slice.of(new byte[1500]));
      stream.lead(id('c'), holdsIt);

      rule("a promoted node accepts its old ID exactly when its data matches that history")
          .did(
              "a replica at offset 1500 of ID a",
              holdsIt ? "it is promoted" : "it fails to load a snapshot, and is promoted")
          .expect(holdsIt, "canContinue(<id a>, 1400)")
          .got(stream.history().canContinue(id('a'), 1400, stream.backlog()));
    }
  }

  @Test
  @Exercise("4.8")
  @Step(3)
  @SeeHint(5)
  void secondPromotion_forgetsTheFirstStream() {
    written(500);
    history.promote(id('b'), START + 300);
    history.promote(id('c'), START + 500);
    String did = "ID a, then b from " + (START + 300) + ", then c from " + (START + 500);
    String rule = "each promotion replaces the secondary ID and its offset";

    asks(id('a'), START + 200, false, rule, did);
    asks(id('b'), START + 400, true, rule, did);

    history.promote(id('d'), 0);
    rule("a promotion at offset 0 shares that offset with the old ID")
        .did("ID c, an empty backlog", "promote(<id d>, 0)")
        .expect(true, "canContinue(<id c>, 0)")
        .got(history.canContinue(id('c'), 0, new Backlog(1000)));
  }

  @Test
  @Exercise(value = "4.7", points = 3)
  @SeeHint(1)
  void renamedStream_keepsTheReplicasOfThisReplica() {
    history.renamed(id('c'), START + 500);
    String did = "renamed(<id c>, " + (START + 500) + ")";
    String expected = "id <id c>, secondId <id a>, secondEnd " + (START + 500);

    rule("renamed() takes the new ID, and keeps the old one with the offset of the change")
        .did("ID a", did)
        .expect(expected)
        .got(ids());
    history.renamed(id('c'), START + 600);
    rule("renamed() with an ID equal to the current one changes nothing")
        .did(did, "renamed(<id c>, " + (START + 600) + ")")
        .expect(expected)
        .got(ids());
    history.renamed(id('d'), START + 600);
    rule("each new ID replaces the secondary ID and its offset")
        .did(did, "renamed(<id d>, " + (START + 600) + ")")
        .expect("id <id d>, secondId <id c>, secondEnd " + (START + 600))
        .got(ids());
  }

  @Test
  @Exercise(value = "4.6", points = 2)
  @SeeHint(1)
  void loadedSnapshot_leavesNoSecondStream() {
    history.promote(id('c'), START);
    history.replace(id('b'));

    rule("a full resync clears the secondary ID")
        .did("promote(<id c>)", "load a snapshot of ID b")
        .expect(History.NO_ID)
        .got(history.secondId());
  }

  @Test
  @Exercise(value = "4.7", points = 3)
  @SeeHint(1)
  void renamed_toTheSecondaryId_swapsTheIds() {
    history.renamed(id('c'), 100);
    history.renamed(id('a'), 100);
    rule("renamed() adopts every ID that differs from the current one")
        .did("ID a", "renamed(<id c>, 100)", "renamed(<id a>, 100)")
        .expect("id <id a>, secondId <id c>, secondEnd 100")
        .got(ids());
  }

  @Test
  @Exercise(value = "4.6", points = 2)
  @SeeHint(2)
  void promotion_withoutNewWrites_stillKeepsTheOldId() {
    char letter = 'a';
    for (long offset : new long[] {0, 0, START, START}) {
      String old = id(letter++);
      history.promote(id(letter), offset);
      var check =
          rule("every promotion keeps the previous ID, up to and including the offset")
              .did(
                  shorten(old) + ", an empty backlog",
                  "promote(<id " + letter + ">, " + offset + ")");
      check
          .expect(shorten("id " + id(letter) + ", secondId " + old + ", secondEnd " + offset))
          .got(ids());
    }
  }

  @Test
  @Exercise(value = "4.3", points = 2)
  @SeeHint(1)
  void canContinue_comparesTheWholeId() {
    for (int at = 0; at < 40; at++) {
      String other = "a".repeat(at) + "b" + "a".repeat(39 - at);
      rule("a partial resync needs an equal replication ID")
          .did("ID a, offset 0", "a replica at offset 0 of " + other)
          .expect(false)
          .got(history.canContinue(other, 0, new Backlog(1000)));
    }
  }
}
