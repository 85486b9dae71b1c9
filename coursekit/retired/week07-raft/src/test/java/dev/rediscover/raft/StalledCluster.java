package dev.rediscover.raft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Explains why nodes have not converged although all faults have healed.
///
/// @param nodes the nodes by ID, with null for one that is down
record StalledCluster(List<RaftNode> nodes) {
  private static final int TERMS_SHOWN = 3;

  /// A row for each node, with its commitIndex and the leader's matchIndex for it.
  String table() {
    var rows = new ArrayList<String>();
    rows.add(row("node", "role", "term", "commit", "match", "log (indexes:term)"));
    for (int id = 0; id < nodes.size(); id++) {
      RaftNode node = nodes.get(id);
      if (node == null) {
        rows.add(row(id, "down", "", "", "", ""));
      } else {
        int follower = id;
        String match =
            leader().filter(it -> it != node).map(it -> "" + match(it, follower)).orElse("-");
        Election election = node.election();
        String role = RaftDisplay.role(election);
        rows.add(row(id, role, election.term(), node.commit(), match, terms(node.log())));
      }
    }
    return String.join("\n", rows);
  }

  private static String row(Object... cells) {
    return String.format(Locale.ROOT, "%-4s  %-9s  %-4s  %-6s  %-5s  %s", cells).stripTrailing();
  }

  /// The last few runs of entries with one term, such as `1-4:1 5-9:3`.
  private static String terms(RaftLog log) {
    var runs = new ArrayList<String>();
    long end = log.last();
    for (long index = end; index >= log.first() && runs.size() < TERMS_SHOWN; index--) {
      if (index == log.first() || log.term(index - 1) != log.term(index)) {
        runs.addFirst(index + (index < end ? "-" + end : "") + ":" + log.term(index));
        end = index - 1;
      }
    }
    if (end > 0) {
      runs.addFirst(end < log.first() ? "snapshot" : "…");
    }
    return runs.isEmpty() ? "empty" : String.join(" ", runs);
  }

  /// The first incomplete phase, provided that the followers handled AppendEntries correctly.
  Optional<Diagnosis> diagnose() {
    if (nodes.contains(null)) {
      return Optional.empty();
    }
    RaftNode leader = leader().orElse(null);
    if (leader == null) {
      return found("7.1", 6, "no node is the leader");
    }
    long last = leader.log().last();
    for (int id = 0; id < nodes.size(); id++) {
      RaftNode node = nodes.get(id);
      if (node != leader && !node.log().end().equals(leader.log().end())) {
        return found("7.3.2", 3, "the leader never sends node %d the entries that it needs", id);
      } else if (node != leader && match(leader, id) != last) {
        String text = "node %d has all %d entries, but its matchIndex is %d";
        return found("7.3.2", 3, text, id, last, match(leader, id));
      }
    }
    if (leader.commit() < last) {
      return found("7.4", 1, "every node has entry %d, but the leader does not commit it", last);
    }
    for (int id = 0; id < nodes.size(); id++) {
      if (nodes.get(id).commit() < last) {
        String text = "the leader has committed entry %2$d, but node %1$d has not";
        return found("7.4", 3, text, id, last);
      }
    }
    return Optional.empty();
  }

  private Optional<RaftNode> leader() {
    return nodes.stream()
        .filter(node -> node != null && node.isLeader())
        .max(Comparator.comparingLong(node -> node.election().term()));
  }

  private static long match(RaftNode leader, int follower) {
    return ((Followers) GivenField.read(leader, "followers")).get(follower).match;
  }

  @SuppressWarnings("AnnotateFormatMethod") // Its annotation is not on the learner's class path.
  private static Optional<Diagnosis> found(String owner, int hint, String text, Object... values) {
    return Optional.of(new Diagnosis(owner, hint, String.format(Locale.ROOT, text, values)));
  }
}
