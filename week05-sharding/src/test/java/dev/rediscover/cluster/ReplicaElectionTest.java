package dev.rediscover.cluster;

import static dev.rediscover.cluster.SmallCluster.START;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Test;

/// The election of a replica, from its rank to its promotion. `currentEpoch` starts at 5.
@Exercise("6.7")
@Step(3)
@SeeHint(4)
class ReplicaElectionTest {
  private static final List<String> REQUEST = List.of("FAILOVER_AUTH_REQUEST (epoch 6) to all");
  private static final String REPLICA = "replica of b";
  private static final String PROMOTED = "primary of 10-19 with configEpoch 6";

  private FailoverFixture r = FailoverFixture.candidate();

  @Test
  void candidate_isAReplicaOfAFailedPrimaryWithSlots() {
    checkCandidate(true, "a replica whose primary is marked FAIL is a candidate");
    r.recovered('b');
    r.failed('c', 0);
    checkCandidate(false, "a replica of a healthy primary is not a candidate");
    r.suspected('b');
    checkCandidate(false, "an election requires FAIL; PFAIL is not enough");
    r.failed('b', 0);
    r.owns('c', 10, 19);
    checkCandidate(false, "a primary without slots is not replaced");
    r.run("r does not know its primary", () -> r.node('r').follow(null));
    checkCandidate(false, "a replica of an unknown primary is not a candidate");
    r = new FailoverFixture('a');
    checkCandidate(false, "a primary is not a candidate");
  }

  @Test
  void manualFailover_needsNeitherFailNorPermission() {
    r.configure(true, true);
    checkCandidate(false, "an automatic failover requires allowsAutomaticFailover()");
    r.recovered('b');
    r.manualFailover();
    checkCandidate(true, "a manual failover requires neither FAIL nor allowsAutomaticFailover()");
    r.owns('c', 10, 19);
    checkCandidate(false, "even a manual failover requires a primary with slots");
  }

  @Test
  void rank_countsTheSiblingsWithMoreData() {
    long offset = 1L << 32;
    r.ownOffset(offset);
    r.run("map.myself.offset is out of date", () -> r.node('r').offset = offset + 9);
    checkRank(0, "the rank compares the other replicas with replicationOffset()");
    r.replica('s', 'b', offset - 1);
    r.replica('t', 'b', offset);
    checkRank(0, "a sibling with a lower or equal offset does not count");
    r.replica('u', 'c', offset + 1);
    checkRank(0, "a replica of another primary does not count");
    r.replica('v', 'b', offset + 1);
    r.replica('w', 'b', offset + 1);
    checkRank(2, "each sibling with a higher offset counts");
    r.run("v has the flag NO_FAILOVER", () -> r.node('v').set(Flags.NO_FAILOVER, true));
    checkRank(1, "a sibling that never stands for election does not count");
  }

  @Test
  void onlyReplica_isScheduledWithoutDelay() {
    r.protocol.electionEpoch = 4;
    r.protocol.electionRank = 2;
    r.clock(300);
    r.scheduleElection();
    r.check("an only replica has no delay").expect(300L).got(r.protocol.electionStart - START);
    r.check("a new election resets electionEpoch to 0").expect(0L).got(r.protocol.electionEpoch);
    r.check("electionRank is the current rank").expect(0).got(r.protocol.electionRank);
    r.check("scheduling asks for no votes").expect(List.of()).got(r.messages());
  }

  @Test
  void replicaWithSiblings_waitsByRankAndJitter() {
    r.replica('s', 'b', 10);
    r.replica('t', 'b', 20);
    for (int rank = 0; rank <= 2; rank++) {
      r.ownOffset(20 - 10L * rank);
      r.scheduleElection();
      r.check("electionRank is the current rank").expect(rank).got(r.protocol.electionRank);
      r.check("the siblings are told this node's offset")
          .expect(List.of("PONG to s t"))
          .got(r.messages());
      var delays = new LongSummaryStatistics();
      for (int i = 0; i < 200; i++) {
        r.protocol.scheduleElection();
        delays.accept(r.protocol.electionStart - START);
      }
      r.courier.end();
      long base = 1000L * rank;
      r.check("the delay is 1,000 ms for each rank, plus a random 0 to 499 ms")
          .did("scheduleElection() 200 times, with rank " + rank)
          .expectThat(
              "delays that spread from " + base + " to " + (base + 499) + " ms",
              Range.class,
              range -> range.isSpreadOver(base, base + 499))
          .got(new Range(delays.getMin(), delays.getMax()));
    }
  }

