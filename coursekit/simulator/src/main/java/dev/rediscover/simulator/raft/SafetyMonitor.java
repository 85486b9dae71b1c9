package dev.rediscover.simulator.raft;

import dev.rediscover.project.raft.LogEntry;
import dev.rediscover.project.raft.LogSnapshot;
import dev.rediscover.project.raft.Rpc;
import dev.rediscover.project.raft.Rpc.AppendEntries;
import dev.rediscover.project.raft.Rpc.AppendEntriesReply;
import dev.rediscover.project.raft.Rpc.InstallSnapshot;
import dev.rediscover.project.raft.Rpc.InstallSnapshotReply;
import dev.rediscover.project.raft.Rpc.RequestVote;
import dev.rediscover.project.raft.Rpc.RequestVoteReply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Checks the properties of Figure 3 for a cluster without looking inside its nodes. A node is the
/// leader of a term if it sends AppendEntries or InstallSnapshot in that term, and these requests
/// reveal its log. The replies reveal what the leader may commit.
@NullMarked
public class SafetyMonitor implements NodeObserver {
  static final int NONE = -1;

  private static final int MESSAGES_MAX = 40_000;

  private record Position(long index, long term) {}

  private record Content(String command, long prevTerm) {}

  /// What the messages of one term have shown.
  private static final class Term {
    final int[] votes;
    final RequestVote[] candidacies;
    final long[] acknowledged;

    /// For each node, the highest entry of this term that it saved during this term.
    final long[] saved;

    final Map<Long, Long> leaderTerms = new HashMap<>();
    final Map<String, Long> leaderCommands = new HashMap<>();
    int leader = NONE;
    long firstOwnIndex = Long.MAX_VALUE;

    Term(int size) {
      votes = new int[size];
      Arrays.fill(votes, NONE);
      candidacies = new RequestVote[size];
      acknowledged = new long[size];
      saved = new long[size];
    }
  }

  private final RaftStage stage;
  private final int size;
  private final int majority;
  private final List<SavedState> storages;
  private final long[] lastTerms;
  private final Map<Long, Term> terms = new HashMap<>();
  private final Map<Position, Content> entries = new HashMap<>();

  /// The answer to each proposal: an index, 0 if rejected, or null while the node decides.
  private final Map<String, @Nullable Long> answers = new HashMap<>();

  /// For each term, the highest entry of that term that a majority stored during that term.
  private final NavigableMap<Long, Long> committedByTerm = new TreeMap<>();

  private final List<LogEntry> applied = new ArrayList<>();
  private final List<String> states = new ArrayList<>(List.of(""));
  private final Map<String, Long> appliedAt = new HashMap<>();
  private long onMajority;
  private long committable;
  private long leaderTerm;
  private long messages;

  public SafetyMonitor(RaftStage stage, int size) {
    this.stage = stage;
    this.size = size;
    majority = size / 2 + 1;
    storages = Stream.generate(SavedState::new).limit(size).toList();
    lastTerms = new long[size];
  }

  /// Whether every node is always a member. If not, a subclass must check the quorums itself.
  protected boolean hasFixedMembers() {
    return true;
  }

  /// The snapshot without what an extension of Raft has added to its data.
  protected LogSnapshot unwrap(LogSnapshot snapshot) {
    return snapshot;
  }

  public SavedState storage(int node) {
    return storages.get(node);
  }

  /// The highest term that has had a leader, or 0.
  long leaderTerm() {
    return leaderTerm;
  }

  /// The leader of [#leaderTerm], or [#NONE].
  public int leader() {
    return term(leaderTerm).leader;
  }

  /// The highest index that a follower has acknowledged in [#leaderTerm].
  long acknowledged(int node) {
    return term(leaderTerm).acknowledged[node];
  }

  /// Whether all followers have acknowledged the command to the latest leader.
  boolean isReplicated(String command) {
    Term term = term(leaderTerm);
    Long index = term.leaderCommands.get(command);
    return index != null && Arrays.stream(term.acknowledged).allMatch(match -> match >= index);
  }

