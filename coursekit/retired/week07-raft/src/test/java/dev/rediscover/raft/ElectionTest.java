package dev.rediscover.raft;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.raft.RaftMessage.Heartbeat;
import dev.rediscover.raft.RaftMessage.VoteReply;
import dev.rediscover.raft.RaftMessage.VoteRequest;
import dev.rediscover.simulator.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// One vote for each node in each term.
@Exercise(value = "7.1", points = 4)
@SmallTests
class ElectionTest {
  private static final long PATIENCE = OneNode.PATIENCE;

  private final List<String> sent = new ArrayList<>();
  private Position logEnd = new Position(2, 7);

  /// Node 0 of five.
  private final Election election =
      new Election(
          0,
          () -> Members.first(5),
          () -> true,
          () -> logEnd,
          OneNode.PLAIN,
          (to, message) -> sent.add(to + ": " + message),
          new SplittableRandom(1));

  ElectionTest() {
    election.start(0, 3, Election.NOBODY);
  }

  private List<String> sent() {
    List<String> all = List.copyOf(sent);
    sent.clear();
    return all;
  }

  private String state() {
    return String.format(
        Locale.ROOT,
        "%s in term %d, votedFor: %s, leader: %s",
        election.role(),
        election.term(),
        OneNode.name(election.votedFor()),
        OneNode.name(election.leader()));
  }

  private boolean isGranted(int candidate, long term, Position end) {
    sent.clear();
    election.received(1, candidate, new VoteRequest(term, end, false, false));
    return sent().equals(List.of(candidate + ": " + new VoteReply(term, true, false)));
  }

  @Test
  void position_laterTerm_beatsALongerLog() {
    rule("the log with the later last term is more up-to-date, even if it is shorter")
        .did("a log that ends at entry 3 of term 5, one that ends at entry 9 of term 4")
        .expect(true)
        .got(new Position(5, 3).isAtLeast(new Position(4, 9)));
    rule("the log with the earlier last term is less up-to-date, even if it is longer")
        .did("a log that ends at entry 9 of term 4, one that ends at entry 3 of term 5")
        .expect(false)
        .got(new Position(4, 9).isAtLeast(new Position(5, 3)));
    rule("with equal last terms, a log is at least as up-to-date if it is at least as long")
        .did("last term 4 in both logs; last indexes 8 against 9, 9 against 8, 9 against 9")
        .expect(List.of(false, true, true))
        .got(
            List.of(
                new Position(4, 8).isAtLeast(new Position(4, 9)),
                new Position(4, 9).isAtLeast(new Position(4, 8)),
                new Position(4, 9).isAtLeast(new Position(4, 9))));
  }

  @Test
  void nobodyIsHeard_standsInTheNextTerm() {
    election.tick(2 * PATIENCE);
    rule("a candidate increments its term and votes for itself; the term has no leader yet")
        .did("term 3, the election timeout elapses")
        .expect("CANDIDATE in term 4, votedFor: node 0, leader: none")
        .got(state());
    var request = new VoteRequest(4, logEnd, false, false);
    rule("a candidate sends RequestVote with its new term to every other member")
        .did("term 3, the election timeout elapses")
        .expect(List.of("1: " + request, "2: " + request, "3: " + request, "4: " + request))
        .got(sent());
  }

  @Test
  void node_votesOnceInATerm() {
    rule("a node grants its vote to the first up-to-date candidate of a term")
        .did("RequestVote from node 1 in term 4")
        .expect(true)
        .got(isGranted(1, 4, logEnd));
    rule("a node votes for at most one candidate per term")
        .did("node 1 got the vote in term 4; RequestVote from node 2 in term 4")
        .expect(false)
        .got(isGranted(2, 4, logEnd));
    rule("a repeated RequestVote from the chosen candidate is granted again")
        .did("node 1 repeats its RequestVote")
        .expect(true)
        .got(isGranted(1, 4, logEnd));
    rule("votedFor is cleared when the term changes")
        .did("RequestVote from node 2 in term 5")
        .expect(true)
        .got(isGranted(2, 5, logEnd));
  }

