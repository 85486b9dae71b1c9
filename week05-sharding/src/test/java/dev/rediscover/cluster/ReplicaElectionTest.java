package dev.rediscover.cluster;

import static dev.rediscover.cluster.FailoverFixture.TICK;
import static dev.rediscover.cluster.SmallCluster.START;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Test;

/// The election of a replica, from its rank to its promotion. `currentEpoch` starts at 5.
///
/// The checks bound each delay and take the election's epoch from the request, because the
/// specification, Redis and the reference differ in these details.
@Exercise("6.7")
@Step(3)
@SeeHint(6)
class ReplicaElectionTest {
  private static final String REPLICA = "replica of b";

  /// The longest delay at rank 0: the specification's fixed 500 ms and its random 500 ms.
  private static final long MAX_DELAY = 1000;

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
    checkRank(0, "a sibling with a lower offset does not count");
    r.replica('u', 'c', offset + 1);
    checkRank(0, "a replica of another primary does not count");
    r.replica('v', 'b', offset + 1);
    r.replica('w', 'b', offset + 2);
    checkRank(2, "each sibling with a higher offset counts");
    r.run("v has the flag NO_FAILOVER", () -> r.node('v').set(Flags.NO_FAILOVER, true));
    checkRank(1, "a sibling that never stands for election does not count");