  /// The index at which some node has applied the command, or [Long#MAX_VALUE].
  long appliedAt(String command) {
    return appliedAt.getOrDefault(command, Long.MAX_VALUE);
  }

  long messages() {
    return messages;
  }

  /// One line on how far a node has got, for a failure screen.
  String progress(int node) {
    String text = String.format(Locale.ROOT, "node %d last sent term %d", node, lastTerms[node]);
    if (node == leader()) {
      return text + ", was elected in term " + leaderTerm;
    }
    return stage == RaftStage.ELECTION ? text : text + ", acknowledged " + acknowledged(node);
  }

  /// The term of the last message that a node sent.
  long lastTerm(int node) {
    return lastTerms[node];
  }

  /// The candidate that a node has voted for in a term, or [#NONE].
  int vote(int node, long number) {
    return term(number).votes[node];
  }

  /// The last role that a node's messages have shown in a term.
  String role(int node, long number) {
    Term term = term(number);
    if (term.leader == node) {
      return "leader";
    }
    return term.leader == NONE && term.candidacies[node] != null ? "candidate" : "follower";
  }

  /// The log that a node has last sent as a leader or acknowledged as a follower.
  List<LogEntry> revealedLog(int node) {
    for (Term term : new TreeMap<>(terms).descendingMap().values()) {
      long sent = term.leaderTerms.keySet().stream().max(Long::compare).orElse(0L);
      long index = Math.min(sent, term.acknowledged[node]);
      if (index > 0 && term.leaderTerms.containsKey(index)) {
        return logEndingAt(new Position(index, term.leaderTerms.get(index)));
      }
    }
    return List.of();
  }

  /// By Log Matching, an entry determines all entries before it.
  private List<LogEntry> logEndingAt(Position end) {
    var log = new ArrayList<LogEntry>();
    long term = end.term();
    for (long index = end.index(); index > 0; index--) {
      Content content = entries.getOrDefault(new Position(index, term), new Content("?", 0));
      log.add(new LogEntry(term, content.command()));
      term = content.prevTerm();
    }
    return log.reversed();
  }

  private Term term(long number) {
    return terms.computeIfAbsent(number, _ -> new Term(size));
  }

  @Override
  public void sent(int from, int to, Rpc message) {
    if (++messages > MESSAGES_MAX) {
      throw RaftRule.VOLUME.broken(
          "at most " + MESSAGES_MAX + " messages in one run",
          "more; the last was " + RpcText.of(message) + " from node " + from);
    }
    if (message.term() < lastTerms[from]) {
      throw RaftRule.MONOTONIC_TERM.broken(
          "term " + lastTerms[from] + " or later", "node " + from + " sent " + RpcText.of(message));
    }
    lastTerms[from] = message.term();
    switch (message) {
      case RequestVote request -> {
        voted(from, from, request.term());
        term(request.term()).candidacies[from] = request;
      }
      case RequestVoteReply reply -> {
        if (reply.voteGranted()) {
          voted(from, to, reply.term());
        }
      }
      case AppendEntries request -> {
        led(from, request);
        if (stage.includes(RaftStage.REPLICATION)) {
          checkLog(request);
        }
      }
      case AppendEntriesReply reply -> {
        if (reply.success()) {
          matched(from, reply.term(), reply.matchIndex());
        }
      }
      case InstallSnapshot request -> {
        led(from, request);
        checkSnapshot(from, "sent", unwrap(request.snapshot()));
      }
      case InstallSnapshotReply reply -> matched(from, reply.term(), reply.matchIndex());
    }
  }

  private void voted(int voter, int candidate, long number) {
    int[] votes = term(number).votes;
    if (votes[voter] != NONE && votes[voter] != candidate) {
      throw RaftRule.ONE_VOTE.broken(
          String.format(Locale.ROOT, "one vote from node %d in term %d", voter, number),
          String.format(Locale.ROOT, "votes for node %d and node %d", votes[voter], candidate));
    }
    votes[voter] = candidate;
  }

