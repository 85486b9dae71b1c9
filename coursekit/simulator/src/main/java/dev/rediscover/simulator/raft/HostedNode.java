package dev.rediscover.simulator.raft;

import dev.rediscover.project.raft.ConsensusModule;
import dev.rediscover.project.raft.LogEntry;
import dev.rediscover.project.raft.LogSnapshot;
import dev.rediscover.project.raft.RaftEnvironment;
import dev.rediscover.project.raft.RaftInput;
import dev.rediscover.project.raft.Rpc;
import dev.rediscover.project.raft.Rpc.AppendEntries;
import dev.rediscover.project.raft.Rpc.AppendEntriesReply;
import dev.rediscover.project.raft.Rpc.InstallSnapshotReply;
import dev.rediscover.project.raft.Rpc.RequestVote;
import dev.rediscover.project.raft.Rpc.RequestVoteReply;
import dev.rediscover.project.raft.StableStorage;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The environment of one node from its start to its crash. It checks the rules that concern this
/// node alone. Its state machine is the list of applied commands, separated by spaces.
@NullMarked
public final class HostedNode implements RaftEnvironment {
  public static final int TICK_MILLIS = 10;
  public static final int CALLS_PER_STEP_MAX = 5_000;

  private static final long UNANSWERED = -1;

  /// What all nodes of a test have in common.
  public record Setup(
      Function<RaftEnvironment, ConsensusModule> factory,
      RaftStage stage,
      int size,
      int maxEntries) {}

  private final Setup setup;
  private final int id;
  private final SavedState storage;
  private final RandomGenerator random;
  private final NodeObserver observer;
  private final BiConsumer<Integer, Rpc> network;
  private @Nullable ConsensusModule module;
  private @Nullable RaftInput input;
  private int calls;
  private long answer;
  private long appliedIndex;
  private String state = "";

  public HostedNode(
      Setup setup,
      int id,
      SavedState storage,
      RandomGenerator random,
      NodeObserver observer,
      BiConsumer<Integer, Rpc> network) {
    this.setup = setup;
    this.id = id;
    this.storage = storage;
    this.random = random;
    this.observer = observer;
    this.network = network;
  }

  /// The state after `entry` is applied to `state`.
  static String next(String state, LogEntry entry) {
    return (state + " " + entry.command()).strip();
  }

  /// Creates the module.
  ///
  /// @param crashPoint runs before each write to storage, and may throw to crash the node
  public void start(Runnable crashPoint) {
    storage.onWrite(
        crashPoint,
        () -> {
          countCall();
          observer.saved(id);
        });
    module = setup.factory().apply(this);
  }

  public void step(long now, RaftInput next) {
    input = next;
    calls = 0;
    Objects.requireNonNull(module, "the node has not started").step(now, next);
  }

  /// Returns the index at which the node accepted the command, or 0 if it rejected it.
  public long propose(long now, String command) {
    answer = UNANSWERED;
    observer.proposed(id, command);
    step(now, new RaftInput.Propose(command));
    if (answer == UNANSWERED) {
      throw RaftRule.INTERFACE.broken(
          "accept or reject in the step that handles Propose", "node " + id + " called neither");
    }
    observer.answered(id, command, answer);
    return answer;
  }

  void compact(long now, long index, String data) {
    step(now, new RaftInput.Compact(index, data));
    if (storage.snapshot().lastIncludedIndex() < index) {
      throw RaftRule.COMPACTION.broken(
          "a saved snapshot up to index " + index, "node " + id + " has saved " + storage);
    }
  }

  /// Compacts the log up to the last applied entry, if `threshold` entries can be discarded.
  public void compactIfDue(long now, int threshold) {
    if (appliedIndex - storage.snapshot().lastIncludedIndex() >= threshold) {
      compact(now, appliedIndex, state);
    }
  }

  /// The implementation under test, or null before [#start].
  public @Nullable ConsensusModule module() {
    return module;
  }

  public long appliedIndex() {
    return appliedIndex;
  }

  String state() {
    return state;
  }

  @Override
  public int id() {
    return id;
  }

  @Override
  public int clusterSize() {
    return setup.size();
  }

