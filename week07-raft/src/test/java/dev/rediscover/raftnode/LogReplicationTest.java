package dev.rediscover.raftnode;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.project.raft.Rpc;
import dev.rediscover.project.raft.Rpc.AppendEntries;
import dev.rediscover.project.raft.Rpc.AppendEntriesReply;
import dev.rediscover.project.raft.Rpc.RequestVoteReply;
import dev.rediscover.raftnode.AbstractRaft.Role;
import dev.rediscover.simulator.raft.RaftStage;
import dev.rediscover.simulator.raft.ReplicationExamples;
import dev.rediscover.simulator.raft.ScriptedNode;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The leader's side of log replication.
@Exercise(value = "7.2", points = 3)
@SmallTests
class LogReplicationTest {
  private static final RaftStage STAGE = RaftStage.REPLICATION;

  private final ReplicationExamples replication = new ReplicationExamples(AuditedRaft.upTo(STAGE));

  /// The leader of term 5, whose no-op has index 7 and whose commitIndex is 2.
  private static NodeProbe leader() {
    NodeProbe node = NodeProbe.withGapsInIds(STAGE);
    node.append(3, 4, "0@0", "a@1 b@1 c@2 d@2 e@3 f@4", 2);
    node.awaitElection();
    node.receive(3, new RequestVoteReply(5, true));
    return node;
  }

  private static Rpc request(long prevLogIndex, long prevLogTerm, String entries) {
    return new AppendEntries(5, 0, prevLogIndex, prevLogTerm, ScriptedNode.entries(entries), 2);
  }

  @Test
  @Step(2)
  @SeeHint(5)
  void newLeader_sendsItsNoOpAtOnce() {
    NodeProbe node = leader();
    node.expectLog("a@1 b@1 c@2 d@2 e@3 f@4 no-op@5", "a new leader appends one no-op");
    node.expectSent(request(6, 4, "@5"), "a new leader sends its no-op to every peer", 3, 6);
    node.expectProgress(6, 7, 0, "nextIndex stays at the no-op until a reply arrives");
  }

  @Test
  @Step(2)
  @SeeHint(5)
  void newLeader_forgetsTheProgressOfAnEarlierTerm() {
    NodeProbe node = new NodeProbe(STAGE, 3).given(Role.FOLLOWER, 4, "a@1");
    node.note("when it last led, nextIndex[2] was 9 and matchIndex[2] was 8");
    node.raft().nextIndex[2] = 9;
    node.raft().matchIndex[2] = 8;
    node.becomeLeader();
    node.expectProgress(2, 2, 0, "each election resets nextIndex and matchIndex");
  }

  @Test
  @Step(2)
  @SeeHint(5)
  void heartbeat_startsAtNextIndexAndIsLimitedToMaxEntries() {
    expectHeartbeat(1, request(0, 0, "a@1 b@1 c@2 d@2"));
    expectHeartbeat(3, request(2, 1, "c@2 d@2 e@3 f@4"));
    expectHeartbeat(6, request(5, 3, "f@4 @5"));
    expectHeartbeat(8, request(7, 5, ""));
  }

  @Test
  @Step(2)
  @SeeHint(5)
  void heartbeat_afterASnapshot_readsNoDiscardedEntry() {
    NodeProbe node = leader();
    node.discardUpTo(2);
    node.note("every nextIndex is 3");
    Arrays.fill(node.raft().nextIndex, 3);
    node.pause(50);
    node.tick();
    String rule = "read terms with log.termAt, which also works for a discarded entry";
    node.expectSent(request(2, 1, "c@2 d@2 e@3 f@4"), rule, 3, 6);
  }

  private static void expectHeartbeat(long next, Rpc expected) {
    NodeProbe node = leader();
    node.note("every nextIndex is " + next + ", and maxEntries is " + NodeProbe.MAX_ENTRIES);
    Arrays.fill(node.raft().nextIndex, next);
    node.pause(50);
    node.tick();
    node.expectSent(expected, "a heartbeat carries up to maxEntries entries from nextIndex", 3, 6);
  }

  @Test
  @Step(2)
  @SeeHint(5)
  void heartbeat_repeatsAfterEachInterval() {
    NodeProbe node = leader();
    for (int delay : List.of(1, 500, 1)) {
      node.pause(49);
      node.tick();
      node.expectNothingSent("the next heartbeat is due 50 ms after the last one was sent");
      node.pause(delay);
      node.tick();
      node.expectSent(request(6, 4, "@5"), "each heartbeat resends unacknowledged entries", 3, 6);
    }
  }

  @Test
  @Step(2)
  @SeeHint(6)
  void proposal_isAcceptedOnlyByTheLeader() {
    replication.proposal_isAcceptedOnlyByTheLeader();
  }

