package dev.rediscover.raft;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.raft.RaftMessage.Heartbeat;
import dev.rediscover.raft.RaftMessage.HeartbeatReply;
import dev.rediscover.raft.RaftMessage.VoteReply;
import dev.rediscover.raft.RaftMessage.VoteRequest;
import dev.rediscover.simulator.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// A healthy leader is left in peace, and one that nobody hears gives up.
@Exercise(value = "7.2", points = 3)
@SmallTests
class DefenceTest {
  private static final long PATIENCE = OneNode.PATIENCE;
  private static final RaftSettings POLITE =
      new RaftSettings(PATIENCE, OneNode.HEARTBEAT, 10, true, true, false, 0);

  private final List<String> sent = new ArrayList<>();
  private final Position logEnd = new Position(2, 7);

  /// Node 0 of five.
  private final Election election =
      new Election(
          0,
          () -> Members.first(5),
          () -> true,
          () -> logEnd,
          POLITE,
          (to, message) -> sent.add(to + ": " + message),
          new SplittableRandom(1));

  DefenceTest() {
    election.start(0, 3, Election.NOBODY);
  }

  private boolean says(long now, int candidate, VoteRequest request) {
    sent.clear();
    election.received(now, candidate, request);
    return sent.equals(
        List.of(candidate + ": " + new VoteReply(election.term(), true, request.isTrial())));
  }

  /// Makes it the leader of term 4, at 200 ms.
  private void lead() {
    election.tick(200);
    election.received(200, 1, new VoteReply(3, true, true));
    election.received(200, 2, new VoteReply(3, true, true));
    election.received(200, 1, new VoteReply(4, true, false));
    election.received(200, 2, new VoteReply(4, true, false));
  }

  @Test
  void trial_changesNothing() {
    election.tick(2 * PATIENCE);
    rule("a node runs PreVote before it increments its term")
        .did("term 3, the election timeout elapses")
        .expect("ASKING in term 3")
        .got(election.role() + " in term " + election.term());
    boolean isGranted = says(200, 1, new VoteRequest(3, logEnd, true, false));
    rule("a node without a live leader grants a PreVote and leaves votedFor unchanged")
        .did("no heartbeat for 200 ms", "PreVote from node 1")
        .expect("granted: true, votedFor: none")
        .got("granted: " + isGranted + ", votedFor: " + OneNode.name(election.votedFor()));
  }

  @Test
  void trial_isLostWhileALeaderIsHeard() {
    election.received(250, 4, new Heartbeat(3, 1));
    rule("a node rejects a PreVote within the minimum election timeout of a heartbeat")
        .did(
            "a heartbeat from node 4 at 250 ms",
            "PreVote from node 1 at 349 ms; the minimum election timeout is 100 ms")
        .expect(false)
        .got(says(349, 1, new VoteRequest(3, logEnd, true, false)));
    rule("once the minimum election timeout has elapsed, a PreVote is granted")
        .did("PreVote from node 1 at 350 ms")
        .expect(true)
        .got(says(350, 1, new VoteRequest(3, logEnd, true, false)));
    rule("a node rejects a PreVote from a log that is less up-to-date than its own")
        .did("PreVote from node 1 at 350 ms, with a shorter log")
        .expect(false)
        .got(says(350, 1, new VoteRequest(3, new Position(2, 6), true, false)));
  }

  @Test
  void trial_needsNoFreeVote() {
    says(200, 2, new VoteRequest(3, logEnd, false, false));
    rule("a PreVote concerns the next term, so votedFor in the current term is irrelevant")
        .did("node 2 got the vote in term 3, and didn't win", "PreVote from node 1")
        .expect(true)
        .got(says(400, 1, new VoteRequest(3, logEnd, true, false)));
  }