    // A tie may be broken by node ID, in either direction.
    r = FailoverFixture.candidate();
    r.replica('t', 'b', 0);
    if (r.protocol.rank() != 0) {
      r = FailoverFixture.candidate();
      r.replica('q', 'b', 0);
    }
    checkRank(0, "of two replicas with the same offset, at least one has rank 0");
  }

  @Test
  void onlyReplica_isScheduledWithinOneSecond() {
    r.protocol.electionEpoch = 4;
    r.protocol.electionRank = 2;
    r.clock(3000);
    r.scheduleElection();
    checkElectionStart(3000, 3000 + MAX_DELAY, "an only replica waits at most 1,000 ms");
    r.check("a new election does not keep the last one's electionEpoch, which was 4")
        .expectThat("0, or a new epoch", Long.class, epoch -> epoch == 0 || epoch > 5)
        .got(r.protocol.electionEpoch);
    r.check("electionRank is the current rank").expect(0).got(r.protocol.electionRank);
    r.check("scheduling asks for no votes").expect(List.of()).got(electionMessages());
  }

  @Test
  void replicaWithSiblings_waitsByRankAndJitter() {
    r.replica('s', 'b', 10);
    r.replica('t', 'b', 20);
    for (int rank = 0; rank <= 2; rank++) {
      r.ownOffset(25 - 10L * rank);
      r.scheduleElection();
      r.check("electionRank is the current rank").expect(rank).got(r.protocol.electionRank);
      r.check("the siblings are told this node's offset")
          .expectThat("a PONG to s and t", List.class, to -> to.contains("s") && to.contains("t"))
          .got(r.pongReceivers());
      var delays = new LongSummaryStatistics();
      for (int i = 0; i < 200; i++) {
        r.protocol.scheduleElection();
        delays.accept(r.protocol.electionStart - START);
      }
      r.courier.end();
      long base = 1000L * rank;
      r.check("the delay is 1,000 ms for each rank, plus up to 1,000 ms that are partly random")
          .did("scheduleElection() 200 times, with rank " + rank)
          .expectThat(
              "delays between " + base + " and " + (base + MAX_DELAY) + " ms, over 100 ms apart",
              Range.class,
              range -> range.isSpreadWithin(base, base + MAX_DELAY))
          .got(new Range(delays.getMin(), delays.getMax()));
    }
  }

  private record Range(long min, long max) {
    boolean isSpreadWithin(long from, long to) {
      return min >= from && max <= to && max - min > TICK;
    }
  }

  @Test
  @Step(4)
  @SeeHint(8)
  void election_startsInANewEpoch() {
    holdOldVote();
    r.scheduleElection();
    r.run("the election was due 40 ms ago", () -> r.protocol.electionStart = START - 40);
    r.startElection();
    checkNewElection(5);
    checkElectionStart(-40, 0, "electionStart is when the election was due or began");

    holdOldVote();
    r.run("currentEpoch has risen to 9", () -> r.map.currentEpoch = 9);
    r.manualFailover();
    r.startElection();
    checkNewElection(9);
  }

  @Test
  @Step(4)
  @SeeHint(8)
  void request_announcesOnlyARealFailure() {
    r.nodeTimeout(3000);
    r.failed('b', 0);
    r.scheduleElection();
    r.clock(MAX_DELAY);
    r.startElection();
    checkOneRequest("a candidate asks for votes, whether or not it repeats the FAIL");

    r.clock(7000);
    r.recovered('b');
    r.manualFailover();
    r.startElection();
    checkOneRequest("a manual failover does not announce that a healthy primary has failed");
  }

  @Test
  @Step(4)
  @SeeHint(8)
  void vote_isRecordedSavedAndSent() {
    var a = new FailoverFixture('a');
    a.failed('b', 0);
    a.clock(100);
    a.authRequest(6, 2);
    a.check("a primary votes if all three rules of 6.6 allow it")
        .expect(List.of("FAILOVER_AUTH_ACK (epoch 6) to r"))
        .got(a.messagesExceptPongs());
    a.check("a vote is recorded in map.votedEpoch").expect(6L).got(a.map.votedEpoch);
    a.check("a vote is saved, so that a restart cannot repeat it").expect(true).got(a.isSaved);
    a.check("the time of the vote is recorded in votedAt of the candidate's primary")
        .expect(100L)
        .got(a.node('b').votedAt - START);
  }

  @Test
  @Step(4)
  @SeeHint(8)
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
  @SeeHint(10)
  void firstTick_schedulesAndStartsAnOnlyReplica() {
    awaitRequest();
    checkOneRequest("a candidate asks for votes when its election is due");
    checkNoRequestUntil(r.time() + 2000, "a candidate asks once in each election");
  }

  @Test
  @Step(5)
  @SeeHint(10)
  void election_waitsUntilItIsDue() {
    long due = scheduleAtRank(1);
    checkNoRequestUntil(due - 1, "an election does not start before electionStart");
    checkRequestBetween(due, due + TICK, "an election starts when electionStart has come");
  }

  @Test
  @Step(5)
  @SeeHint(10)
  void worseRank_neverBringsTheElectionForward() {
    scheduleAtRank(2);
    r.clock(TICK);
    r.replica('u', 'b', 30);
    checkRequestBetween(
        2000,
        TICK + 3000 + MAX_DELAY + TICK,
        "a worse rank may postpone the election to that rank's delay, but never brings it forward");

    long began = r.protocol.electionStart - START;
    r.replica('v', 'b', 40);
    r.electionTick();
    checkElectionStart(began, began, "the rank no longer matters once the candidate has asked");
  }

  @Test
  @Step(5)
  @SeeHint(10)
  void betterRank_stillWaitsForItsDelay() {
    scheduleAtRank(2);
    r.ownOffset(15);
    checkRequestBetween(
        1000,
        2000 + MAX_DELAY + TICK,
        "a candidate whose rank improves waits for the delay of its old rank or of its new one");
  }

  @Test
  @Step(5)
  @SeeHint(10)
  void lostElection_isRetriedAfterTwoElectionTimeouts() {
    for (int timeout : new int[] {100, 5000}) {
      r = FailoverFixture.candidate();
      r.nodeTimeout(timeout);
      long electionTimeout = r.protocol.electionTimeout();
      long firstEpoch = awaitRequest();
      // The two election timeouts may count from the start of the lost election or from its end.
      checkRequestBetween(
          r.time() - TICK + 2 * electionTimeout,
          latestRetry(r.time(), 0),
          "a candidate tries again two election timeouts after a lost election began or ended");
      checkEpochAbove(firstEpoch);
    }
  }

  @Test
  @Step(5)
  @SeeHint(10)
  void pausedCandidate_stillAsksForVotes() {
    long due = scheduleAtRank(1);
    r.clock(due + 2001);
    checkRequestBetween(
        r.time(),
        latestRetry(due, 1),
        "a candidate that was paused for its whole election asks late, or in the next election");

    r = FailoverFixture.candidate();
    r.clock(scheduleAtRank(1) + 1000);
    checkRequestBetween(r.time(), r.time() + TICK, "a late tick still starts the election");
  }

  @Test
  @Step(6)
  @SeeHint(12)
  void majorityOfVotes_promotesTheReplica() {
    long epoch = awaitRequest();
    votes("ac", epoch);
    checkRole(REPLICA, "two of five primaries are not a majority");
    r.check("a vote needs no reply").expect(List.of()).got(electionMessages());

    votes("d", epoch);
    checkPromoted("the winner takes its primary's slots, with the election's epoch");
    r.check("the winner becomes a primary once")
        .expect(List.of("stop replicating"))
        .got(r.dataEffects);
    r.check("the winner sends every node a PONG")
        .expect(List.of("a", "b", "c", "d", "e"))
        .got(r.pongReceivers());
    BusMessage.Header pong = r.lastPong;
    r.check("the winner's PONG carries its new slots, configEpoch and role")
        .expect(List.of("10-19", epoch, ""))
        .got(List.of(FailoverFixture.describe(pong.slots()), pong.configEpoch(), pong.primary()));

    votes("e", epoch);
    r.check("a vote after the promotion is ignored").expect(List.of()).got(electionMessages());
  }

  @Test
  @Step(6)
  @SeeHint(12)
  void eachPrimaryWithSlots_countsOnce() {
    r.replica('s', 'c', 0);
    r.owns('a', 40, 49);
    long epoch = awaitRequest();
    votes("accse", epoch);
    checkRole(REPLICA, "only distinct primaries with slots count, and a majority of four is three");
    votes("d", epoch);
    checkPromoted("three of four primaries with slots are a majority");
  }

  @Test
  @Step(6)
  @SeeHint(12)
  void majority_followsTheNumberOfPrimaries() {
    r.owns('a', 30, 49);
    votes("ac", awaitRequest());
    checkPromoted("two of three primaries with slots are a majority");
  }

  @Test
  @Step(6)
  @SeeHint(12)
  void votes_areComparedWithTheElectionEpoch() {
    long epoch = awaitRequest();
    votes("acd", epoch - 1);
    checkRole(REPLICA, "a vote from before electionEpoch does not count");
    votes("a", epoch + 2);
    votes("cde", epoch);
    checkPromoted("a majority in electionEpoch wins that epoch, even if currentEpoch has risen");
  }

  @Test
  @Step(6)
  @SeeHint(12)
  void votes_countOnlyWhileTheElectionIsOpen() {
    r.scheduleElection();
    votes("acd", 5);
    checkRole(REPLICA, "votes do not count before the candidate has asked for them");

    voteAfter(2000 - TICK);
    checkPromoted("votes count for one election timeout (2,000 ms)");
    voteAfter(2000 + TICK);
    checkRole(REPLICA, "votes do not count after one election timeout (2,000 ms)");
  }

  @Test
  @Step(6)
  @SeeHint(12)
  void formerCandidate_isNotPromoted() {
    long epoch = awaitRequest();
    r.recovered('b');
    votes("acd", epoch);
    checkRole(REPLICA, "a node that is no longer a candidate ignores votes");
  }

  @Test
  @Step(6)
  @SeeHint(12)
  void manualFailover_usesTheSameHandlers() {
    r.recovered('b');
    r.manualFailover();
    r.run("checkElection()", r.protocol::checkElection);
    checkOneRequest("a manual failover asks at once, with a forced request");
    votes("abc", r.requestEpoch);
    checkPromoted("a manual failover promotes the replica of a healthy primary");
  }

  private void holdOldVote() {
    r.run(
        "votesReceived holds a vote from an earlier election",
        () -> r.protocol.votesReceived.add(SmallCluster.id('c')));
  }

  /// Gives r siblings at offsets 10, 20 and so on, ticks once, and returns when its election is
  /// due.
  private long scheduleAtRank(int rank) {
    for (int i = 0; i < rank; i++) {
      r.replica((char) ('s' + i), 'b', 10L * (i + 1));
    }
    r.electionTick();
    r.check("the first tick only schedules an election that has a delay")
        .expect(List.of())
        .got(electionMessages());
    long base = 1000L * rank;
    checkElectionStart(base, base + MAX_DELAY, "the first tick schedules the election by rank");
    return r.protocol.electionStart - START;
  }

  /// Ticks until an only replica asks for votes, and returns the epoch of its request.
  private long awaitRequest() {
    checkRequestBetween(0, MAX_DELAY + TICK, "an only replica waits at most 1,000 ms");
    return r.requestEpoch;
  }

  /// Allows for the election, the wait after it and the next delay. Each may end a tick late.
  private long latestRetry(long began, int rank) {
    return began + 3 * r.protocol.electionTimeout() + 1000L * rank + MAX_DELAY + 3 * TICK;
  }

  /// A majority votes for a new candidate, this long after its request.
  private void voteAfter(long millis) {
    r = FailoverFixture.candidate();
    r.nodeTimeout(100);
    long epoch = awaitRequest();
    checkNoRequestUntil(r.time() + millis, "a candidate asks once in each election");
    votes("acd", epoch);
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

  /// The last handler's messages, without PONGs and without a FAIL that repeats what r knows.
  private List<String> electionMessages() {
    return r.messagesExceptPongs().stream()
        .filter(message -> !(message.equals("FAIL b to all") && r.node('b').isFail()))
        .toList();
  }

  private void checkOneRequest(String rule) {
    String forced = r.handover.isReady() ? ", forced" : "";
    r.check(rule)
        .expect(List.of("FAILOVER_AUTH_REQUEST (epoch " + r.map.currentEpoch + forced + ") to all"))
        .got(electionMessages());
  }

  private void checkNewElection(long oldEpoch) {
    checkOneRequest("a candidate asks every node, after it has raised currentEpoch");
    checkEpochAbove(oldEpoch);
    r.check("electionEpoch is the request's epoch")
        .expect(r.requestEpoch)
        .got(r.protocol.electionEpoch);
    r.check("the new epoch is saved before the request leaves")
        .expect(r.requestEpoch)
        .got(r.savedEpoch, "the saved currentEpoch");
    r.check("every election, automatic or manual, starts with an empty votesReceived")
        .expect(List.of())
        .got(List.copyOf(r.protocol.votesReceived));
  }

  private void checkEpochAbove(long oldEpoch) {
    r.check("every election, automatic or manual, has a new epoch")
        .expectThat("an epoch above " + oldEpoch, Long.class, epoch -> epoch > oldEpoch)
        .got(r.requestEpoch);
  }

  private void checkElectionStart(long from, long to, String rule) {
    r.check(rule)
        .expectThat(
            "an electionStart from " + from + " to " + to + " ms",
            Long.class,
            start -> start >= from && start <= to)
        .got(r.protocol.electionStart - START);
  }

  private void checkRequestBetween(long from, long to, String rule) {
    boolean hasAsked = r.tickUntilRequest(to);
    r.check(rule)
        .expectThat(
            "a vote request from " + from + " to " + to + " ms",
            String.class,
            _ -> hasAsked && r.time() >= from)
        .got(outcome(hasAsked));
  }

  private void checkNoRequestUntil(long limit, String rule) {
    boolean hasAsked = r.tickUntilRequest(limit);
    r.check(rule).expect(outcome(false)).got(outcome(hasAsked));
  }

  private String outcome(boolean hasAsked) {
    return hasAsked ? "a vote request at " + r.time() + " ms" : "no vote request";
  }

  private void checkPromoted(String rule) {
    checkRole("primary of 10-19 with configEpoch " + r.requestEpoch, rule);
  }

  private void checkRole(String expected, String rule) {
    r.check(rule).expect(expected).got(r.role('r'));
  }

  private static void checkRefused(FailoverFixture voter, String rule) {
    // An UPDATE would only help a stale candidate to catch up.
    voter
        .check(rule)
        .expect(List.of())
        .got(voter.messagesExceptPongs().stream().filter(m -> !m.startsWith("UPDATE")).toList());
    voter
        .check("a refusal leaves votedEpoch and votedAt unchanged")
        .expect(List.of(0L, 0L))
        .got(List.of(voter.map.votedEpoch, voter.node('b').votedAt));
  }
}
