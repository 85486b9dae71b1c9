package dev.rediscover.cluster;

import static dev.rediscover.cluster.SmallCluster.START;
import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.sharding.SlotSet;
import dev.rediscover.sharding.Slots;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Who has failed, who gets a vote, whose slot it is.
@Exercise(value = "6.6", points = 5)
@SeeHint(3)
class ClusterRulesTest {
  private final SmallCluster cluster = new SmallCluster();
  private final ClusterMap map = cluster.map;
  private final Detector detector = new Detector(map, cluster.courier, cluster);
  private final Votes votes = new Votes(map, cluster.courier);

  /// `a` itself has had no answer from `b`.
  private void suspect() {
    cluster.at(START + SmallCluster.TIMEOUT + 1);
    cluster.node('b').set(Flags.SUSPECTED, true);
  }

  private void report(char reporter) {
    cluster.node('b').reports.add(SmallCluster.id(reporter), cluster.courier.now());
  }

  private void fail() {
    cluster.node('b').set(Flags.FAILED, true);
  }

  private boolean isFailure() {
    return detector.hasQuorum(cluster.node('b'));
  }

  /// Whether all three checks pass for `r`.
  private boolean grants(BusMessage.Header request) {
    return votes.mayVote(request)
        && votes.mayWin(cluster.node('r'), request)
        && votes.isUpToDate(request);
  }

  @Test
  @SeeHint(2)
  void failureReport_countsForAWhile() {
    FailureReports reports = new FailureReports();
    reports.add("c", START);
    reports.add("d", START + 600);
    rule("a failure report counts up to and including the age of validMillis")
        .did("c reports at 0 ms, d at 600", "count at 1,000 ms, a report counts for 1,000 ms")
        .expect(2)
        .got(reports.count(START + 1000, 1000));
    rule("a failure report expires once it is older than validMillis")
        .did("count at 1,001 ms")
        .expect(1)
        .got(reports.count(START + 1001, 1000));
    reports.add("c", START + 1100);
    rule("a renewed report counts from its new time")
        .did("c reports at 1,100 ms", "count at 1,200 ms")
        .expect(2)
        .got(reports.count(START + 1200, 1000));
    reports.add("e", START + 1100);
    rule("every expired report is dropped, wherever it is among the others")
        .did("c and e report at 1,100 ms, d at 600", "count at 1,700 ms")
        .expect(2)
        .got(reports.count(START + 1700, 1000));
  }

  @Test
  @SeeHint(1)
  void node_failsOnlyByAMajorityOfThePrimaries() {
    suspect();
    rule("one node's timeout means only PFAIL: FAIL needs a majority of the primaries")
        .did("a gets no reply from b for 1,001 ms")
        .expect(false)
        .got(isFailure());
    report('c');
    rule("two of five primaries are not a majority")
        .did("c reports b, too")
        .expect(false)
        .got(isFailure());
    report('d');
    rule("three of five primaries, including this one, are a majority: PFAIL becomes FAIL")
        .did("d reports b, too")
        .expect(true)
        .got(isFailure());
  }

  @Test
  @SeeHint(1)
  void replica_hasNoVoice() {
    map.be(cluster.node('r'));
    suspect();
    report('c');
    report('d');
    rule("a replica does not count itself toward the majority")
        .did("this node is r, a replica, and marks b PFAIL", "c and d report b", "five primaries")
        .expect(false)
        .got(isFailure());
    report('e');
    rule("three of five primaries are a majority")
        .did("e reports b, too")
        .expect(true)
        .got(isFailure());
  }

  @Test
  @SeeHint(1)
  void node_thatAnswersHere_doesNotFailByWhatOthersSay() {
    for (char reporter : new char[] {'c', 'd', 'e'}) {
      report(reporter);
    }
    rule("a node marks a peer FAIL only if it has marked that peer PFAIL itself")
        .did("c, d and e report b", "b replies to a")
        .expect(false)
        .got(isFailure());
  }

