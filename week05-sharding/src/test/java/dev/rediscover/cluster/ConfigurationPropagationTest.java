package dev.rediscover.cluster;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.sharding.Slots;
import dev.rediscover.simulator.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Slot claims and UPDATE messages. The configEpochs of `a` to `e` start at 1 to 5.
@Exercise("6.7")
@Step(7)
@SeeHint(14)
class ConfigurationPropagationTest {
  private final FailoverFixture a = new FailoverFixture('a');
  private final FailoverFixture b = new FailoverFixture('b');
  private final FailoverFixture r = new FailoverFixture('r');

  @Test
  void claim_isDecidedForEachSlot() {
    a.claim('c', 3, 15, 54);
    checkRole(a, 'c', "primary of 15-29,50-54 with configEpoch 3", "each slot is decided by wins");
    checkRole(a, 'a', "primary of 0-9 with configEpoch 1", "other shards leave this node alone");
    a.check("a new slot owner is saved").expect(true).got(a.isSaved);

    a.claim('e', 5, Slots.COUNT - 1, Slots.COUNT - 1);
    checkRole(a, 'e', "primary of 40-49,16383-16383 with configEpoch 5", "the last slot counts");
  }

  @Test
  void importedSlot_isLeftToTheMigration() {
    a.run(
        "this node is importing slot 12",
        () -> a.map.table().importFrom(12, a.map.asOwner(a.node('b'))));
    a.claim('r', 6, 10, 19);
    checkRole(a, 'r', "primary of 10-11,13-19 with configEpoch 6", "an imported slot is skipped");
  }

  @Test
  @SeeHint(13)
  void oldPrimary_stepsDown() {
    b.claim('r', 6, 10, 19);
    checkRole(b, 'b', "replica of r", "a primary that loses its last slot follows the claimant");
    b.check("it connects to its new primary once")
        .expect(List.of("replicate r"))
        .got(b.dataEffects);
  }

  @Test
  @SeeHint(13)
  void sibling_followsTheWinner() {
    r.replica('s', 'b', 0);
    r.claim('s', 6, 10, 19);
    checkRole(r, 'r', "replica of s", "a replica whose primary loses its last slot moves, too");
  }

  @Test
  void shardThatKeepsASlot_keepsItsRoles() {
    b.claim('c', 6, 11, 29);
    checkRole(b, 'b', "primary of 10-10 with configEpoch 2", "a primary with a slot stays one");
    r.claim('c', 6, 11, 29);
    checkRole(r, 'r', "replica of b", "a replica stays with a primary that has a slot");
  }

  @Test
  void staleClaim_changesNothing() {
    b.claim('a', 1, 10, 19);
    checkRole(b, 'b', "primary of 10-19 with configEpoch 2", "a stale claim takes nothing");
    r.claim('b', 2, 10, 20);
    r.check("a replica does not reconnect when its primary repeats its claim")
        .expect(List.of())
        .got(r.dataEffects);
  }

  @Test
  void shardWithoutSlots_hasNothingToLose() {
    String rule = "a shard that had no slots before the claim follows no claimant";
    b.owns('c', 10, 19);
    b.claim('d', 6, 10, 19);
    checkRole(b, 'b', "primary of no slots with configEpoch 2", rule);
    r.owns('c', 10, 19);
    r.claim('d', 6, 10, 19);
    checkRole(r, 'r', "replica of b", rule);

    r.run("r does not know its primary", () -> r.node('r').follow(null));
    r.claim('e', 7, 10, 19);
    checkRole(r, 'r', "replica of an unknown node", rule);
    checkRole(r, 'e', "primary of 10-19,40-49 with configEpoch 7", "such a node still applies it");
  }

  @Test
  void emptiedPrimary_followsAnotherShardOnlyWithReplicaMigration() {
    a.claim('c', 6, 0, 29);
    checkRole(a, 'a', "replica of c", "with replica migration, an emptied primary always follows");

    b.configure(false, false);
    b.claim('c', 6, 10, 29);
    checkRole(
        b,
        'b',
        "primary of no slots with configEpoch 2",
        "without replica migration, it does not follow a claimant that has other slots too");

    r.configure(false, false);
    r.replica('s', 'b', 0);
    r.claim('s', 6, 10, 19);
    checkRole(r, 'r', "replica of s", "a claim for exactly the shard's slots is always followed");
  }