  private record Range(long min, long max) {
    boolean isSpreadOver(long from, long to) {
      return min >= from && min < from + 50 && max > to - 50 && max <= to;
    }
  }

  @Test
  @Step(4)
  @SeeHint(5)
  void election_startsInANewEpoch() {
    r.protocol.votesReceived.add(SmallCluster.id('c'));
    r.protocol.electionStart = START - 40;
    r.startElection();
    r.check("a candidate asks every node in a new epoch").expect(REQUEST).got(r.messages());
    r.check("electionEpoch is the new epoch").expect(6L).got(r.protocol.electionEpoch);
    r.check("a candidate spends its own vote in that epoch").expect(6L).got(r.map.votedEpoch);
    r.check("the new epoch is saved before the request leaves").expect(true).got(r.isSaved);
    r.check("startElection empties votesReceived, which held a vote from an earlier election")
        .expect(List.of())
        .got(List.copyOf(r.protocol.votesReceived));
    r.check("startElection leaves electionStart alone")
        .expect(-40L)
        .got(r.protocol.electionStart - START);

    r.run("currentEpoch has risen to 9", () -> r.map.currentEpoch = 9);
    r.startElection();
    r.check("each election takes the epoch after currentEpoch")
        .expect(List.of("FAILOVER_AUTH_REQUEST (epoch 10) to all"))
        .got(r.messages());
  }

  @Test
  @Step(4)
  @SeeHint(5)
  void recentFailure_isRepeatedBeforeTheRequest() {
    r.nodeTimeout(3000);
    r.failed('b', 0);
    r.clock(2999);
    r.startElection();
    r.check("a FAIL that is less than one node timeout old is repeated before the request")
        .expect(List.of("FAIL b to all", REQUEST.getFirst()))
        .got(r.messages());

    r.clock(3000);
    r.startElection();
    r.check("an older FAIL is not repeated")
        .expect(List.of("FAILOVER_AUTH_REQUEST (epoch 7) to all"))
        .got(r.messages());
  }

  @Test
  @Step(4)
  @SeeHint(6)
  void vote_isRecordedSavedAndSent() {
    var a = new FailoverFixture('a');
    a.failed('b', 0);
    a.clock(100);
    a.authRequest(6, 2);
    a.check("a primary votes if all three rules of 6.6 allow it")
        .expect(List.of("FAILOVER_AUTH_ACK (epoch 6) to r"))
        .got(a.messages());
    a.check("a vote is recorded in map.votedEpoch").expect(6L).got(a.map.votedEpoch);
    a.check("a vote is saved, so that a restart cannot repeat it").expect(true).got(a.isSaved);
    a.check("the time of the vote is recorded in votedAt of the candidate's primary")
        .expect(100L)
        .got(a.node('b').votedAt - START);
  }

  @Test
  @Step(4)
  @SeeHint(6)
  void refusedRequest_changesNothing() {
    var a = new FailoverFixture('a');
    a.authRequest(6, 2);
    checkRefused(a, "a replica of a healthy primary gets no vote (mayWin)");
    a.failed('b', 0);
    a.authRequest(5, 2);
    checkRefused(a, "a request from an older epoch gets no vote (mayVote)");
    a.authRequest(6, 1);
    checkRefused(a, "a candidate with a stale configEpoch gets no vote (isUpToDate)");
  }

  @Test
  @Step(5)
  @SeeHint(7)
  void firstTick_schedulesAndStartsAnOnlyReplica() {
    r.electionTick();
    r.check("an election without a delay starts in the tick that schedules it")
        .expect(REQUEST)
        .got(r.messages());
    r.clock(100);
    r.electionTick();
    r.check("a candidate asks once in each election").expect(List.of()).got(r.messages());
  }