  @Test
  void primary_votesOnceInAnEpoch() {
    fail();
    map.currentEpoch = 6;
    rule("a vote request from an older epoch is refused")
        .did("currentEpoch is 6", "r asks for a vote in epoch 5")
        .expect(false)
        .got(grants(SmallCluster.request(5, 2)));
    rule("a primary votes for an up-to-date replica whose primary is marked FAIL")
        .did("r asks for a vote in epoch 6")
        .expect(true)
        .got(grants(SmallCluster.request(6, 2)));
    map.votedEpoch = 6;
    rule("a primary casts at most one vote in each epoch")
        .did("a votes in epoch 6", "r asks for a vote in epoch 6 again")
        .expect(false)
        .got(grants(SmallCluster.request(6, 2)));
  }

  @Test
  void vote_survivesARestart() {
    fail();
    map.currentEpoch = 6;
    map.votedEpoch = 6;
    rule("the last vote is in map.votedEpoch, which is persisted and survives a restart")
        .did("a restarts with lastVoteEpoch 6 in nodes.conf", "r asks for a vote in epoch 6")
        .expect(false)
        .got(grants(SmallCluster.request(6, 2)));
  }

  @Test
  @SeeHint(4)
  void replicaOfAnUnknownPrimary_getsNoVote() {
    map.currentEpoch = 6;
    cluster.node('r').follow(null);
    rule("a replica whose primary is unknown (null) gets no vote")
        .did("a does not know the primary of r", "r sends a FORCED vote request")
        .expect(false)
        .got(grants(SmallCluster.request(6, 2, BusMessage.FORCED)));
  }

  @Test
  @SeeHint(4)
  void forcedRequest_skipsOnlyTheFailCheck() {
    map.currentEpoch = 6;
    int marks = BusMessage.FORCED | BusMessage.PAUSED;
    rule("FORCED is one bit of the marks, and other bits may be set too")
        .did("b is healthy", "r asks for a vote with FORCED and PAUSED set")
        .expect(true)
        .got(grants(SmallCluster.request(6, 2, marks)));

    cluster.node('b').votedAt = START;
    map.currentEpoch = 7;
    cluster.at(START + 1);
    rule("the wait of two node timeouts applies to a FORCED request too")
        .did("a votes for r", "1 ms later, r sends a FORCED request in epoch 7")
        .expect(false)
        .got(grants(SmallCluster.request(7, 2, BusMessage.FORCED)));
  }

  @Test
  @SeeHint(5)
  void voteRequest_isCheckedForEverySlot() {
    for (int slot : new int[] {0, 8_000, Slots.COUNT - 1}) {
      var request = SmallCluster.request(9, 2, 0, SlotSet.of(slot, slot));
      map.give(slot, null);
      rule("a slot without an owner does not make a vote request stale")
          .did("slot " + slot + " has no owner", "isUpToDate of a request for it")
          .expect(true)
          .got(votes.isUpToDate(request));
      map.give(slot, cluster.node('c'));
      rule("every slot of the request, from 0 to 16,383, is compared with its owner's configEpoch")
          .did("c owns slot " + slot + " with configEpoch 3")
          .did("isUpToDate of a request for it with configEpoch 2")
          .expect(false)
          .got(votes.isUpToDate(request));
    }
  }

  @Test
  @SeeHint(4)
  void nextElectionForTheSamePrimary_comesTwoTimeoutsLater() {
    fail();
    map.votedEpoch = 6;
    cluster.node('b').votedAt = START;
    map.currentEpoch = 7;
    cluster.at(START + 2 * SmallCluster.TIMEOUT - 1);
    rule("after a vote, no replica of the same primary gets another for two node timeouts")
        .did("a votes for a replica of b", "1,999 ms later one asks in epoch 7; a timeout is 1,000")
        .expect(false)
        .got(grants(SmallCluster.request(7, 2)));
    cluster.at(START + 2 * SmallCluster.TIMEOUT);
    rule("after exactly two node timeouts, a replica of the same primary can get a vote")
        .did("one asks 2,000 ms after the first vote")
        .expect(true)
        .got(grants(SmallCluster.request(7, 2)));
  }

