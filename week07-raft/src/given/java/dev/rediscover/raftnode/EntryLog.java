package dev.rediscover.raftnode;

import dev.rediscover.project.raft.LogEntry;
import dev.rediscover.project.raft.LogSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;

/// The log in memory. As in the paper, the first entry has index 1.
@NullMarked
public final class EntryLog {
  private static final long ALL_SAVED = Long.MAX_VALUE;

  private final List<LogEntry> entries = new ArrayList<>();
  private LogSnapshot snapshot = LogSnapshot.EMPTY;
  private long firstUnsaved = ALL_SAVED;

  /// The index of the last entry, or 0 if there has been none.
  public long lastIndex() {
    return snapshotIndex() + entries.size();
  }

  /// The term of the last entry, or 0 if there has been none.
  public long lastTerm() {
    return termAt(lastIndex());
  }

  /// The term at an index up to [#lastIndex]. It is 0 at index 0, and before [#snapshotIndex].
  public long termAt(long index) {
    if (index >= 0 && index <= snapshotIndex()) {
      return index == snapshotIndex() ? snapshot.lastIncludedTerm() : 0;
    }
    return get(index).term();
  }

  public LogEntry get(long index) {
    return entries.get(position(index, lastIndex()));
  }

  /// A copy of the entries from `index` on, which is empty if `index` is one past the end.
  public List<LogEntry> entriesFrom(long index) {
    return entriesFrom(index, entries.size());
  }

  /// A copy of up to `limit` entries from `index` on.
  public List<LogEntry> entriesFrom(long index, int limit) {
    List<LogEntry> suffix = suffix(index);
    return List.copyOf(suffix.subList(0, Math.min(limit, suffix.size())));
  }

  public void append(LogEntry entry) {
    entries.add(entry);
    firstUnsaved = Math.min(firstUnsaved, lastIndex());
  }

  /// Deletes the entry at `index` and all that follow it. `index` may be one past the end.
  public void truncateFrom(long index) {
    List<LogEntry> deleted = suffix(index);
    if (!deleted.isEmpty()) {
      deleted.clear();
      firstUnsaved = Math.min(firstUnsaved, index);
    }
  }

  // Persistence (7.4).

  /// Whether an entry has been appended or deleted since [#markSaved].
  public boolean hasUnsavedChanges() {
    return firstUnsaved != ALL_SAVED;
  }

  /// The lowest index that has changed since [#markSaved], or one past the end if none has.
  public long firstUnsavedIndex() {
    return Math.clamp(firstUnsaved, snapshotIndex() + 1, lastIndex() + 1);
  }

  /// Records that stable storage now has the same entries.
  public void markSaved() {
    firstUnsaved = ALL_SAVED;
  }

  // Compaction (7.5).

  /// The snapshot that precedes the entries, initially [LogSnapshot#EMPTY].
  public LogSnapshot snapshot() {
    return snapshot;
  }

  /// The last index that the snapshot includes.
  public long snapshotIndex() {
    return snapshot.lastIncludedIndex();
  }

  /// Replaces the entries up to the snapshot's last index with it, and keeps any later entries.
  public void compact(LogSnapshot newer) {
    long covered = newer.lastIncludedIndex() - snapshotIndex();
    if (covered < 0) {
      throw new IllegalArgumentException("the log is already compacted up to " + snapshotIndex());
    }
    entries.subList(0, (int) Math.min(covered, entries.size())).clear();
    snapshot = newer;
  }

  private List<LogEntry> suffix(long index) {
    return entries.subList(position(index, lastIndex() + 1), entries.size());
  }

  private int position(long index, long highest) {
    if (index <= snapshotIndex() || index > highest) {
      throw new IndexOutOfBoundsException(
          String.format(
              Locale.ROOT,
              "index %d is outside the log, which starts after %d and ends at %d",
              index,
              snapshotIndex(),
              lastIndex()));
    }
    return (int) (index - snapshotIndex() - 1);
  }

  /// Each entry as its index, term and command: `[snapshot 2:t1, 3:t2 "SET a 1"]`.
  @Override
  public String toString() {
    var text = new StringJoiner(", ", "[", "]");
    if (snapshotIndex() > 0) {
      text.add("snapshot " + snapshotIndex() + ":t" + snapshot.lastIncludedTerm());
    }
    for (long index = snapshotIndex() + 1; index <= lastIndex(); index++) {
      text.add(index + ":t" + termAt(index) + " \"" + get(index).command() + "\"");
    }
    return text.toString();
  }
}
