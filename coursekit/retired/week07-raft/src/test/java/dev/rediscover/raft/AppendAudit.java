package dev.rediscover.raft;

import dev.rediscover.raft.RaftMessage.Append;
import dev.rediscover.raft.RaftMessage.AppendReply;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Remembers the first AppendEntries that a follower mishandled. That never fails a run, but it
/// explains one that fails later.
final class AppendAudit {
  private Diagnosis first;

  Optional<Diagnosis> finding() {
    return Optional.ofNullable(first);
  }

  /// Checks one exchange, on a node without a snapshot.
  ///
  /// @param before the node's entries before the message arrived
  void check(int node, List<Entry> before, Append append, AppendReply reply, RaftLog log) {
    int previous = (int) append.previous().index();
    long term = append.previous().term();
    boolean isShort = previous > before.size();
    long own = isShort || previous == 0 ? 0 : before.get(previous - 1).term();
    String did = reply.isMatched() ? "accepted" : "rejected";
    if (reply.isMatched() == (isShort || own != term)) {
      String had = isShort ? "no entry" : "term " + own;
      String text = "node %d %s prevLogIndex %d, prevLogTerm %d with %s at that index";
      note("7.3.1", 1, text, node, did, previous, term, had);
    } else if (reply.isMatched()) {
      checkStored(node, before, append, log);
    } else if (reply.index() > Math.min(previous, before.size() + 1)) {
      String text = "node %d rejected prevLogIndex %d but suggested %d, which it would reject too";
      note("7.3.1", 2, text, node, previous, reply.index());
    }
  }

  private void checkStored(int node, List<Entry> before, Append append, RaftLog log) {
    int index = (int) append.previous().index();
    boolean hadConflict = false;
    for (Entry entry : append.entries()) {
      index++;
      hadConflict |= index <= before.size() && !before.get(index - 1).equals(entry);
      if (index > log.last() || !log.entry(index).equals(entry)) {
        String text = "node %d acknowledged entry %d of term %d without storing it there";
        note("7.3.3", 4, text, node, index, entry.term());
      }
    }
    long end = hadConflict ? index : Math.max(index, before.size());
    if (log.last() != end) {
      String text = "AppendEntries left node %d with %d entries instead of %d";
      note("7.3.3", 4, text, node, log.last(), end);
    }
  }

  @SuppressWarnings("AnnotateFormatMethod") // Its annotation is not on the learner's class path.
  private void note(String step, int hint, String format, Object... arguments) {
    if (first == null) {
      first = new Diagnosis(step, hint, String.format(Locale.ROOT, format, arguments));
    }
  }
}