  @Override
  public int maxEntries() {
    return setup.maxEntries();
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public StableStorage storage() {
    return storage;
  }

  @Override
  public void send(int to, Rpc message) {
    countCall();
    if (to < 0 || to >= clusterSize() || to == id) {
      throw RaftRule.INTERFACE.broken(
          "a message to another node, with an ID from 0 to " + (clusterSize() - 1),
          String.format(Locale.ROOT, "node %d sent %s to node %d", id, RpcText.of(message), to));
    }
    if (message instanceof AppendEntries request && request.entries().size() > maxEntries()) {
      throw RaftRule.INTERFACE.broken(
          "a batch within maxEntries(), which is " + maxEntries(),
          "node " + id + " sent " + RpcText.of(message));
    }
    // The network only queues it. A trace thus includes the message that breaks a rule.
    network.accept(to, message);
    // An entry that never reached the log is missing from storage too, so the log comes first.
    if (module instanceof Inspectable inspectable) {
      inspectable.sent(message);
    }
    if (setup.stage().includes(RaftStage.PERSISTENCE)) {
      checkSaved(to, message);
    }
    observer.sent(id, to, message);
  }

  private void checkSaved(int to, Rpc message) {
    if (storage.currentTerm() < message.term()) {
      throw unsaved("term " + message.term(), message);
    }
    if (storage.currentTerm() > message.term()) {
      // A queued message of an earlier term. The saved vote and log belong to the later one.
      return;
    }
    switch (message) {
      case RequestVote _ when storage.votedFor() != id ->
          throw unsaved("the candidate's own vote", message);
      case RequestVoteReply reply when reply.voteGranted() && storage.votedFor() != to ->
          throw unsaved("the vote for node " + to, message);
      case AppendEntriesReply reply when reply.success() && !isSaved(reply) ->
          throw unsaved("the leader's entries up to index " + reply.matchIndex(), message);
      case InstallSnapshotReply reply when storage.lastIndex() < reply.matchIndex() ->
          throw unsaved("a snapshot or entries up to index " + reply.matchIndex(), message);
      default -> {}
    }
  }

  private boolean isSaved(AppendEntriesReply reply) {
    if (input instanceof RaftInput.Receive(int _, AppendEntries request)
        && request.term() == reply.term()) {
      long index = request.prevLogIndex();
      for (LogEntry entry : request.entries()) {
        index++;
        if (index <= reply.matchIndex() && !storage.holds(index, entry.term())) {
          return false;
        }
      }
    }
    return storage.lastIndex() >= reply.matchIndex();
  }

  private RaftRule.Broken unsaved(String what, Rpc message) {
    return RaftRule.SAVE_BEFORE_SEND.broken(
        what + " on stable storage",
        String.format(
            Locale.ROOT,
            "node %d sent %s while its storage had %s",
            id,
            RpcText.of(message),
            storage));
  }

  @Override
  public void accept(long index) {
    if (index < 1) {
      throw RaftRule.INTERFACE.broken("an index of at least 1", "accept(" + index + ")");
    }
    answer(index);
  }

  @Override
  public void reject() {
    answer(0);
  }

  private void answer(long index) {
    if (!(input instanceof RaftInput.Propose) || answer != UNANSWERED) {
      throw RaftRule.INTERFACE.broken(
          "one call of accept or reject, in the step that handles Propose",
          "node " + id + " answered when no proposal was waiting");
    }
    answer = index;
  }

  @Override
  public void apply(long index, LogEntry entry) {
    countCall();
    if (index != appliedIndex + 1) {
      throw RaftRule.APPLY_ORDER.broken(
          "index " + (appliedIndex + 1) + " next", "node " + id + " applied index " + index);
    }
    observer.applied(id, index, entry);
    appliedIndex = index;
    state = next(state, entry);
  }

  @Override
  public void restore(LogSnapshot snapshot) {
    countCall();
    if (snapshot.lastIncludedIndex() < appliedIndex) {
      throw RaftRule.APPLY_ORDER.broken(
          "a state machine that never goes back from index " + appliedIndex,
          "node " + id + " restored " + RpcText.of(snapshot));
    }
    observer.restored(id, snapshot);
    appliedIndex = snapshot.lastIncludedIndex();
    state = snapshot.data();
  }

  private void countCall() {
    if (++calls > CALLS_PER_STEP_MAX) {
      String cause =
          input instanceof RaftInput.Receive(int _, Rpc message)
              ? RpcText.of(message)
              : String.valueOf(input);
      throw RaftRule.TERMINATION.broken(
          "at most " + CALLS_PER_STEP_MAX + " sends, saves and applies in one step",
          "node " + id + " appears to be in an endless loop while handling " + cause);
    }
  }
}