  @Test
  @Step(5)
  @SeeHint(7)
  void election_waitsUntilItIsDue() {
    r.replica('s', 'b', 10);
    r.electionTick();
    r.check("the first tick only schedules an election that has a delay")
        .expect(List.of("PONG to s"))
        .got(r.messages());
    checkStartsAt(r.protocol.electionStart - START, "an election starts at electionStart");
  }

  @Test
  @Step(5)
  @SeeHint(7)
  void worseRank_postponesTheElectionOnce() {
    scheduled(400, 0);
    r.replica('s', 'b', 10);
    r.replica('t', 'b', 10);
    r.clock(400);
    r.electionTick();
    r.check("the rank is checked before the election starts").expect(List.of()).got(r.messages());
    checkStartsAt(2400, "each place that the candidate loses adds 1,000 ms, once");

    r.replica('u', 'b', 10);
    r.electionTick();
    r.check("the rank no longer matters once the candidate has asked for votes")
        .expect(2400L)
        .got(r.protocol.electionStart - START);

    r = FailoverFixture.candidate();
    scheduled(400, 0);
    r.replica('s', 'b', 10);
    r.clock(100);
    r.electionTick();
    checkStartsAt(1400, "the 1,000 ms are added to electionStart, not to the current time");
  }

  @Test
  @Step(5)
  @SeeHint(7)
  void betterRank_changesNothing() {
    scheduled(2400, 2);
    r.electionTick();
    r.replica('s', 'b', 10);
    checkStartsAt(2400, "a better rank changes neither electionStart nor electionRank");
  }

  @Test
  @Step(5)
  @SeeHint(7)
  void lostElection_isRetriedAfterTwoElectionTimeouts() {
    for (int timeout : new int[] {100, 5000}) {
      r = FailoverFixture.candidate();
      r.nodeTimeout(timeout);
      long retry = 2 * r.protocol.electionTimeout();
      r.electionTick();
      r.clock(retry);
      r.electionTick();
      r.check("there is no retry within two election timeouts").expect(List.of()).got(r.messages());
      r.clock(retry + 1);
      r.electionTick();
      r.check("after two election timeouts, the candidate tries again in a new epoch")
          .expect(List.of("FAILOVER_AUTH_REQUEST (epoch 7) to all"))
          .got(r.messages());
    }
  }

  @Test
  @Step(5)
  @SeeHint(7)
  void expiredElection_isNotStarted() {
    scheduled(0, 0);
    r.clock(2001);
    r.electionTick();
    r.check("an election that has expired does not start").expect(List.of()).got(r.messages());

    scheduled(1, 0);
    r.electionTick();
    r.check("an election can start until one election timeout (2,000 ms) after electionStart")
        .expect(REQUEST)
        .got(r.messages());
  }

  @Test
  @Step(6)
  @SeeHint(8)
  void majorityOfVotes_promotesTheReplica() {
    r.electionTick();
    votes("ac", 6);
    checkRole(REPLICA, "two of five primaries are not a majority");
    r.check("nothing is sent without a majority").expect(List.of()).got(r.messages());

    votes("d", 6);
    checkRole(PROMOTED, "the winner takes its primary's slots, with the election's epoch");
    r.check("the winner becomes a primary once")
        .expect(List.of("stop replicating"))
        .got(r.dataEffects);
    r.check("the winner tells every node").expect(List.of("PONG to all")).got(r.messages());
    BusMessage.Header pong = r.lastMessage.header();
    r.check("the PONG is sent last, so that it carries the new slots and configEpoch")
        .expect(List.of("10-19", 6L, ""))
        .got(List.of(FailoverFixture.describe(pong.slots()), pong.configEpoch(), pong.primary()));
    r.check("the promotion resets electionStart to 0").expect(0L).got(r.protocol.electionStart);

    votes("e", 6);
    r.check("a vote after the promotion is ignored").expect(List.of()).got(r.messages());
  }