  @Test
  @SeeHint(4)
  void waitAfterAVote_appliesToThatPrimaryOnly() {
    fail();
    cluster.node('c').votedAt = START;
    cluster.at(START + 1);
    rule("the wait of two node timeouts is kept for each primary, in its votedAt")
        .did("a votes to replace c", "1 ms later: mayWin for r, whose primary b is marked FAIL")
        .expect(true)
        .got(votes.mayWin(cluster.node('r'), SmallCluster.request(7, 2)));
  }

  @Test
  @SeeHint(5)
  void candidateWithANewerConfiguration_isUpToDate() {
    for (long configEpoch : new long[] {3, 1L << 32}) {
      rule("only a higher configEpoch of a slot's owner makes a vote request stale")
          .did("b owns slots 10 to 19 with configEpoch 2")
          .did("isUpToDate of a request for them with configEpoch " + configEpoch)
          .expect(true)
          .got(votes.isUpToDate(SmallCluster.request(configEpoch + 6, configEpoch)));
    }
  }

  @Test
  @SeeHint(2)
  void majority_countsReportsForTwoNodeTimeouts() {
    report('c');
    suspect();
    cluster.at(START + 2_001);
    report('d');
    rule("a failure report that is older than two node timeouts does not count")
        .did("the node timeout is 1,000 ms", "c reports b at 0 ms", "a marks b PFAIL")
        .did("d reports b at 2,001 ms", "isFailure(b)")
        .expect(false)
        .got(isFailure());
    cluster.at(START + 4_001);
    report('e');
    rule("a failure report counts for two node timeouts, as in reports(node)")
        .did("the node timeout is 1,000 ms", "a marks b PFAIL", "d reports b at 2,001 ms")
        .did("e reports b at 4,001 ms", "isFailure(b)")
        .expect(true)
        .got(isFailure());
  }

  @Test
  void nodeWithoutSlots_hasNoVote() {
    fail();
    map.currentEpoch = 6;
    for (int slot = 0; slot < 10; slot++) {
      map.give(slot, cluster.node('c'));
    }
    rule("only primaries that own slots vote")
        .did("a has given its slots to c", "r asks for a vote")
        .expect(false)
        .got(grants(SmallCluster.request(6, 2)));
  }

  @Test
  @SeeHint(4)
  void replicaOfALivingPrimary_getsNoVote() {
    map.currentEpoch = 6;
    rule("a replica of a healthy primary gets no vote")
        .did("b replies to a", "r asks for a vote to replace b")
        .expect(false)
        .got(grants(SmallCluster.request(6, 2)));
    suspect();
    rule("a vote requires FAIL; PFAIL is not enough")
        .did("only a has marked b PFAIL", "r asks for a vote to replace b")
        .expect(false)
        .got(grants(SmallCluster.request(6, 2)));
    rule("a FORCED request, from a manual failover, does not require FAIL")
        .did("an operator tells r to take over", "r asks for a vote to replace b")
        .expect(true)
        .got(grants(SmallCluster.request(6, 2, BusMessage.FORCED)));
  }

  @Test
  @SeeHint(5)
  void replicaWithAnOldMap_getsNoVote() {
    fail();
    map.currentEpoch = 9;
    map.give(15, cluster.node('c'));
    rule("a replica gets no vote if one of its slots is claimed with a higher configEpoch")
        .did(
            "c owns slot 15 with configEpoch 3",
            "r claims slots 10 to 19 with configEpoch 2, and asks for a vote")
        .expect(false)
        .got(grants(SmallCluster.request(9, 2)));
    map.unclaimed.add(15);
    rule("an unclaimed slot does not make a vote request stale")
        .did("c no longer claims slot 15", "r asks for a vote again")
        .expect(true)
        .got(grants(SmallCluster.request(9, 2)));
  }