  private void led(int node, Rpc request) {
    Term term = term(request.term());
    if (term.leader == node) {
      return;
    }
    List<Integer> voters =
        IntStream.range(0, size).filter(v -> term.votes[v] == node).boxed().toList();
    if (hasFixedMembers() && (voters.size() < majority || term.candidacies[node] == null)) {
      throw RaftRule.ELECTION_SAFETY.broken(
          String.format(Locale.ROOT, "%d of %d votes before a node acts as leader", majority, size),
          String.format(
              Locale.ROOT,
              "node %d sent %s with the votes of %s",
              node,
              RpcText.of(request),
              voters));
    }
    term.leader = node;
    term.acknowledged[node] = Long.MAX_VALUE;
    leaderTerm = Math.max(leaderTerm, request.term());
    if (stage.includes(RaftStage.COMMITMENT) && hasFixedMembers()) {
      checkComplete(node, term.candidacies[node]);
    }
  }

  private void checkComplete(int node, RequestVote candidacy) {
    Map.Entry<Long, Long> committed = committedByTerm.lowerEntry(candidacy.term());
    if (committed == null) {
      return;
    }
    long term = committed.getKey();
    long index = committed.getValue();
    if (candidacy.lastLogTerm() < term || candidacy.lastLogIndex() < index) {
      throw RaftRule.LEADER_COMPLETENESS.broken(
          "a leader that has the committed entry " + RpcText.position(index, term),
          "node " + node + " won with " + RpcText.of(candidacy));
    }
  }

  private void checkLog(AppendEntries request) {
    Term term = term(request.term());
    long index = request.prevLogIndex();
    long prevTerm = request.prevLogTerm();
    checkUnchanged(request, index, prevTerm);
    for (LogEntry entry : request.entries()) {
      index++;
      checkUnchanged(request, index, entry.term());
      var content = new Content(entry.command(), prevTerm);
      Content known = entries.putIfAbsent(new Position(index, entry.term()), content);
      if (known != null && !known.equals(content)) {
        throw RaftRule.LOG_MATCHING.broken(
            String.format(
                Locale.ROOT,
                "entry %s is \"%s\" and follows term %d, as in an earlier request",
                RpcText.position(index, entry.term()),
                known.command,
                known.prevTerm),
            "node " + term.leader + " sent " + RpcText.of(request));
      }
      checkAccepted(term.leader, index, entry);
      term.leaderCommands.put(entry.command(), index);
      if (entry.term() == request.term()) {
        term.firstOwnIndex = Math.min(term.firstOwnIndex, index);
      }
      prevTerm = entry.term();
    }
  }

  private void checkUnchanged(AppendEntries request, long index, long entryTerm) {
    Term term = term(request.term());
    Long known = term.leaderTerms.putIfAbsent(index, entryTerm);
    if (known != null && known != entryTerm) {
      throw RaftRule.APPEND_ONLY.broken(
          String.format(
              Locale.ROOT,
              "term %d at index %d, as in this leader's earlier requests",
              known,
              index),
          "node " + term.leader + " sent " + RpcText.of(request));
    }
  }

  private void checkAccepted(int node, long index, LogEntry entry) {
    String command = entry.command();
    Long answer = answers.get(command);
    boolean isAccepted = answer == null ? answers.containsKey(command) : answer == index;
    if (!command.isEmpty() && !isAccepted) {
      throw RaftRule.PROPOSALS.broken(
          answer == null || answer == 0
              ? "no entry for \"" + command + "\", which no leader accepted"
              : "\"" + command + "\" at index " + answer,
          String.format(Locale.ROOT, "node %d has it at index %d", node, index));
    }
  }

  private void matched(int node, long number, long matchIndex) {
    Term term = term(number);
    if (matchIndex <= term.acknowledged[node]) {
      return;
    }
    term.acknowledged[node] = matchIndex;
    long[] sorted = term.acknowledged.clone();
    Arrays.sort(sorted);
    long index = sorted[size - majority];
    onMajority = Math.max(onMajority, index);
    // Section 5.4.2 allows a leader to commit an older entry that every node stores.
    committable = Math.max(committable, sorted[0]);
    if (index >= term.firstOwnIndex) {
      committable = Math.max(committable, index);
    }
    updateCommitted(number);
  }