  @Test
  void candidateWhoseLogIsBehind_getsNoVote() {
    logEnd = new Position(3, 7);
    rule("a node rejects a candidate whose log is less up-to-date than its own")
        .did("this log ends at entry 7 of term 3, the candidate's at entry 9 of term 2")
        .expect(false)
        .got(isGranted(1, 4, new Position(2, 9)));
    rule("a rejected RequestVote does not use up the node's vote")
        .did("node 1 was rejected in term 4; RequestVote from node 2, whose log equals this one")
        .expect(true)
        .got(isGranted(2, 4, logEnd));
  }

  @Test
  void candidate_needsAMajorityOfDifferentNodes() {
    election.tick(2 * PATIENCE);
    election.received(201, 1, new VoteReply(4, true, false));
    election.received(201, 1, new VoteReply(4, true, false));
    rule("a duplicated reply counts as one vote")
        .did("five members", "node 1 grants its vote, and the reply arrives twice")
        .expect(Role.CANDIDATE)
        .got(election.role());
    election.received(201, 2, new VoteReply(4, false, false));
    rule("a rejection neither counts as a vote nor ends the candidacy")
        .did("node 2 rejects the request")
        .expect(Role.CANDIDATE)
        .got(election.role());
    election.received(201, 3, new VoteReply(4, true, false));
    rule("a candidate becomes leader with the votes of a majority")
        .did("nodes 0, 1 and 3 of five have granted their votes")
        .expect(Role.LEADER)
        .got(election.role());
  }

  @Test
  void voteOfAnOlderTerm_doesNotCount() {
    election.tick(2 * PATIENCE);
    election.received(201, 1, new VoteReply(4, true, false));
    election.tick(5 * PATIENCE);
    election.received(501, 2, new VoteReply(4, true, false));
    election.received(501, 3, new VoteReply(4, true, false));
    rule("a vote counts only in the term in which it was granted")
        .did(
            "no majority in term 4, so the node starts an election in term 5",
            "two votes of term 4 arrive late")
        .expect("CANDIDATE in term 5")
        .got(election.role() + " in term " + election.term());
  }

  @Test
  void newerTerm_endsEverything() {
    election.tick(2 * PATIENCE);
    election.received(201, 1, new VoteReply(4, true, false));
    election.received(201, 2, new VoteReply(4, true, false));
    election.received(202, 3, new VoteReply(9, false, false));
    rule("a newer term makes a node a follower with no vote cast and no known leader")
        .did("the node is the leader of term 4", "a message of term 9 arrives")
        .expect("FOLLOWER in term 9, votedFor: none, leader: none")
        .got(state());
  }

  @Test
  void oldLeader_isTold() {
    election.received(1, 2, new Heartbeat(2, 5));
    rule("a message with a stale term is rejected, and the reply carries the current term")
        .did("term 3", "heartbeat from node 2 with term 2")
        .expect(List.of("2: " + new RaftMessage.HeartbeatReply(3, 0)))
        .got(sent());
  }

  @Test
  void rejectedRequest_doesNotResetTheElectionTimer() {
    long deadline = election.nextAt();
    election.received(90, 1, new VoteRequest(4, new Position(1, 1), false, false));
    rule("a rejected RequestVote must not reset the election timer, even if its term is newer")
        .did("term 3", "at 90 ms, RequestVote in term 4 from a candidate with a stale log")
        .expect(deadline, "the timer's deadline is unchanged")
        .got(election.nextAt());
    election.tick(2 * PATIENCE);
    deadline = election.nextAt();
    election.received(290, 1, new VoteReply(election.term(), false, false));
    rule("a rejection must not reset a candidate's election timer")
        .did("the node starts an election at 200 ms", "node 1 rejects it at 290 ms")
        .expect(deadline, "the timer's deadline is unchanged")
        .got(election.nextAt());
  }