  @Test
  @Step(6)
  @SeeHint(8)
  void eachPrimaryWithSlots_countsOnce() {
    r.replica('s', 'c', 0);
    r.owns('a', 40, 49);
    r.startElection();
    r.protocol.electionStart = START;
    votes("accse", 6);
    checkRole(REPLICA, "only distinct primaries with slots count, and a majority of four is three");
    votes("d", 6);
    checkRole(PROMOTED, "three of four primaries with slots are a majority");
  }

  @Test
  @Step(6)
  @SeeHint(8)
  void majority_followsTheNumberOfPrimaries() {
    r.owns('a', 30, 49);
    r.electionTick();
    votes("ac", 6);
    checkRole(PROMOTED, "two of three primaries with slots are a majority");
  }

  @Test
  @Step(6)
  @SeeHint(8)
  void votes_areComparedWithTheElectionEpoch() {
    r.electionTick();
    votes("acd", 5);
    checkRole(REPLICA, "a vote from before electionEpoch does not count");
    votes("a", 8);
    votes("cd", 6);
    checkRole(PROMOTED, "votes count from electionEpoch on, which becomes the configEpoch");
  }

  @Test
  @Step(6)
  @SeeHint(8)
  void votes_countOnlyWhileTheElectionIsOpen() {
    scheduled(0, 0);
    votes("acd", 5);
    checkRole(REPLICA, "votes do not count before the candidate has asked for them");

    for (int late = 0; late <= 1; late++) {
      r = FailoverFixture.candidate();
      r.nodeTimeout(100);
      r.electionTick();
      r.clock(2000 + late);
      votes("acd", 6);
      checkRole(late == 0 ? PROMOTED : REPLICA, "votes count for one election timeout (2,000 ms)");
    }
  }

  @Test
  @Step(6)
  @SeeHint(8)
  void formerCandidate_isNotPromoted() {
    r.electionTick();
    r.recovered('b');
    votes("acd", 6);
    checkRole(REPLICA, "a node that is no longer a candidate ignores votes");
  }

  @Test
  @Step(6)
  @SeeHint(8)
  void manualFailover_usesTheSameHandlers() {
    r.recovered('b');
    r.manualFailover();
    r.run("checkElection()", r.protocol::checkElection);
    r.check("a manual failover asks at once, with a forced request")
        .expect(List.of("FAILOVER_AUTH_REQUEST (epoch 6, forced) to all"))
        .got(r.messages());
    votes("abc", 6);
    checkRole(PROMOTED, "a manual failover promotes the replica of a healthy primary");
  }

  private void scheduled(long millis, int rank) {
    r.run(
        "electionStart is " + millis + " ms and electionRank is " + rank,
        () -> {
          r.protocol.electionStart = START + millis;
          r.protocol.electionRank = rank;
        });
  }

  private void votes(String voters, long epoch) {
    voters.chars().forEach(voter -> r.authAck((char) voter, epoch));
  }

  private void checkCandidate(boolean expected, String rule) {
    r.check(rule).did("isCandidate()").expect(expected).got(r.protocol.isCandidate());
  }

  private void checkRank(int expected, String rule) {
    r.check(rule).did("rank()").expect(expected).got(r.protocol.rank());
  }

  private void checkStartsAt(long millis, String rule) {
    r.clock(millis - 1);
    r.electionTick();
    r.check(rule).expect(List.of()).got(r.messages());
    r.clock(millis);
    r.electionTick();
    r.check(rule).expect(REQUEST).got(r.messages());
  }

  private void checkRole(String expected, String rule) {
    r.check(rule).expect(expected).got(r.role('r'));
  }

  private static void checkRefused(FailoverFixture voter, String rule) {
    voter.check(rule).expect(List.of()).got(voter.messages());
    voter
        .check("a refusal leaves votedEpoch and votedAt unchanged")
        .expect(List.of(0L, 0L))
        .got(List.of(voter.map.votedEpoch, voter.node('b').votedAt));
  }
}
