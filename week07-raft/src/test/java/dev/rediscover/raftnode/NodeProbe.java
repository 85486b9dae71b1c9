package dev.rediscover.raftnode;

import dev.rediscover.project.raft.LogEntry;
import dev.rediscover.project.raft.LogSnapshot;
import dev.rediscover.project.raft.RaftEnvironment;
import dev.rediscover.project.raft.Rpc;
import dev.rediscover.project.raft.StableStorage;
import dev.rediscover.raftnode.AbstractRaft.Role;
import dev.rediscover.simulator.Simulation;
import dev.rediscover.simulator.raft.ConsensusScenario;
import dev.rediscover.simulator.raft.HostedNode;
import dev.rediscover.simulator.raft.RaftStage;
import dev.rediscover.simulator.raft.RpcText;
import dev.rediscover.simulator.raft.ScriptedNode;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A scripted node whose variables a test can set and check, so that it needs no other handler.
final class NodeProbe extends ScriptedNode {
  static final int MAX_ENTRIES = 4;

  NodeProbe(RaftStage stage, int size) {
    this(stage, size, env -> StagedRaft.upTo(stage, env));
  }

  NodeProbe(RaftStage stage, int size, Function<RaftEnvironment, BasicRaft> factory) {
    super(
        new HostedNode.Setup(env -> new AuditedRaft(factory.apply(env)), stage, size, MAX_ENTRIES));
    idle();
  }

  /// Node 0 of a cluster whose members are 0, 3 and 6, up to exercise 7.3.
  static NodeProbe withGapsInIds(RaftStage stage) {
    var node = new NodeProbe(stage, 7);
    node.note("the members are only 0, 3 and 6");
    ((StagedRaft) node.raft()).setMembers(Set.of(0, 3, 6));
    return node;
  }

  static void simulate(RaftStage stage) {
    Simulation.of(() -> new ConsensusScenario(AuditedRaft.upTo(stage), stage, "7"))
        .seeds(1, Long.getLong("seeds", 200))
        .run();
  }

  BasicRaft raft() {
    return ((AuditedRaft) module()).raft();
  }

  /// Runs a step without an input, which starts a new or restarted node.
  void idle() {
    run(() -> raft().step(now(), () -> {}));
  }

  /// Sets the node's variables. A candidate or leader has voted for itself.
  NodeProbe given(Role role, long term, String log) {
    raft().role = role;
    raft().currentTerm = term;
    raft().votedFor = role == Role.FOLLOWER ? StableStorage.NO_VOTE : 0;
    entries(log).forEach(raft().log::append);
    note("it is a " + state(role, term, raft().votedFor) + ", with the log [" + logText() + "]");
    return this;
  }

  /// Discards the entries up to a committed index, as 7.5 does in the learner's cluster.
  void discardUpTo(long index) {
    raft().commitIndex = Math.max(raft().commitIndex, index);
    raft().lastApplied = Math.max(raft().lastApplied, index);
    raft().log.compact(new LogSnapshot(index, raft().log.termAt(index), ""));
    note("a snapshot replaces the committed entries up to index " + index);
  }

  void expectState(Role role, long term, int votedFor, String rule) {
    BasicRaft raft = raft();
    rule(rule)
        .expect(state(role, term, votedFor))
        .got(state(raft.role, raft.currentTerm, raft.votedFor));
  }

  private static String state(Role role, long term, int votedFor) {
    String vote = votedFor == StableStorage.NO_VOTE ? "NO_VOTE" : "" + votedFor;
    return role + ", currentTerm " + term + ", votedFor " + vote;
  }

  /// Checks the entries after the snapshot.
  void expectLog(String entries, String rule) {
    rule(rule).expect(entries, "the log").got(logText());
  }

  private String logText() {
    List<LogEntry> entries = raft().log.entriesFrom(raft().log.snapshotIndex() + 1);
    return entries.stream().map(RpcText::of).collect(Collectors.joining(" "));
  }

  void expectCommitIndex(long index, String rule) {
    rule(rule).expect(index, "commitIndex").got(raft().commitIndex);
  }

  void expectProgress(int peer, long next, long match, String rule) {
    rule(rule)
        .expect("nextIndex " + next + ", matchIndex " + match, "for node " + peer)
        .got("nextIndex " + raft().nextIndex[peer] + ", matchIndex " + raft().matchIndex[peer]);
  }

  /// Checks that the last input made the node send this message to these nodes, and nothing else.
  void expectSent(Rpc message, String rule, int... receivers) {
    rule(rule)
        .expect(
            IntStream.of(receivers).mapToObj(to -> RpcText.of(message) + " to node " + to).toList())
        .got(describeAllSent());
    for (int to : receivers) {
      rule(rule).expect(message).got(sentTo(to, Rpc.class).getFirst());
    }
  }

  void expectNothingSent(String rule) {
    rule(rule).expect(List.of(), "no message").got(describeAllSent());
  }

  /// Checks that an input, which arrives a second later, restarts the election timer.
  void expectTimerReset(String rule, Runnable input) {
    pause(1_000);
    input.run();
    rule(rule)
        .expectThat("150 to 300 ms until the deadline", Long.class, ms -> ms >= 150 && ms <= 300)
        .got(raft().electionDeadline - now());
  }

  void expectTimerKept(String rule, Runnable input) {
    long deadline = raft().electionDeadline;
    pause(1_000);
    input.run();
    rule(rule).expect(deadline, "an unchanged electionDeadline").got(raft().electionDeadline);
  }

  /// Checks after every later write that a crash could not leave a log that is ahead of the term.
  void requireTermSavedFirst() {
    storage()
        .onWrite(
            () -> {},
            () ->
                rule("no saved entry or snapshot has a later term than the saved currentTerm")
                    .expectThat(
                        "a saved currentTerm of at least " + storage().lastTerm(),
                        Long.class,
                        term -> term >= storage().lastTerm())
                    .got(storage().currentTerm(), "after one of this step's writes"));
  }
}
