package dev.rediscover.server.raft.log;

import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.NullMarked;

/// The terms of a log's entries, for `INFO raft`.
///
/// Thread: any.
@NullMarked
public final class LogTerms {
  private static final int TERMS_MAX = 10;

  private LogTerms() {}

  /// Returns `term=index` for the first retained entry of each of the latest terms, oldest first.
  public static String of(RaftLog log) {
    Deque<String> starts = new ArrayDeque<>();
    TermIndex end = log.getLastEntryTermIndex();
    while (end != null && starts.size() < TERMS_MAX) {
      long first = firstOfTerm(log, end);
      starts.addFirst(end.getTerm() + "=" + first);
      end = first > log.getStartIndex() ? log.getTermIndex(first - 1) : null;
    }
    return String.join(",", starts);
  }

  /// A binary search, because terms never decrease along a log.
  private static long firstOfTerm(RaftLog log, TermIndex end) {
    long low = Math.max(0, log.getStartIndex());
    long high = end.getIndex();
    while (low < high) {
      long middle = (low + high) >>> 1;
      TermIndex entry = log.getTermIndex(middle);
      if (entry == null || entry.getTerm() < end.getTerm()) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return high;
  }
}