  @Test
  @Step(2)
  @SeeHint(6)
  void proposal_isAppendedAndSentAtOnce() {
    NodeProbe node = leader();
    node.tick();
    long index = node.propose("x");
    node.rule("a leader answers with the index of the new entry").expect(8L).got(index);
    node.expectSent(request(6, 4, "@5 x@5"), "a command goes to each of peers() at once", 3, 6);
    node.expectCommitIndex(2, "appending an entry does not commit it");
  }

  @Test
  @Step(2)
  @SeeHint(6)
  void rejectedProposal_changesNothing() {
    var node = new NodeProbe(STAGE, 3);
    node.propose("x");
    node.expectLog("", "only a leader appends a command");
    node.expectNothingSent("only a leader sends entries");
  }

  @Test
  @Step(3)
  @SeeHint(7)
  void success_recordsWhatTheFollowerAcknowledged() {
    NodeProbe node = leader();
    node.propose("x");
    String rule = "after a success, the leader continues after the acknowledged index";
    node.receive(3, AppendEntriesReply.accepted(5, 7));
    node.expectProgress(3, 8, 7, rule);
    node.expectSent(request(7, 5, "x@5"), rule, 3);
    node.receive(3, AppendEntriesReply.accepted(5, 8));
    node.expectProgress(3, 9, 8, rule);
    node.expectNothingSent("a follower that is up to date waits for the next heartbeat");
    node.expectProgress(6, 7, 0, "a reply concerns only its sender");
  }

  @Test
  @Step(3)
  @SeeHint(7)
  void rejection_movesNextIndexToTheSuggestion() {
    NodeProbe node = leader();
    String rule = "after a rejection, the leader retries at once from conflictIndex";
    node.receive(3, AppendEntriesReply.rejected(5, 6, 5, 0));
    node.expectProgress(3, 5, 0, rule);
    node.expectSent(request(4, 2, "e@3 f@4 @5"), rule, 3);
    node.receive(3, AppendEntriesReply.rejected(5, 4, 1, 0));
    node.expectSent(request(0, 0, "a@1 b@1 c@2 d@2"), rule, 3);
    node.receive(3, AppendEntriesReply.accepted(5, 4));
    node.expectSent(request(4, 2, "e@3 f@4 @5"), "the next batch follows the acknowledged one", 3);
  }

  @Test
  @Step(3)
  @SeeHint(7)
  void outdatedReplies_changeNothingAndSendNothing() {
    NodeProbe node = leader();
    node.receive(3, AppendEntriesReply.rejected(5, 6, 3, 0));
    String rule = "only the rejection of the request at nextIndex counts";
    expectIgnored(node, AppendEntriesReply.rejected(5, 6, 3, 0), rule);
    expectIgnored(node, AppendEntriesReply.rejected(5, 1, 1, 0), rule);
    expectIgnored(node, AppendEntriesReply.rejected(5, 0, 0, 0), rule);
    node.receive(3, AppendEntriesReply.accepted(5, 6));
    rule = "a reply about an index up to matchIndex is outdated";
    expectIgnored(node, AppendEntriesReply.accepted(5, 6), rule);
    expectIgnored(node, AppendEntriesReply.accepted(5, 4), rule);
    expectIgnored(node, AppendEntriesReply.rejected(5, 6, 3, 0), rule);
  }

  @Test
  @Step(3)
  @SeeHint(7)
  void replies_countOnlyForTheLeaderOfTheirTerm() {
    NodeProbe node = leader();
    String rule = "a reply counts only if its receiver leads the reply's term";
    expectIgnored(node, AppendEntriesReply.accepted(4, 6), rule);
    expectIgnored(node, AppendEntriesReply.rejected(4, 6, 3, 0), rule);
    node.receive(3, AppendEntriesReply.rejected(6, 6, 3, 0));
    node.expectNothingSent(rule);
    expectIgnored(node, AppendEntriesReply.accepted(6, 6), rule);
    node.awaitElection();
    expectIgnored(node, AppendEntriesReply.rejected(7, 6, 3, 0), rule);
  }

  private static void expectIgnored(NodeProbe node, Rpc reply, String rule) {
    long next = node.raft().nextIndex[3];
    long match = node.raft().matchIndex[3];
    node.receive(3, reply);
    node.expectProgress(3, next, match, rule);
    node.expectNothingSent(rule);
  }

  @Test
  @Step(3)
  @SeeHint(7)
  void leader_replicatesInBatchesAndThenGoesQuiet() {
    replication.leader_replicatesInBatchesAndThenGoesQuiet();
  }

  @Test
  @Step(3)
  @SeeHint(5)
  void leader_resendsLostEntries() {
    replication.leader_resendsLostEntries();
  }

  @Test
  @Step(3)
  @SeeHint(7)
  void leader_repairsShortAndDivergentLogs() {
    replication.leader_repairsShortAndDivergentLogs();
  }

  @Test
  @Step(3)
  @SeeHint(8)
  void simulation_withNetworkFaults_keepsLogsMatching() {
    NodeProbe.simulate(STAGE);
  }
}