  @Test
  @SeeHint(5)
  void claim_winsByTheHigherEpoch() {
    Handover handover = new Handover(cluster.courier, cluster);
    Roles roles = new Roles(map, cluster.courier, handover, cluster);
    Claims claims = new Claims(map, cluster.courier, roles, cluster);
    rule("a claim takes a slot only with a strictly higher configEpoch than the owner's")
        .did("c owns slot 20 with configEpoch 3", "claims with configEpoch 2, 3, 4")
        .expect(List.of(false, false, true))
        .got(List.of(claims.wins(2, 20), claims.wins(3, 20), claims.wins(4, 20)));
    rule("epochs are 64-bit numbers")
        .did("c owns slot 20 with configEpoch 3", "a claim with configEpoch 2^32")
        .expect(true)
        .got(claims.wins(1L << 32, 20));
    rule("any claim takes a slot that has no owner")
        .did("a claim on slot 99 with configEpoch 0")
        .expect(true)
        .got(claims.wins(0, 99));
    map.unclaimed.add(20);
    rule("any claim takes a slot that its owner no longer claims")
        .did("c no longer claims slot 20", "a claim with configEpoch 0")
        .expect(true)
        .got(claims.wins(0, 20));
  }

  @Test
  @SeeHint(1)
  void moreThanAMajority_failsTheNodeToo() {
    for (char reporter : new char[] {'c', 'd', 'e'}) {
      report(reporter);
    }
    suspect();

    rule("PFAIL becomes FAIL when at least a majority of the primaries agree")
        .did("c, d and e report b", "then a marks b PFAIL: four of five primaries")
        .expect(true)
        .got(isFailure());
  }

  @Test
  @SeeHint(2)
  void failureReports_expireTogether() {
    FailureReports reports = new FailureReports();
    List.of("c", "d", "e").forEach(reporter -> reports.add(reporter, START));
    rule("no report that is older than validMillis counts, however many there are")
        .did("c, d and e report at 0 ms", "count at 301 ms, a report counts for 300 ms")
        .expect(0)
        .got(reports.count(START + 301, 300));
  }

  @Test
  @SeeHint(1)
  void primaryWithoutSlots_countsItselfTowardAFailure() {
    SlotSet.of(0, 9).forEach(slot -> map.give(slot, cluster.node('c')));
    suspect();
    report('c');
    report('d');
    rule("this node adds one for itself if it is a primary, with or without slots")
        .did("a has given its slots to c; a majority is three", "a marks b PFAIL")
        .did("c and d report b", "isFailure(b)")
        .expect(true)
        .got(isFailure());
  }

  @Test
  @SeeHint(1)
  void failedNode_isNotAnnouncedAgain() {
    fail();
    List.of('c', 'd', 'e').forEach(this::report);
    rule("isFailure requires PFAIL, so a node that is already marked FAIL is not announced again")
        .did("b is marked FAIL", "c, d and e report b", "isFailure(b)")
        .expect(false)
        .got(isFailure());
  }

  @Test
  @SeeHint(4)
  void candidate_needsTheForcedBitAndTheReplicaRole() {
    ClusterNode candidate = cluster.node('r');
    rule("only the FORCED bit of the marks lifts the need for FAIL")
        .did("b is healthy", "mayWin for r, with only PAUSED set")
        .expect(false)
        .got(votes.mayWin(candidate, SmallCluster.request(6, 2, BusMessage.PAUSED)));

    fail();
    var forced = SmallCluster.request(6, 2, BusMessage.FORCED);
    rule("a FORCED request is also eligible if the primary is marked FAIL")
        .did("b is marked FAIL", "mayWin for r, with FORCED set")
        .expect(true)
        .got(votes.mayWin(candidate, forced));

    candidate.flags = Flags.PRIMARY;
    rule("only a replica is eligible")
        .did("r is marked as a primary, but r.primary is still b", "mayWin for r, with FORCED set")
        .expect(false)
        .got(votes.mayWin(candidate, forced));
  }

