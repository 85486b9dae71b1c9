package dev.rediscover.simulator.raft;

import dev.rediscover.lessons.Check;
import dev.rediscover.project.raft.ConsensusModule;
import dev.rediscover.project.raft.LogEntry;
import dev.rediscover.project.raft.LogSnapshot;
import dev.rediscover.project.raft.RaftInput;
import dev.rediscover.project.raft.Rpc;
import dev.rediscover.project.raft.Rpc.AppendEntries;
import dev.rediscover.project.raft.Rpc.AppendEntriesReply;
import dev.rediscover.project.raft.Rpc.InstallSnapshot;
import dev.rediscover.project.raft.Rpc.RequestVote;
import dev.rediscover.project.raft.Rpc.RequestVoteReply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Node 0 alone. The test plays the other nodes, and time passes only when the test says so.
@NullMarked
public class ScriptedNode {
  /// The longest election timeout that the contract allows, and a little more.
  public static final int TIMEOUT_MAX = 650;

  /// The longest heartbeat interval that the contract allows.
  static final int HEARTBEAT_MAX = 100;

  private record Sent(int to, Rpc message) {}

  private final HostedNode.Setup setup;
  private final ScriptSteps steps = new ScriptSteps();
  private final SavedState storage = new SavedState();
  private final SplittableRandom random = new SplittableRandom(7);
  private final List<Sent> sent = new ArrayList<>();
  private HostedNode node;
  private long now;
  private long highestTerm;

  @SuppressWarnings("this-escape") // The node calls back only a private method.
  public ScriptedNode(HostedNode.Setup setup) {
    this.setup = setup;
    steps.add("start node 0 in a cluster of " + setup.size());
    start();
  }

  /// Parses entries written as `a@1 b@2`.
  public static List<LogEntry> entries(String text) {
    return Arrays.stream(text.split(" "))
        .filter(entry -> !entry.isEmpty())
        .map(entry -> entry.split("@"))
        .map(parts -> new LogEntry(Long.parseLong(parts[1]), parts[0]))
        .toList();
  }

  private void start() {
    now = 0;
    node = new HostedNode(setup, 0, storage, random, NodeObserver.NONE, this::record);
    steps.run(() -> node.start(() -> {}));
  }

  private void record(int to, Rpc message) {
    sent.add(new Sent(to, message));
    highestTerm = Math.max(highestTerm, message.term());
  }

  public Check rule(String rule) {
    return steps.rule(rule);
  }

  public SavedState storage() {
    return storage;
  }

  /// The implementation under test, which a restart replaces.
  public ConsensusModule module() {
    return Objects.requireNonNull(node.module());
  }

  /// Adds a step that the test has performed itself to the failure screen.
  public void note(String step) {
    steps.add(step);
  }

  public long now() {
    return now;
  }

  public void restart() {
    steps.add("crash and restart");
    start();
  }

  // Inputs.

  public void receive(int from, Rpc message) {
    String hints =
        message instanceof AppendEntriesReply reply && !reply.success()
            ? " with rejectedIndex "
                + reply.rejectedIndex()
                + ", conflictIndex "
                + reply.conflictIndex()
            : "";
    steps.add("from node " + from + ": " + RpcText.of(message) + hints);
    sent.clear();
    steps.run(() -> node.step(now, new RaftInput.Receive(from, message)));
  }

  /// Delivers a request and returns the reply.
  public <T extends Rpc> T call(int from, Rpc request, Class<T> replyType) {
    receive(from, request);
    List<T> replies = sentTo(from, replyType);
    if (replies.isEmpty()) {
      steps.fail(
          "a node answers every request in the step that receives it",
          replyType.getSimpleName() + " to node " + from,
          describeSent());
    }
    return replies.getLast();
  }

  public RequestVoteReply requestVote(int from, long term, long lastLogIndex, long lastLogTerm) {
    var request = new RequestVote(term, from, lastLogIndex, lastLogTerm);
    return call(from, request, RequestVoteReply.class);
  }

  /// Delivers AppendEntries.
  ///
  /// @param prev prevLogIndex and prevLogTerm, as in `3@2`
  /// @param entries commands and their terms, as in `a@1 b@2`
  public AppendEntriesReply append(int from, long term, String prev, String entries, long commit) {
    long[] position = Arrays.stream(prev.split("@")).mapToLong(Long::parseLong).toArray();
    var request = new AppendEntries(term, from, position[0], position[1], entries(entries), commit);
    return call(from, request, AppendEntriesReply.class);
  }

  public Rpc.InstallSnapshotReply install(int from, long term, LogSnapshot snapshot) {
    return call(from, new InstallSnapshot(term, from, snapshot), Rpc.InstallSnapshotReply.class);
  }

