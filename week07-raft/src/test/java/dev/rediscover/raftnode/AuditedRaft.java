package dev.rediscover.raftnode;

import dev.rediscover.project.raft.ConsensusModule;
import dev.rediscover.project.raft.LogEntry;
import dev.rediscover.project.raft.RaftEnvironment;
import dev.rediscover.project.raft.RaftInput;
import dev.rediscover.project.raft.Rpc;
import dev.rediscover.project.raft.Rpc.AppendEntries;
import dev.rediscover.project.raft.Rpc.AppendEntriesReply;
import dev.rediscover.project.raft.Rpc.InstallSnapshotReply;
import dev.rediscover.project.raft.Rpc.RequestVote;
import dev.rediscover.project.raft.Rpc.RequestVoteReply;
import dev.rediscover.simulator.raft.Inspectable;
import dev.rediscover.simulator.raft.RaftRule;
import dev.rediscover.simulator.raft.RaftStage;
import dev.rediscover.simulator.raft.RpcText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// Compares a node's variables with its messages after every step. A mistake is then reported in
/// the step that makes it, and not when it damages another node many terms later.
final class AuditedRaft implements Inspectable {
  private final BasicRaft raft;
  private final List<Rpc> sent = new ArrayList<>();
  private RaftInput input;
  private long commitIndex;

  // What the messages of one term have established.
  private long term;
  private long acknowledgedIndex;
  private long acknowledgedTerm;
  private final long[] acknowledgedBy = new long[RaftEnvironment.MAX_NODES];

  AuditedRaft(BasicRaft raft) {
    this.raft = raft;
  }

  /// Creates audited nodes that run the learner's code up to the exercise of `stage`.
  static Function<RaftEnvironment, ConsensusModule> upTo(RaftStage stage) {
    return env -> new AuditedRaft(StagedRaft.upTo(stage, env));
  }

  BasicRaft raft() {
    return raft;
  }

  @Override
  public State inspect() {
    return new State(
        raft.role.name().toLowerCase(Locale.ROOT),
        raft.currentTerm,
        raft.votedFor,
        raft.log.snapshot(),
        raft.log.entriesFrom(raft.log.snapshotIndex() + 1));
  }

  @Override
  public void sent(Rpc message) {
    sent.add(message);
    if (message instanceof AppendEntriesReply reply
        && reply.success()
        && input instanceof RaftInput.Receive(int _, AppendEntries request)
        && request.term() == raft.currentTerm) {
      checkTerm();
      checkAcknowledgement(request, reply);
      checkCommit(request);
    }
  }

  @Override
  public void step(long now, RaftInput input) {
    this.input = input;
    sent.clear();
    raft.step(now, input);
    checkTerm();
    if (input instanceof RaftInput.Receive(int from, Rpc message) && message.term() == term) {
      received(from, message);
    }
    requireEntry(acknowledgedIndex, acknowledgedTerm);
    checkMatchIndexes();
    if (raft.commitIndex < commitIndex) {
      throw broken(RaftRule.MONOTONIC_COMMIT, commitIndex + " or more", raft.commitIndex);
    }
    commitIndex = raft.commitIndex;
  }

  private void checkTerm() {
    if (raft.currentTerm < term) {
      throw broken(RaftRule.MONOTONIC_TERM, "term " + term + " or later", raft.currentTerm);
    }
    if (raft.currentTerm > term) {
      term = raft.currentTerm;
      acknowledgedIndex = 0;
      acknowledgedTerm = 0;
      Arrays.fill(acknowledgedBy, 0);
    }
  }

  private void received(int from, Rpc message) {
    switch (message) {
      case RequestVote request -> checkVote(request);
      case AppendEntries request -> checkCommit(request);
      case AppendEntriesReply reply when reply.success() ->
          acknowledgedBy[from] = Math.max(acknowledgedBy[from], reply.matchIndex());
      case InstallSnapshotReply reply ->
          acknowledgedBy[from] = Math.max(acknowledgedBy[from], reply.matchIndex());
      default -> {}
    }
  }

  private void checkVote(RequestVote request) {
    long[] candidate = {request.lastLogTerm(), request.lastLogIndex()};
    long[] voter = {raft.log.lastTerm(), raft.log.lastIndex()};
    if (sent.contains(new RequestVoteReply(term, true)) && Arrays.compare(candidate, voter) < 0) {
      throw broken(
          RaftRule.ELECTION_RESTRICTION,
          "a refusal of " + RpcText.of(request),
          "granted it, although its log ends at " + RpcText.position(voter[1], voter[0]));
    }
  }

  private void checkAcknowledgement(AppendEntries request, AppendEntriesReply reply) {
    long matched = request.prevLogIndex();
    acknowledged(matched, request.prevLogTerm());
    for (LogEntry entry : request.entries()) {
      acknowledged(++matched, entry.term());
    }
    if (reply.matchIndex() > Math.max(matched, raft.log.snapshotIndex())) {
      throw broken(
          RaftRule.ACKNOWLEDGED_ENTRIES,
          "matchIndex " + matched + ", because later entries may differ from the leader's",
          "acknowledged " + reply.matchIndex());
    }
  }

  /// Runs at the reply and after the step, because a follower may commit before or after replying.
  private void checkCommit(AppendEntries request) {
    boolean isAccepted =
        sent.stream().anyMatch(rpc -> rpc instanceof AppendEntriesReply reply && reply.success());
    long matched = isAccepted ? request.prevLogIndex() + request.entries().size() : 0;
    long known = Math.max(commitIndex, raft.log.snapshotIndex());
    long limit = Math.max(known, Math.min(matched, request.leaderCommit()));
    if (raft.commitIndex > limit) {
      throw broken(RaftRule.FOLLOWER_COMMIT, "commitIndex " + limit, raft.commitIndex);
    }
  }

  private void acknowledged(long index, long entryTerm) {
    requireEntry(index, entryTerm);
    if (index > acknowledgedIndex) {
      acknowledgedIndex = index;
      acknowledgedTerm = entryTerm;
    }
  }

  private void requireEntry(long index, long entryTerm) {
    EntryLog log = raft.log;
    if (index > log.lastIndex()
        || (index > log.snapshotIndex() && log.termAt(index) != entryTerm)) {
      throw broken(
          RaftRule.ACKNOWLEDGED_ENTRIES,
          "the acknowledged entry of term " + entryTerm + " at index " + index,
          index > log.lastIndex()
              ? "a log that ends at index " + log.lastIndex()
              : RpcText.of(log.get(index)) + " there");
    }
  }

  private void checkMatchIndexes() {
    if (raft.role != AbstractRaft.Role.LEADER) {
      return;
    }
    for (int peer : raft.peers()) {
      if (raft.matchIndex[peer] > acknowledgedBy[peer]) {
        String expected = "at most " + acknowledgedBy[peer] + " in matchIndex[" + peer + "]";
        throw broken(RaftRule.MATCH_INDEX, expected, raft.matchIndex[peer]);
      }
    }
  }

  private RaftRule.Broken broken(RaftRule rule, String expected, Object got) {
    return rule.broken(expected, "node " + raft.id + " has " + got);
  }
}
