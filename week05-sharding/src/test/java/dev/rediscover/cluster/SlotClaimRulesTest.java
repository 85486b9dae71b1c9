package dev.rediscover.cluster;

import dev.rediscover.cluster.FailoverCases.Role;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.sharding.SlotSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Claims and UPDATE messages, for each role, several slot ranges, and lower, equal and higher
/// epochs. The configEpochs of `a` to `e` start at 1 to 5.
@Exercise("6.7")
@Step(7)
@SeeHint(14)
class SlotClaimRulesTest {
  private record Range(int first, int last) {
    SlotSet slots() {
      return SlotSet.of(first, last);
    }
  }

  /// Exactly the slots of b, a part of them, more than them, and those of other shards.
  private static final List<Range> RANGES =
      List.of(
          new Range(10, 19),
          new Range(10, 18),
          new Range(10, 20),
          new Range(0, 20),
          new Range(20, 29),
          new Range(45, 55));

  @Test
  void eachSlot_goesToTheHigherEpochInEveryRole() {
    for (Role role : Role.values()) {
      for (Range range : RANGES) {
        for (long epoch = 1; epoch <= 4; epoch++) {
          FailoverFixture node = role.fixture();
          FailoverCases.addPrimary(node, 'q');
          node.failed('b', 0);
          node.run("e no longer claims slot 49", () -> node.map.unclaimed.add(49));
          node.run("q's configEpoch is already 9", () -> node.node('q').configEpoch = 9);
          String expected = slotsAfter(node, 'q', epoch, range);
          node.claim('q', epoch, range.first(), range.last());
          node.check("a claim takes exactly the slots for which claims.wins is true")
              .expect(expected)
              .got(FailoverFixture.describe(node.node('q').slots), "the slots of q");
        }
      }
    }
  }

  @Test
  @SeeHint(13)
  void lastSlot_canGoInALaterClaim() {
    for (char myself : new char[] {'b', 'r'}) {
      var node = new FailoverFixture(myself);
      node.configure(false, false);
      FailoverCases.addPrimary(node, 'q');
      node.claim('c', 6, 11, 29);
      node.claim('q', 7, 10, 10);
      node.check("a node follows the claimant that takes its shard's only remaining slot")
          .expect("replica of q")
          .got(node.role(myself));
      node.claim('q', 7, 10, 10);
      node.check("a repeated claim changes nothing").expect(List.of()).got(node.dataEffects);
    }
  }

  @Test
  void primaryAndReplica_followByTheSameRule() {
    for (char myself : new char[] {'b', 'r'}) {
      for (Range range : RANGES) {
        for (long epoch = 2; epoch <= 4; epoch++) {
          checkFollowing(myself, range, epoch, false);
          checkFollowing(myself, range, epoch, true);
        }
      }
    }
  }

  @Test
  @Step(8)
  @SeeHint(16)
  void staleClaim_isCorrectedInEveryRole() {
    for (Role role : Role.values()) {
      for (String health : FailoverCases.HEALTH) {
        FailoverFixture node = role.fixture();
        FailoverCases.addPrimary(node, 'q');
        node.replica('s', 'b', 0);
        FailoverCases.mark(node, 'c', health);
        for (char sender : new char[] {'q', 's'}) {
          for (long epoch : new long[] {2, 3, 4, 2}) {
            node.advertise(sender, epoch, 5, 20);
            node.check("each stale heartbeat, and no other, gets an UPDATE about the newer owner")
                .expect(epoch < 3 ? List.of("UPDATE about c to " + sender) : List.of())
                .got(node.messagesExceptPongs());
          }
        }
      }
    }
  }

  @Test
  @Step(8)
  @SeeHint(16)
  void update_isAppliedOnlyIfNewerInEveryRole() {
    for (Role role : Role.values()) {
      for (char owner : new char[] {'c', 's'}) {
        for (String health : FailoverCases.HEALTH) {
          FailoverFixture node = role.fixture();
          node.replica('s', 'c', 0);
          node.run("s has configEpoch 3", () -> node.node('s').configEpoch = 3);
          FailoverCases.mark(node, owner, health);
          String before = node.role(owner);
          var range = new Range(20, 55);
          node.update(owner, 2, range.first(), range.last());
          node.check("an older UPDATE changes nothing").expect(before).got(node.role(owner));

          for (long epoch : new long[] {4, 9}) {
            String slots = slotsAfter(node, owner, epoch, range);
            node.update(owner, epoch, range.first(), range.last());
            node.check("a newer UPDATE sets the role and configEpoch, and is applied as a claim")
                .expect("primary of " + slots + " with configEpoch " + epoch)
                .got(node.role(owner));
            node.check("a newer UPDATE is saved").expect(true).got(node.isSaved);
          }
        }
      }
    }
  }

  private static void checkFollowing(char myself, Range range, long epoch, boolean mayMigrate) {
    var node = new FailoverFixture(myself);
    node.configure(false, mayMigrate);
    FailoverCases.addPrimary(node, 'q');
    boolean takesAll = epoch > 2 && range.first() <= 10 && range.last() >= 19;
    boolean isExact = range.equals(new Range(10, 19));
    node.claim('q', epoch, range.first(), range.last());
    node.check(
            takesAll
                ? "an emptied shard follows an exact claim, or any claim with replica migration"
                : "a node follows no claimant while its shard has a slot")
        .expect(takesAll && (isExact || mayMigrate) ? List.of("replicate q") : List.of())
        .got(node.dataEffects.stream().filter(effect -> effect.startsWith("replicate")).toList());
  }

  /// The slots that the claimant must own once this claim has been applied.
  private static String slotsAfter(FailoverFixture node, char claimant, long epoch, Range range) {
    SlotSet slots = node.node(claimant).slots.copy();
    range
        .slots()
        .forEach(slot -> {
          if (node.protocol.claims.wins(epoch, slot)) {
            slots.add(slot);
          }
        });
    return FailoverFixture.describe(slots);
  }
}
