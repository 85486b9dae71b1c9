package dev.rediscover.raftnode;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.project.raft.Rpc.AppendEntriesReply;
import dev.rediscover.project.raft.Rpc.RequestVoteReply;
import dev.rediscover.raftnode.AbstractRaft.Role;
import dev.rediscover.simulator.raft.CommitmentExamples;
import dev.rediscover.simulator.raft.RaftRule;
import dev.rediscover.simulator.raft.RaftStage;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The commit rule, and applying committed entries.
@Exercise(value = "7.3", points = 4)
@SmallTests
class CommitRuleTest {
  private static final RaftStage STAGE = RaftStage.COMMITMENT;

  private final CommitmentExamples commitment = new CommitmentExamples(AuditedRaft.upTo(STAGE));

  @Test
  @SeeHint(3)
  void follower_appliesUpToLeaderCommit() {
    commitment.follower_appliesUpToLeaderCommit();
  }

  @Test
  @SeeHint(3)
  void follower_commitsOnlyEntriesKnownToMatch() {
    commitment.follower_commitsOnlyEntriesKnownToMatch();
  }

  @Test
  @SeeHint(3)
  void committedEntries_areAllAppliedInOneStep() {
    var node = new NodeProbe(STAGE, 3);
    node.append(1, 1, "0@0", "a@1 @1 b@1 c@1", 3);
    node.rule("lastApplied reaches commitIndex in the same step")
        .expect(3L)
        .got(node.raft().lastApplied);
    node.expectApplied("a b", RaftRule.APPLY_ORDER.text());
  }

  @Test
  @SeeHint(1)
  void leader_commitsTheHighestIndexOnAMajority() {
    expectCommitted(4);
    expectCommitted(0, 0);
    expectCommitted(2, 2);
    expectCommitted(3, 1, 3);
    expectCommitted(0, 0, 4, 0);
    expectCommitted(2, 3, 1, 2);
    expectCommitted(3, 4, 0, 1, 3);
    expectCommitted(2, 4, 0, 1, 3, 2);
  }

  @Test
  @SeeHint(2)
  void leader_afterASnapshot_readsNoDiscardedEntry() {
    var node = new NodeProbe(STAGE, 3);
    node.append(1, 4, "0@0", "a@1 b@1", 2);
    node.discardUpTo(2);
    node.becomeLeader();
    node.receive(1, AppendEntriesReply.accepted(5, 2));
    node.receive(1, AppendEntriesReply.accepted(5, 3));
    node.expectCommitIndex(3, "log.get is only for entries that have not been applied");
  }

  /// A leader has four entries of its own term, and each follower acknowledges some of them.
  private static void expectCommitted(long index, long... acknowledged) {
    var node = new NodeProbe(STAGE, acknowledged.length + 1);
    node.pause(300);
    node.tick();
    for (int peer = 1; peer <= acknowledged.length; peer++) {
      node.receive(peer, new RequestVoteReply(1, true));
    }
    List.of("a", "b", "c").forEach(node::propose);
    for (int peer = 1; peer <= acknowledged.length; peer++) {
      node.receive(peer, AppendEntriesReply.accepted(1, acknowledged[peer - 1]));
    }
    node.expectCommitIndex(index, "a leader commits the highest index that a majority stores");
  }

  @Test
  @SeeHint(1)
  void leader_countsOnlyMembers() {
    NodeProbe node = NodeProbe.withGapsInIds(STAGE);
    node.awaitElection();
    node.receive(3, new RequestVoteReply(1, true));
    node.note("matchIndex[1] is 1");
    node.raft().matchIndex[1] = 1;
    node.tick();
    node.expectCommitIndex(0, "a quorum consists of members");
    node.receive(6, AppendEntriesReply.accepted(1, 1));
    node.expectCommitIndex(1, "a quorum consists of members");
  }

  @Test
  @SeeHint(2)
  void olderEntries_areCommittedOnlyWithOneOfTheCurrentTerm() {
    var node = new NodeProbe(STAGE, 3);
    node.append(1, 3, "0@0", "a@1 b@2 c@3", 1);
    long term = node.becomeLeader();
    node.receive(1, AppendEntriesReply.accepted(term, 3));
    node.expectCommitIndex(1, RaftRule.COMMIT_RULE.text());
    node.receive(1, AppendEntriesReply.accepted(term, 4));
    node.expectCommitIndex(4, "committing the no-op commits every entry before it");
  }

  @Test
  @SeeHint(4)
  void commitIndex_staysWhenAMajorityStoresLess() {
    var node = new NodeProbe(STAGE, 3);
    long term = node.becomeLeader();
    node.receive(1, AppendEntriesReply.accepted(term, node.propose("a")));
    node.note("matchIndex[1] is 1, as if another machine had replaced node 1");
    node.raft().matchIndex[1] = 1;
    node.tick();
    node.expectCommitIndex(2, RaftRule.MONOTONIC_COMMIT.text());
  }

  @Test
  @SeeHint(4)
  void formerLeader_doesNotCountReplicas() {
    NodeProbe node = new NodeProbe(STAGE, 3).given(Role.FOLLOWER, 2, "a@2 b@2");
    node.note("when it last led, every matchIndex was 2");
    Arrays.fill(node.raft().matchIndex, 2);
    node.tick();
    node.expectCommitIndex(0, "only a leader commits by counting replicas");
  }

  @Test
  @SeeHint(3)
  void cluster_appliesCommandsOnEveryNode() {
    commitment.cluster_appliesCommandsOnEveryNode();
  }

  @Test
  @SeeHint(1)
  void leader_withHalfOfTheNodes_commitsNothing() {
    commitment.leader_withHalfOfTheNodes_commitsNothing();
  }

  @Test
  @SeeHint(4)
  void leader_ignoresAcknowledgmentsOfAnEarlierTerm() {
    commitment.leader_ignoresAcknowledgmentsOfAnEarlierTerm();
  }

  @Test
  @SeeHint(5)
  void deposedLeader_losesItsUncommittedEntries() {
    commitment.deposedLeader_losesItsUncommittedEntries();
  }

  @Test
  @SeeHint(2)
  void figure8_entryOfAnEarlierTerm_isNotCommittedByCounting() {
    commitment.figure8_entryOfAnEarlierTerm_isNotCommittedByCounting();
  }

  @Test
  @SeeHint(5)
  void simulation_withNetworkFaults_appliesTheSameCommands() {
    NodeProbe.simulate(STAGE);
  }
}