  @Test
  void deposedLeader_startsItsElectionTimer() {
    long now = OneNode.START;
    election.tick(now);
    election.received(now, 1, new VoteReply(4, true, false));
    election.received(now, 2, new VoteReply(4, true, false));
    election.received(now + 1, 3, new VoteReply(9, false, false));
    rule("a leader that steps down waits a full election timeout before it becomes a candidate")
        .did("the leader of term 4 sees term 9", "how many ms until its timer fires?")
        .expectThat("100 to 199", Long.class, left -> left >= PATIENCE && left < 2 * PATIENCE)
        .got(election.nextAt() - (now + 1));
  }

  @Test
  void candidate_stepsDownOnlyForANewerTerm() {
    election.tick(2 * PATIENCE);
    rule("a candidate has voted for itself, so it rejects a rival in the same term")
        .did("candidate in term 4", "RequestVote from node 1 in term 4")
        .expect(false)
        .got(isGranted(1, 4, logEnd));
    election.received(201, 1, new VoteReply(OneNode.LARGE, false, false));
    rule("a newer term makes a candidate a follower with no vote cast")
        .did("candidate in term 4", "a reply with term " + OneNode.LARGE)
        .expect("FOLLOWER in term " + OneNode.LARGE + ", votedFor: none, leader: none")
        .got(state());
  }

  @Test
  void voteOfANonMember_doesNotCount() {
    election.tick(2 * PATIENCE);
    election.received(201, 1, new VoteReply(4, true, false));
    election.received(201, 9, new VoteReply(4, true, false));
    rule("only the votes of members count toward the majority")
        .did("members 0 to 4", "nodes 1 and 9 grant their votes")
        .expect(Role.CANDIDATE)
        .got(election.role());
  }

  @Test
  void position_comparesLongs() {
    long far = 1L << 32;
    rule("terms and indexes are compared as longs")
        .did("last index 1 against 2^32 + 1 in one term", "last term 1 against 2^32 + 1")
        .expect(List.of(false, false))
        .got(
            List.of(
                new Position(4, 1).isAtLeast(new Position(4, far + 1)),
                new Position(1, 7).isAtLeast(new Position(far + 1, 7))));
  }

  @Test
  void follower_forgetsItsLeaderInANewerTerm() {
    election.received(1, 2, new Heartbeat(3, 1));
    isGranted(1, 4, new Position(1, 1));
    rule("in a newer term, a follower no longer knows a leader")
        .did("node 2 is the leader of term 3", "RequestVote in term 4 from a stale log")
        .expect("FOLLOWER in term 4, votedFor: none, leader: none")
        .got(state());
  }

  @Test
  void grantedVote_doesNotResetTheCandidatesTimer() {
    election.tick(OneNode.START);
    long deadline = election.nextAt();
    election.received(OneNode.START + 99, 1, new VoteReply(4, true, false));
    rule("a vote that does not decide the election must not reset the candidate's timer")
        .did("five members; the node starts an election", "node 1 grants its vote 99 ms later")
        .expect(deadline, "the timer's deadline is unchanged")
        .got(election.nextAt());
  }

  @Test
  void candidateWhoseLogIsAhead_getsTheVote() {
    String story = "this log ends at entry 7 of term 2";
    rule("a node votes for a candidate whose log has a later last term, even if it is shorter")
        .did(story, "RequestVote in term 4 from a log that ends at entry 3 of term 3")
        .expect(true)
        .got(isGranted(1, 4, new Position(3, 3)));
    rule("with equal last terms, a node votes for a longer log but not for a shorter one")
        .did(story, "RequestVotes in terms 5 and 6 from logs that end at entries 8 and 6 of term 2")
        .expect(List.of(true, false))
        .got(List.of(isGranted(1, 5, new Position(2, 8)), isGranted(1, 6, new Position(2, 6))));
  }

  @LargeTest
  @Test
  void whateverTheNetworkDoes_aTermHasOneLeader() {
    // So that an exercise that isn't done says so here and not as a broken run.
    isGranted(1, 4, logEnd);
    Simulation.of(() -> new ElectionScenario(false)).seeds(1, 200).run();
  }
}
