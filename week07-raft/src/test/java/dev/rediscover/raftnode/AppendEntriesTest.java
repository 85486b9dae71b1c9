package dev.rediscover.raftnode;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.project.raft.Rpc.AppendEntriesReply;
import dev.rediscover.raftnode.AbstractRaft.Role;
import dev.rediscover.simulator.raft.ElectionExamples;
import dev.rediscover.simulator.raft.RaftRule;
import dev.rediscover.simulator.raft.RaftStage;
import dev.rediscover.simulator.raft.ReplicationExamples;
import dev.rediscover.simulator.raft.ScriptedNode;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The follower's side of log replication.
@Exercise(value = "7.2", points = 3)
@SmallTests
class AppendEntriesTest {
  private static final RaftStage STAGE = RaftStage.REPLICATION;

  private final ElectionExamples election = new ElectionExamples(AuditedRaft.upTo(STAGE));
  private final ReplicationExamples replication = new ReplicationExamples(AuditedRaft.upTo(STAGE));

  @Test
  @Step(1)
  @SeeHint(3)
  void follower_appendsEntriesAndReportsMatchIndex() {
    replication.follower_appendsEntriesAndReportsMatchIndex();
  }

  @Test
  @Step(1)
  @SeeHint(2)
  void follower_afterASnapshot_readsNoDiscardedEntry() {
    String rule = "read terms with log.termAt, which also works for a discarded entry";
    NodeProbe node = new NodeProbe(STAGE, 3).given(Role.FOLLOWER, 5, "a@1 b@1 c@2");
    node.discardUpTo(2);
    node.append(1, 5, "3@4", "", 2);
    node.expectSent(AppendEntriesReply.rejected(5, 3, 3, 0), rule, 1);
    node.append(1, 5, "2@1", "d@4", 2);
    node.expectSent(AppendEntriesReply.accepted(5, 3), rule, 1);
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void staleRequest_isRejectedAndChangesNothing() {
    for (Role role : Role.values()) {
      NodeProbe node = new NodeProbe(STAGE, 3).given(role, 5, "a@1");
      int vote = node.raft().votedFor;
      String rule = "a stale AppendEntries is rejected with the current term, and changes nothing";
      node.expectTimerKept(rule, () -> node.append(1, 4, "1@1", "b@4", 2));
      node.expectSent(AppendEntriesReply.rejected(5, 0, 0, 0), rule, 1);
      node.expectState(role, 5, vote, rule);
      node.expectLog("a@1", rule);
    }
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void currentRequest_isProofOfALeaderEvenIfItIsRejected() {
    for (String prev : List.of("1@1", "1@2", "2@2")) {
      for (String entries : List.of("", "x@5")) {
        NodeProbe node = new NodeProbe(STAGE, 3).given(Role.CANDIDATE, 5, "a@1");
        node.expectTimerReset(
            "every AppendEntries of the current term restarts the timer",
            () -> node.append(1, 5, prev, entries, 0));
        node.expectState(Role.FOLLOWER, 5, 0, "a candidate follows the leader and keeps its vote");
      }
    }
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void electionTimer_isResetByHeartbeatsAndGrantedVotes() {
    election.electionTimer_isResetByHeartbeatsAndGrantedVotes();
  }

  @Test
  @Step(1)
  @SeeHint(2)
  void follower_withoutThePreviousEntry_rejects() {
    replication.follower_withoutThePreviousEntry_rejects();
  }

  @Test
  @Step(1)
  @SeeHint(2)
  void rejection_suggestsWhereToContinue() {
    String tooShort = "a log that is too short suggests the index after its end";
    expectRejection("", 1, 1, 1, tooShort);
    expectRejection("a@1 b@1", 3, 1, 3, tooShort);
    expectRejection("a@1 b@1", 1L << 32, 4, 3, tooShort);
    String conflict = "a conflict suggests the follower's first index of the conflicting term";
    expectRejection("a@1 b@1 c@2 d@2 e@2 f@3", 5, 5, 3, conflict);
    expectRejection("a@1 b@3 c@3", 3, 2, 2, conflict);
    expectRejection("a@1 b@1 c@3", 3, 1, 3, conflict);
    expectRejection("a@1 b@1 c@1", 3, 4, 1, conflict);
    expectRejection("a@1", 1, 4, 1, conflict);
  }

  @Test
  @Step(1)
  @SeeHint(2)
  void rejection_skipsALongConflictingTerm() {
    String conflict = "a conflict suggests the follower's first index of the conflicting term";
    expectRejection("a@1" + " b@2".repeat(11), 12, 3, 2, conflict);
  }

  private static void expectRejection(String log, long index, long term, long next, String rule) {
    NodeProbe node = follower(log);
    AppendEntriesReply reply = node.append(1, 5, index + "@" + term, "x@5", 9);
    node.expectSent(AppendEntriesReply.rejected(5, index, next, reply.conflictTerm()), rule, 1);
    node.expectLog(log, "a rejected request leaves the log alone");
  }

  @Test
  @Step(1)
  @SeeHint(3)
  void conflict_isFoundByTermAndDeletesTheRestOfTheLog() {
    String rule = "an entry with another term is replaced, and all that follow it are deleted";
    expectMerge("a@1 b@1 c@1 d@1", "a@1 x@2", "a@1 x@2", rule);
    expectMerge("a@1 b@1 c@1", "a@1 b@2", "a@1 b@2", rule);
    expectMerge("a@1 b@3 c@3", "a@1 x@2", "a@1 x@2", rule);
    expectMerge("a@1 b@1", "a@1 x@2 y@4 z@5", "a@1 x@2 y@4 z@5", rule);
    expectMerge("a@1 b@1 c@1", "x@2 y@2", "x@2 y@2", rule);
  }

  @Test
  @Step(1)
  @SeeHint(3)
  void entriesThatArePresent_areLeftAlone() {
    String rule = "without a conflict, a follower only appends the entries that it lacks";
    expectMerge("a@1 b@1", "a@1 b@1 c@1 d@5", "a@1 b@1 c@1 d@5", rule);
    expectMerge("a@1 b@1 c@1", "a@1", "a@1 b@1 c@1", rule);
    expectMerge("a@1 b@1 c@1", "", "a@1 b@1 c@1", rule);
    NodeProbe node = follower("a@1 b@1");
    node.raft().log.markSaved();
    node.append(1, 5, "0@0", "a@1 b@1 c@1", 0);
    node.rule(rule)
        .expect(3L, "the first index that was deleted or appended")
        .got(node.raft().log.firstUnsavedIndex());
  }

  private static void expectMerge(String log, String entries, String merged, String rule) {
    NodeProbe node = follower(log);
    node.append(1, 5, "0@0", entries, 0);
    node.expectLog(merged, rule);
    node.expectSent(
        AppendEntriesReply.accepted(5, ScriptedNode.entries(entries).size()),
        "matchIndex is the last index that the request covers",
        1);
  }

  @Test
  @Step(1)
  @SeeHint(3)
  void follower_keepsItsEntriesWhenARequestIsDelayedOrDuplicated() {
    replication.follower_keepsItsEntriesWhenARequestIsDelayedOrDuplicated();
  }

  @Test
  @Step(1)
  @SeeHint(3)
  void follower_acknowledgesOnlyEntriesKnownToMatch() {
    replication.follower_acknowledgesOnlyEntriesKnownToMatch();
  }

  @Test
  @Step(1)
  @SeeHint(4)
  void commitIndex_followsTheLeaderAsFarAsTheLogsMatch() {
    NodeProbe node = follower("a@1 b@1 c@1");
    String rule = "a follower commits what the request shows to be both committed and matching";
    node.append(1, 5, "1@1", "", 3);
    node.expectCommitIndex(1, rule);
    node.append(1, 5, "1@1", "x@5 y@5 z@5", 3);
    node.expectCommitIndex(3, rule);
    node.append(1, 5, "4@5", "", 2);
    node.append(1, 5, "1@1", "x@5", 4);
    node.expectCommitIndex(3, RaftRule.MONOTONIC_COMMIT.text());
    node.append(1, 5, "3@5", "z@5", 1L << 32);
    node.expectCommitIndex(4, rule);
  }

  private static NodeProbe follower(String log) {
    return new NodeProbe(STAGE, 3).given(Role.FOLLOWER, 5, log);
  }
}