  @Test
  void candidateOfANewerTerm_doesNotDisturbALeader() {
    election.received(250, 4, new Heartbeat(3, 1));
    election.received(260, 1, new VoteRequest(8, logEnd, false, false));
    rule("a node with a live leader ignores RequestVote, including its newer term")
        .did(
            "a heartbeat from node 4 in term 3, at 250 ms",
            "RequestVote from node 1 in term 8, at 260 ms")
        .expect("term 3, leader 4")
        .got(String.format(Locale.ROOT, "term %d, leader %d", election.term(), election.leader()));
    election.received(260, 1, new VoteRequest(8, logEnd, false, true));
    rule("leader stickiness does not block a leadership transfer")
        .did("node 1 repeats the RequestVote as part of a leadership transfer")
        .expect("term 8, votedFor: node 1")
        .got(
            String.format(
                Locale.ROOT,
                "term %d, votedFor: %s",
                election.term(),
                OneNode.name(election.votedFor())));
  }

  @Test
  void leader_thatNoMajorityAnswers_givesUp() {
    lead();
    rule("a majority in PreVote and then in RequestVote elects a leader")
        .did("nodes 1 and 2 of five grant both requests")
        .expect("LEADER in term 4")
        .got(election.role() + " in term " + election.term());
    for (long now = 220; now <= 280; now += 20) {
      election.tick(now);
      election.received(now, 1, new HeartbeatReply(4, election.rounds().last()));
    }
    election.tick(300);
    rule("CheckQuorum: a leader steps down after the minimum election timeout without a quorum")
        .did("elected at 200 ms", "only node 1 of five acknowledges heartbeats", "300 ms")
        .expect(Role.FOLLOWER)
        .got(election.role());
  }

  @Test
  void leader_thatAMajorityAnswers_goesOn() {
    lead();
    for (long now = 220; now <= 600; now += 20) {
      election.tick(now);
      long round = election.rounds().last();
      election.received(now, 1, new HeartbeatReply(4, round));
      election.received(now, 3, new HeartbeatReply(4, round));
    }
    rule("a leader stays while a majority, itself included, acknowledges its heartbeats")
        .did("elected at 200 ms", "two of the four followers acknowledge each heartbeat", "600 ms")
        .expect(Role.LEADER)
        .got(election.role());
  }

  @Test
  void leader_thatSendsManyHeartbeats_goesOn() {
    lead();
    for (int i = 0; i < 20; i++) {
      election.beat(210);
    }
    election.tick(230);
    rule("CheckQuorum measures elapsed time, not the number of unacknowledged rounds")
        .did("elected at 200 ms", "20 heartbeats at 210 ms, for 20 reads", "no answer until 230 ms")
        .expect(Role.LEADER)
        .got(election.role());
  }

  @Test
  void leader_thatIsWell_doesNotListenToCandidates() {
    lead();
    election.received(210, 3, new VoteRequest(8, logEnd, false, false));
    rule("a leader counts as having a live leader, so it ignores RequestVote")
        .did("elected in term 4, at 200 ms", "RequestVote from node 3 in term 8, at 210 ms")
        .expect("LEADER in term 4")
        .got(election.role() + " in term " + election.term());
  }

  @Test
  void node_thatHasJustStarted_behavesAsIfItHadHeardALeader() {
    election.received(99, 1, new VoteRequest(8, logEnd, false, false));
    rule("for the minimum election timeout after a start, a node assumes a live leader")
        .did("started at 0 ms, in term 3", "RequestVote from node 1 in term 8, at 99 ms")
        .expect("term 3, votedFor: none")
        .got(
            String.format(
                Locale.ROOT,
                "term %d, votedFor: %s",
                election.term(),
                OneNode.name(election.votedFor())));
  }

  @Test
  void round_ofFourMembers_needsThree() {
    Members four = Members.first(4);
    Rounds rounds = new Rounds();
    rounds.begin(0);
    rounds.next(20);
    rounds.answered(1, 1, 0, four);
    rule("a majority of four is three")
        .did("four members", "the leader and node 1 have acknowledged round 1")
        .expect(0L)
        .got(rounds.confirmed());
    rounds.answered(2, 1, 0, four);
    rule("a majority of four is three")
        .did("node 2 acknowledges it too")
        .expect(1L)
        .got(rounds.confirmed());
  }

