package dev.rediscover.raft;

import dev.rediscover.simulator.Event;
import dev.rediscover.simulator.Invariant;
import dev.rediscover.simulator.Violation;
import dev.rediscover.simulator.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/// The five promises of Raft, seen from inside: it looks at a node after each of its steps.
final class Agreement {
  /// A promise, and how it was broken, if it was.
  private enum Promise {
    ONE_LEADER("Election Safety: at most one leader is elected in a term"),
    APPEND_ONLY("Leader Append-Only: a leader never overwrites or deletes its own entries"),
    MATCHING("Log Matching: logs with the same term at an index are identical up to that index"),
    COMPLETE("Leader Completeness: a leader has every entry committed in earlier terms"),
    SAME("State Machine Safety: all nodes commit the same entry at an index");

    private final String rule;

    Promise(String rule) {
      this.rule = rule;
    }
  }

  /// What stands at a place of a log.
  private record Made(Entry entry, long previousTerm, int node) {
    boolean matches(Made other) {
      return entry.equals(other.entry) && previousTerm == other.previousTerm;
    }

    @Override
    public String toString() {
      return RaftDisplay.entry(entry) + ", after an entry of term " + previousTerm;
    }
  }

  /// An entry, and the term of the node that first knew it to be committed.
  private record Committed(Entry entry, long in) {}

  private final Violation[] broken = new Violation[Promise.values().length];
  private final Map<Long, Integer> leaders = new HashMap<>();
  private final Map<Position, Made> made = new HashMap<>();
  private final List<Committed> committed = new ArrayList<>();
  private final long[] seen;
  private final long[] leads;
  private final long[] ends;
  private final RaftNode[] rafts;
  private boolean hasRestarted;
  private long violatedIndex;

  /// The exercise that upholds the first violated property, or an empty string.
  private String owner = "";

  Agreement(int nodes) {
    seen = new long[nodes];
    leads = new long[nodes];
    ends = new long[nodes];
    rafts = new RaftNode[nodes];
  }

  List<Invariant> invariants() {
    return Arrays.stream(Promise.values())
        .map(promise -> Invariant.always(promise.rule, (World _) -> broken[promise.ordinal()]))
        .toList();
  }

  /// The log index of the violation, or 0.
  long violatedIndex() {
    return violatedIndex;
  }

  /// The exercise to look at. A shrunk run that still contains a snapshot or a restart probably
  /// needs it, and the earlier exercises were simulated without it.
  String owner() {
    if (hasSnapshot()) {
      return "7.6";
    }
    if (hasRestarted) {
      return "7.5";
    }
    return owner.isEmpty() ? stalledAt() : owner;
  }

  boolean hasRestartOrSnapshot() {
    return hasRestarted || hasSnapshot();
  }

  private boolean hasSnapshot() {
    return Arrays.stream(rafts).anyMatch(raft -> raft != null && raft.log().first() > 1);
  }

  /// Without a safety violation, the cluster has stalled in the first phase that is incomplete.
  private String stalledAt() {
    if (Arrays.stream(rafts).noneMatch(RaftNode::isLeader)) {
      return "7.1";
    }
    if (Arrays.stream(rafts).map(raft -> raft.log().end()).distinct().count() > 1) {
      return "7.3";
    }
    return Arrays.stream(rafts).anyMatch(raft -> raft.commit() < raft.log().last()) ? "7.4" : "";
  }

  private void breaks(Promise promise, String exercise, long index, String expected, String got) {
    if (Arrays.stream(broken, 0, promise.ordinal() + 1).allMatch(Objects::isNull)) {
      // Of several violations in one step, the simulator reports the first in the list.
      owner = exercise;
      violatedIndex = index;
    }
    if (broken[promise.ordinal()] == null) {
      broken[promise.ordinal()] = new Violation(expected, got);
    }
  }

  /// A node has just begun anew.
  void started(int node) {
    hasRestarted |= rafts[node] != null;
    seen[node] = 0;
    leads[node] = 0;
  }