  @Test
  @SeeHint(4)
  void forcedRequest_needsACurrentEpochAndConfiguration() {
    String broken = "FORCED has no effect on mayVote and isUpToDate";
    var forced = SmallCluster.request(6, 1, BusMessage.FORCED);
    rule(broken)
        .did("b owns slots 10 to 19 with configEpoch 2")
        .did("isUpToDate of a FORCED request for them with configEpoch 1")
        .expect(false)
        .got(votes.isUpToDate(forced));
    map.currentEpoch = 7;
    rule(broken)
        .did("currentEpoch is 7", "mayVote for a FORCED request in epoch 6")
        .expect(false)
        .got(votes.mayVote(forced));
    map.votedEpoch = 7;
    rule(broken)
        .did("a has voted in epoch 7", "mayVote for a FORCED request in epoch 7")
        .expect(false)
        .got(votes.mayVote(SmallCluster.request(7, 2, BusMessage.FORCED)));
  }

  @Test
  @SeeHint(5)
  void configEpochs_areComparedForEveryOwner() {
    Roles roles = new Roles(map, cluster.courier, new Handover(cluster.courier, cluster), cluster);
    Claims claims = new Claims(map, cluster.courier, roles, cluster);
    fail();
    map.give(10, null);
    map.unclaimed.add(11);
    for (char name : new char[] {'a', 'b'}) {
      cluster.node(name).configEpoch = 4;
      map.give(15, cluster.node(name));
      String setup = "this node is a, b is marked FAIL, and slots 10 and 11 are unclaimed";
      String owner = name + " owns slot 15 with configEpoch 4";
      rule("one slot with a higher configEpoch makes a request stale, whichever node claims it")
          .did(setup, owner, "isUpToDate of a request for slots 10 to 19 with configEpoch 3")
          .expect(false)
          .got(votes.isUpToDate(SmallCluster.request(6, 3)));
      rule("only the configEpoch decides a claim, even if the owner is this node or has failed")
          .did(setup, owner, "claims on slot 15 with configEpoch 3, 4, 5")
          .expect(List.of(false, false, true))
          .got(List.of(claims.wins(3, 15), claims.wins(4, 15), claims.wins(5, 15)));
    }
  }

  @Test
  @SeeHint(1)
  void onlyPrimaryWithSlots_isAMajorityByItself() {
    SlotSet.of(10, 49).forEach(slot -> map.give(slot, cluster.node('a')));
    suspect();
    rule("if the majority is one, a primary needs no reports to promote PFAIL to FAIL")
        .did("only a owns slots", "a marks b PFAIL", "isFailure(b)")
        .expect(true)
        .got(isFailure());
  }

  @Test
  @SeeHint(5)
  void voteRequest_withoutSlotsOrWithConfigEpochZero_followsTheSameRule() {
    String broken = "a request is stale exactly if one of its slots has a higher configEpoch";
    rule(broken)
        .did("isUpToDate of a request without slots, with configEpoch 0")
        .expect(true)
        .got(votes.isUpToDate(SmallCluster.request(6, 0, 0, new SlotSet())));
    rule(broken)
        .did("b owns slots 10 to 19 with configEpoch 2")
        .did("isUpToDate of a request for them with configEpoch 0")
        .expect(false)
        .got(votes.isUpToDate(SmallCluster.request(6, 0)));
  }

  @Test
  @SeeHint(4)
  void waitAfterAVote_followsTheConfiguredNodeTimeout() {
    fail();
    cluster.node('b').votedAt = START;
    for (int timeout : new int[] {100, 15_000}) {
      var settings = SmallCluster.settings(timeout);
      Courier courier = new Courier(map, cluster, new SplittableRandom(1), settings);
      for (int waited : new int[] {2 * timeout - 1, 2 * timeout}) {
        courier.begin(START + waited);
        rule("the wait after a vote is twice the configured node timeout")
            .did("the node timeout is " + timeout + " ms, and b is marked FAIL")
            .did("mayWin(r), " + waited + " ms after a vote for a replica of b")
            .expect(waited == 2 * timeout)
            .got(new Votes(map, courier).mayWin(cluster.node('r'), SmallCluster.request(6, 2)));
      }
    }
  }
}