  @Test
  void preVote_leavesTheTimersAlone() {
    long start = OneNode.START;
    var preVote = new VoteRequest(3, logEnd, true, false);
    election.received(start, 4, new Heartbeat(3, 1));
    long deadline = election.nextAt();
    rule("a PreVote is rejected until the minimum election timeout after the last heartbeat")
        .did("a heartbeat at " + start + " ms", "PreVotes 99 ms, 100 ms and 2^32 + 1 ms later")
        .expect(List.of(false, true, true))
        .got(
            List.of(
                says(start + 99, 1, preVote),
                says(start + 100, 1, preVote),
                says(start + (1L << 32) + 1, 2, preVote)));
    rule("answering a PreVote must not reset the election timer")
        .did("one PreVote is rejected and two are granted")
        .expect(deadline, "the timer's deadline is unchanged")
        .got(election.nextAt());
  }

  @Test
  void checkQuorum_countsFromTheLastConfirmedRound() {
    lead();
    long start = OneNode.START;
    election.beat(start);
    election.received(start + 10, 2, new HeartbeatReply(4, election.rounds().last()));
    election.received(start + 10, 4, new HeartbeatReply(4, election.rounds().last()));
    election.tick(start + 80);
    rule("a leader stays for the minimum election timeout after a confirmed round was sent")
        .did("a majority acknowledges the round sent at " + start + " ms", "80 ms later")
        .expect(Role.LEADER)
        .got(election.role());
    election.tick(start + 100);
    rule("CheckQuorum counts from when the confirmed round was sent")
        .did("no further acknowledgement", "100 ms after the round was sent")
        .expect(Role.FOLLOWER)
        .got(election.role());
  }

  @Test
  void round_countsMembersOnly() {
    Members members = Members.of("1 2");
    Rounds rounds = new Rounds();
    rounds.begin(0);
    rounds.next(20);
    rounds.answered(1, 1, 0, members);
    rule("a leader that is no longer a member does not count toward the quorum")
        .did("leader 0, members 1 and 2", "node 1 acknowledges round 1")
        .expect(0L)
        .got(rounds.confirmed());
    rounds.answered(7, 1, 0, members);
    rule("an acknowledgement from a non-member does not count toward the quorum")
        .did("node 7 acknowledges round 1")
        .expect(0L)
        .got(rounds.confirmed());
    rounds.answered(1, OneNode.LARGE + 1, 0, members);
    rounds.answered(2, OneNode.LARGE, 0, members);
    rule("the confirmed round is the newest that a majority has reached, as a long")
        .did("nodes 1 and 2 acknowledge rounds 2^31 + 6 and 2^31 + 5")
        .expect(OneNode.LARGE)
        .got(rounds.confirmed());
  }

  @Test
  void preVote_usesTheUpToDateComparison() {
    String story = "no live leader; this log ends at entry 7 of term 2";
    rule("a PreVote from a log with an earlier last term is rejected, even if that log is longer")
        .did(story, "PreVote from a log that ends at entry 9 of term 1")
        .expect(false)
        .got(says(200, 1, new VoteRequest(3, new Position(1, 9), true, false)));
    rule("a PreVote from a log with a later last term is granted, even if that log is shorter")
        .did(story, "PreVote from a log that ends at entry 3 of term 3")
        .expect(true)
        .got(says(200, 2, new VoteRequest(3, new Position(3, 3), true, false)));
  }

  @Test
  void removedLeader_doesNotRaiseTheQuorum() {
    Members members = Members.of("1 2 3");
    Rounds rounds = new Rounds();
    rounds.begin(0);
    rounds.next(20);
    rounds.answered(1, 1, 0, members);
    rounds.answered(3, 1, 0, members);
    rule("the quorum is a majority of the members, even if the leader is not one of them")
        .did("leader 0, members 1, 2 and 3", "nodes 1 and 3 acknowledge round 1")
        .expect(1L)
        .got(rounds.confirmed());
  }

  @Test
  void leader_rejectsAPreVote() {
    lead();
    rule("a leader counts as having a live leader, so it rejects a PreVote")
        .did("elected in term 4, at 200 ms", "PreVote from an up-to-date log at 210 ms")
        .expect(false)
        .got(says(210, 3, new VoteRequest(4, logEnd, true, false)));
  }

  @LargeTest
  @Test
  void whateverTheNetworkDoes_aTermHasOneLeader() {
    says(200, 1, new VoteRequest(3, logEnd, true, false));
    Simulation.of(() -> new ElectionScenario(true)).seeds(1, 200).run();
  }
}