  /// A node has made a step.
  void look(int node, RaftNode raft, Event event) {
    rafts[node] = raft;
    lookAtLeader(node, raft);
    lookAtEnd(node, raft.log());
    lookAtCommit(node, raft, event);
  }

  private void lookAtLeader(int node, RaftNode raft) {
    if (!raft.isLeader()) {
      leads[node] = 0;
      return;
    }
    long term = raft.election().term();
    RaftLog log = raft.log();
    if (leads[node] != term) {
      leads[node] = term;
      Integer other = leaders.putIfAbsent(term, node);
      if (other != null && other != node) {
        breaks(
            Promise.ONE_LEADER,
            "7.1",
            0,
            "node " + other + " alone leads term " + term,
            "node " + node + " leads it too");
      }
      checkComplete(node, term, log);
    } else if (log.last() < ends[node]) {
      breaks(
          Promise.APPEND_ONLY,
          "7.3",
          ends[node],
          String.format(Locale.ROOT, "node %d has %d entries or more", node, ends[node]),
          log.last() + " entries");
    }
    ends[node] = log.last();
  }

  private void checkComplete(int node, long term, RaftLog log) {
    int last = committed.size();
    while (last > 0 && (committed.get(last - 1) == null || committed.get(last - 1).in() >= term)) {
      // It need not know of later terms.
      last--;
    }
    if (last == 0 || last < log.first()) {
      return;
    }
    Entry entry = committed.get(last - 1).entry();
    if (last > log.last() || log.term(last) != entry.term()) {
      breaks(
          Promise.COMPLETE,
          wasSafe(last) ? "7.1" : "7.4",
          last,
          String.format(
              Locale.ROOT,
              "node %d, the leader of term %d, has entry %d of term %d",
              node,
              term,
              last,
              entry.term()),
          last > log.last()
              ? "its log ends at " + log.last()
              : "it has one of term " + log.term(last));
    }
  }

  /// Whether an entry was committed in its own term and is on a majority. Only a wrong vote can then
  /// elect a leader without it.
  private boolean wasSafe(int index) {
    Committed first = committed.get(index - 1);
    long copies =
        Arrays.stream(rafts)
            .filter(
                raft -> raft != null && raft.log().first() <= index && index <= raft.log().last())
            .filter(raft -> raft.log().entry(index).equals(first.entry()))
            .count();
    return first.in() == first.entry().term() && copies > rafts.length / 2;
  }

  private void lookAtEnd(int node, RaftLog log) {
    long last = log.last();
    if (last < log.first()) {
      return;
    }
    var here = new Made(log.entry(last), log.term(last - 1), node);
    Made before = made.putIfAbsent(log.end(), here);
    if (before != null && !before.matches(here)) {
      breaks(
          Promise.MATCHING,
          "7.3",
          last,
          "entry " + last + " is " + before + ", as node " + before.node() + " stored it",
          "node " + node + " has " + here);
    }
  }

  private void lookAtCommit(int node, RaftNode raft, Event event) {
    long commit = raft.commit();
    RaftLog log = raft.log();
    for (long index = Math.max(seen[node] + 1, log.first()); index <= commit; index++) {
      while (committed.size() < index) {
        committed.add(null);
      }
      Entry entry = log.entry(index);
      Committed before = committed.get((int) index - 1);
      if (before == null) {
        committed.set((int) index - 1, new Committed(entry, raft.election().term()));
      } else if (!before.entry().equals(entry)) {
        breaks(
            Promise.SAME,
            covers(event, index) ? "7.3" : "7.4",
            index,
            String.format(Locale.ROOT, "entry %d is %s", index, RaftDisplay.entry(before.entry())),
            String.format(Locale.ROOT, "node %d has %s", node, RaftDisplay.entry(entry)));
      }
    }
    seen[node] = Math.max(seen[node], commit);
  }

  /// Whether the event is an AppendEntries that allows its receiver to commit the index. A wrong entry
  /// there is then the fault of log replication, not of the commit rule.
  private static boolean covers(Event event, long index) {
    return event instanceof Event.Message(_, RaftMessage.Append append)
        && index <= Math.min(append.commit(), append.previous().index() + append.entries().size());
  }
}
