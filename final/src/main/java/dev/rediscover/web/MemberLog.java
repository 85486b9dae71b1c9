package dev.rediscover.web;

import static java.util.Comparator.comparingLong;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A Raft member's log, as far as `INFO raft` describes it.
///
/// @param terms the latest terms, by the index of their first entry
/// @param last the index of the last entry, or -1
/// @param committed the member's commit index
@NullMarked
record MemberLog(NavigableMap<Long, Long> terms, long last, long committed) {
  /// Raft's rule for which of two logs is more up to date.
  static final Comparator<MemberLog> UP_TO_DATE =
      comparingLong(MemberLog::lastTerm).thenComparingLong(MemberLog::last);

  static MemberLog of(NodeReport report) {
    NavigableMap<Long, Long> terms = new TreeMap<>();
    Arrays.stream(report.info().getOrDefault("raft_log_terms", "").split(","))
        .map(start -> start.split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> terms.put(Long.valueOf(pair[1]), Long.valueOf(pair[0])));
    return new MemberLog(
        terms,
        Objects.requireNonNullElse(report.number("raft_last_index"), -1L),
        Objects.requireNonNullElse(report.number("raft_commit_index"), -1L));
  }

  private long lastTerm() {
    return terms.isEmpty() ? 0 : terms.lastEntry().getValue();
  }

  /// Null if the log has no such entry, or if the entry is too old to be reported.
  @Nullable Long termAt(long index) {
    var start = index > last ? null : terms.floorEntry(index);
    return start == null ? null : start.getValue();
  }

  /// The first index at which both logs have an entry, but of different terms.
  OptionalLong firstConflict(MemberLog other) {
    return Stream.concat(terms.keySet().stream(), other.terms.keySet().stream())
        .filter(index -> termAt(index) != null && other.termAt(index) != null)
        .filter(index -> !Objects.equals(termAt(index), other.termAt(index)))
        .mapToLong(Long::longValue)
        .min();
  }

  /// The last index of this log that is committed, even if its member has not learned that.
  ///
  /// @param newest the log of the member with the highest commit index
  long committedAccordingTo(MemberLog newest) {
    long index = Math.min(last, newest.committed);
    index = Math.min(index, firstConflict(newest).orElse(Long.MAX_VALUE) - 1);
    // Two logs that have the same term at an index are identical up to it.
    boolean isMatch = termAt(index) != null && Objects.equals(termAt(index), newest.termAt(index));
    return isMatch ? Math.max(committed, index) : committed;
  }

  /// The pairs of a first index and a term, for the page.
  List<List<Long>> starts() {
    return terms.entrySet().stream().map(each -> List.of(each.getKey(), each.getValue())).toList();
  }
}