  @Test
  @Step(8)
  @SeeHint(16)
  void staleSender_getsOneUpdate() {
    a.owns('d', 12, 14);
    a.owns('c', 15, 18);
    a.owns('d', 19, 19);
    a.advertise('b', 2, 10, 19);
    var updates = List.of("UPDATE about c to b", "UPDATE about d to b");
    a.check("a stale sender is told about a newer owner, and about each owner at most once")
        .expectThat(
            "one or both of " + updates,
            List.class,
            sent -> !sent.isEmpty() && updates.containsAll((List<?>) sent))
        .got(a.messagesExceptPongs());

    a.owns('a', 20, 20);
    a.advertise('r', 0, 20, 20);
    a.check("a replica is corrected too, and the owner may be this node")
        .expect(List.of("UPDATE about a to r"))
        .got(a.messagesExceptPongs());

    for (int slot : new int[] {0, Slots.COUNT - 1}) {
      a.owns('e', slot, slot);
      a.advertise('c', 2, slot, slot);
      a.check("every slot is checked")
          .expect(List.of("UPDATE about e to c"))
          .got(a.messagesExceptPongs());
    }
  }

  @Test
  @Step(8)
  @SeeHint(16)
  void currentSender_getsNoUpdate() {
    a.advertise('r', 2, 0, 19);
    a.check("an owner with a lower or equal configEpoch causes no UPDATE")
        .expect(List.of())
        .got(a.messagesExceptPongs());

    a.run("e no longer claims slot 49", () -> a.map.unclaimed.add(49));
    a.advertise('b', 2, 49, 60);
    a.check("an unclaimed slot causes no UPDATE").expect(List.of()).got(a.messagesExceptPongs());
    a.owns('d', 60, 60);
    a.advertise('b', 2, 49, 60);
    a.check("the search continues after an unclaimed slot")
        .expect(List.of("UPDATE about d to b"))
        .got(a.messagesExceptPongs());
  }

  @Test
  @Step(8)
  @SeeHint(16)
  void update_makesTheOldPrimaryStepDown() {
    b.update('r', 6, 10, 19);
    checkRole(
        b, 'r', "primary of 10-19 with configEpoch 6", "an UPDATE sets role, epoch and slots");
    checkRole(b, 'b', "replica of r", "an UPDATE is applied like a claim");
  }

  @Test
  @Step(8)
  @SeeHint(16)
  void update_isSavedAndDeletesLostKeys() {
    b.update('c', 4, 20, 29);
    b.check("a new configEpoch is saved even if no slot moves").expect(true).got(b.isSaved);
    b.update('c', 6, 15, 29);
    b.check("an UPDATE goes through applyClaim, which deletes the keys of lost slots")
        .expect(List.of("delete the keys of 15-19"))
        .got(b.dataEffects);
  }

  @Test
  @Step(8)
  @SeeHint(16)
  void oldUpdate_isIgnored() {
    for (long configEpoch = 2; configEpoch <= 3; configEpoch++) {
      a.update('c', configEpoch, 20, 39);
      checkRole(
          a,
          'c',
          "primary of 20-29 with configEpoch 3",
          "an old UPDATE neither lowers a configEpoch nor takes slots from a newer owner");
    }
    a.update('r', 1, 10, 19);
    checkRole(a, 'r', "replica of b", "an old UPDATE does not change a node's role");
  }

  @Test
  @Step(8)
  @SeeHint(17)
  @Timeout(120)
  void clusterWithCrashesAndPartitions_converges() {
    // An unsolved handler is reported here, instead of as a crashed node.
    b.update('r', 6, 10, 19);
    b.advertise('a', 1, 10, 19);
    int seeds = Integer.getInteger("clusterSeeds", 15);
    int threads = seeds > 15 ? 2 : 1;
    Simulation.of(ClusterScenario::new).seeds(1, seeds).threads(threads).run();
  }

  @Test
  @Step(8)
  @SeeHint(17)
  @Timeout(120)
  void primaryThatStaysDown_isReplacedByMajorityVote() {
    // These runs may need no UPDATE, so this reports an unsolved step 8.
    b.update('r', 6, 10, 19);
    Simulation.of(PromotionScenario::new).seeds(1, Integer.getInteger("clusterSeeds", 20)).run();
  }

  private static void checkRole(FailoverFixture node, char name, String expected, String rule) {
    node.check(rule).did("the role of " + name).expect(expected).got(node.role(name));
  }
}