  /// A leader may send an entry before it saves it. A crash can then lose the leader's copy, so
  /// that copy counts toward a majority only once it is saved.
  private void updateCommitted(long number) {
    Term term = term(number);
    if (term.leader == NONE) {
      return;
    }
    long[] stored = term.acknowledged.clone();
    if (stage.includes(RaftStage.PERSISTENCE)) {
      stored[term.leader] = term.saved[term.leader];
    }
    Arrays.sort(stored);
    long index = stored[size - majority];
    if (index >= term.firstOwnIndex) {
      committedByTerm.put(number, index);
    }
  }

  @Override
  public void proposed(int node, String command) {
    answers.put(command, null);
  }

  @Override
  public void answered(int node, String command, long index) {
    answers.put(command, index);
  }

  @Override
  public void applied(int node, long index, LogEntry entry) {
    if (index <= applied.size()) {
      LogEntry first = applied.get((int) index - 1);
      if (!first.equals(entry) && stage.includes(RaftStage.COMMITMENT)) {
        throw RaftRule.STATE_MACHINE_SAFETY.broken(
            String.format(
                Locale.ROOT, "%s at index %d, as applied before", RpcText.of(first), index),
            "node " + node + " applied " + RpcText.of(entry));
      }
      return;
    }
    if (stage.includes(RaftStage.COMMITMENT)) {
      checkCommitted(node, index, entry);
      checkAccepted(node, index, entry);
    }
    applied.add(entry);
    appliedAt.put(entry.command(), index);
    states.add(HostedNode.next(states.getLast(), entry));
    checkDurable(node, "applied an entry");
  }

  private void checkCommitted(int node, long index, LogEntry entry) {
    if (size == 1 || !hasFixedMembers() || index <= committable) {
      return;
    }
    String got =
        String.format(
            Locale.ROOT, "node %d applied %s at index %d", node, RpcText.of(entry), index);
    if (index > onMajority) {
      throw RaftRule.MAJORITY.broken(
          "nothing applied after index " + onMajority + ", the highest on a majority", got);
    }
    throw RaftRule.COMMIT_RULE.broken(
        "index " + index + " is not applied until an entry of the leader's term is on a majority",
        got);
  }

  @Override
  public void restored(int node, LogSnapshot snapshot) {
    checkSnapshot(node, "restored", snapshot);
  }

  @Override
  public void saved(int node) {
    checkSnapshot(node, "saved", unwrap(storage(node).snapshot()));
    checkDurable(node, "wrote to its storage");
    SavedState storage = storage(node);
    long number = storage.currentTerm();
    if (storage.lastTerm() == number) {
      long[] saved = term(number).saved;
      saved[node] = Math.max(saved[node], storage.lastIndex());
      updateCommitted(number);
    }
  }

  private void checkDurable(int node, String action) {
    if (!stage.includes(RaftStage.PERSISTENCE) || !hasFixedMembers() || applied.isEmpty()) {
      return;
    }
    long index = applied.size();
    long term = applied.getLast().term();
    long copies = storages.stream().filter(storage -> storage.holds(index, term)).count();
    if (copies < majority) {
      throw RaftRule.DURABLE_COMMIT.broken(
          String.format(
              Locale.ROOT,
              "entry %s saved on %d of %d nodes",
              RpcText.position(index, term),
              majority,
              size),
          String.format(
              Locale.ROOT,
              "on %d after node %d %s; it has %s",
              copies,
              node,
              action,
              storage(node)));
    }
  }

  private void checkSnapshot(int node, String action, LogSnapshot snapshot) {
    long index = snapshot.lastIncludedIndex();
    if (snapshot.equals(LogSnapshot.EMPTY)) {
      return;
    }
    LogSnapshot expected =
        index < 1 || index > applied.size()
            ? null
            : new LogSnapshot(index, applied.get((int) index - 1).term(), states.get((int) index));
    if (!snapshot.equals(expected)) {
      throw RaftRule.SNAPSHOT_CONTENT.broken(
          expected == null ? "a snapshot of applied entries" : RpcText.of(expected),
          "node " + node + " " + action + " " + RpcText.of(snapshot));
    }
  }
}