  /// Returns the index at which the node accepted the command, or 0.
  public long propose(String command) {
    steps.add("propose " + command);
    long[] index = new long[1];
    steps.run(() -> index[0] = node.propose(now, command));
    return index[0];
  }

  public void compact(long index, String data) {
    steps.add("Compact(" + index + ", \"" + data + "\")");
    steps.run(() -> node.compact(now, index, data));
  }

  /// Moves the clock without a tick, as for a process that is paused.
  public void pause(long millis) {
    steps.add("clock +" + millis + " ms without a tick");
    now += millis;
  }

  /// Delivers one tick at the current time.
  public void tick() {
    steps.add("Tick at " + now + " ms");
    sent.clear();
    steps.run(() -> node.step(now, new RaftInput.Tick()));
  }

  /// Runs code of the node directly, and adds the steps so far to any failure in it.
  public void run(Runnable code) {
    steps.run(code);
  }

  public void advance(int millis) {
    steps.add("clock +" + millis + " ms");
    tickUntil(millis, _ -> false);
  }

  private Optional<Rpc> tickUntil(int millis, Predicate<Rpc> wanted) {
    long end = now + millis;
    for (int seen = 0; ; ) {
      for (; seen < sent.size(); seen++) {
        if (wanted.test(sent.get(seen).message())) {
          return Optional.of(sent.get(seen).message());
        }
      }
      if (now >= end) {
        return Optional.empty();
      }
      now += HostedNode.TICK_MILLIS;
      steps.run(() -> node.step(now, new RaftInput.Tick()));
    }
  }

  /// Lets time pass until the node asks for votes in a new term.
  public RequestVote awaitElection() {
    long before = highestTerm;
    long since = now;
    sent.clear();
    Optional<Rpc> request =
        tickUntil(
            TIMEOUT_MAX, message -> message instanceof RequestVote && message.term() > before);
    steps.add(
        "clock +"
            + (now - since)
            + " ms"
            + request.map(m -> ": sends " + RpcText.of(m)).orElse(""));
    if (request.isEmpty()) {
      steps.fail(
          "a node that hears from no leader starts an election within 600 ms",
          "RequestVote for a term after " + before,
          describeSent());
    }
    return (RequestVote) request.orElseThrow();
  }

  /// Gives the node the votes of a majority, and returns the term that it then leads.
  public long becomeLeader() {
    long term = awaitElection().term();
    for (int voter = 1; voter <= setup.size() / 2; voter++) {
      receive(voter, new RequestVoteReply(term, true));
    }
    if (tickUntil(HEARTBEAT_MAX + 2 * HostedNode.TICK_MILLIS, AppendEntries.class::isInstance)
        .isEmpty()) {
      steps.fail(
          "a candidate with the votes of a majority becomes leader and sends heartbeats",
          "AppendEntries within 100 ms",
          describeSent());
    }
    return term;
  }

  // Observations.

  /// The messages of a type that the node has sent since the last delivery or election timeout.
  public <T extends Rpc> List<T> sentTo(int to, Class<T> type) {
    return sent.stream()
        .filter(each -> each.to() == to && type.isInstance(each.message()))
        .map(each -> type.cast(each.message()))
        .toList();
  }

  /// Waits one heartbeat interval, and fails if the node has sent a message of this type since the
  /// last delivery.
  void expectNo(Class<? extends Rpc> type, String rule) {
    advance(HEARTBEAT_MAX);
    for (Sent each : sent) {
      if (type.isInstance(each.message())) {
        steps.fail(rule, "no " + type.getSimpleName(), RpcText.of(each.message()));
      }
    }
  }

  /// Checks the end of the log, which the node reveals in its next RequestVote.
  void expectLastEntry(String position, String rule) {
    RequestVote request = awaitElection();
    rule(rule)
        .expect(position, "lastLogIndex@lastLogTerm")
        .got(RpcText.position(request.lastLogIndex(), request.lastLogTerm()));
  }

  /// Checks the state machine, after the 100 ms that a node may take to apply an entry.
  public void expectApplied(String commands, String rule) {
    advance(HEARTBEAT_MAX);
    rule(rule).expect(commands, "the state machine's commands").got(node.state());
  }

  /// Checks the fields of a reply that the contract specifies.
  void expectReply(Rpc expected, Rpc actual, String rule) {
    if (!RpcText.of(expected).equals(RpcText.of(actual))) {
      steps.fail(rule, RpcText.of(expected), RpcText.of(actual));
    }
  }

  /// All messages of [#sentTo] with their receivers, in alphabetical order.
  public List<String> describeAllSent() {
    return sent.stream().map(m -> RpcText.of(m.message()) + " to node " + m.to()).sorted().toList();
  }

  private String describeSent() {
    return sent.isEmpty()
        ? "no message"
        : "last sent: " + RpcText.of(sent.getLast().message()) + " to node " + sent.getLast().to();
  }
}
