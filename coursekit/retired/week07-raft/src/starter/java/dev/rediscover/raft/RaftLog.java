package dev.rediscover.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/// The entries of a node, after a snapshot that stands in for the oldest.
///
/// ```
///      snapshot        7      8      9      10
///   1 .......... 6  │ t2  │ t2  │ t4  │ t4  │       first() 7   last() 10   end() t4/10
/// ```
public final class RaftLog {
  private Snapshot snapshot;
  private final List<Entry> entries = new ArrayList<>();

  /// Who votes from which entry on.
  private final TreeMap<Long, Members> changes = new TreeMap<>();

  /// The first index that has changed since [#saved()].
  private long changedFrom = Long.MAX_VALUE;

  private boolean hasNewSnapshot;

  /// @param members who votes before the first entry
  public RaftLog(Members members) {
    snapshot = new Snapshot(Position.START, members, "");
  }

  /// The index of the first entry that is still there, or will be.
  public long first() {
    return snapshot.end().index() + 1;
  }

  /// The index of the last entry, or of the snapshot if there is none.
  public long last() {
    return snapshot.end().index() + entries.size();
  }

  /// @throws IndexOutOfBoundsException if it isn't there yet, or not any more
  public Entry entry(long index) {
    if (index < first() || index > last()) {
      throw new IndexOutOfBoundsException(
          String.format(
              Locale.ROOT,
              "entry %d is asked for, but the log has %d to %d",
              index,
              first(),
              last()));
    }
    return entries.get((int) (index - first()));
  }

  /// The term of an entry, or of the one where the snapshot ends.
  public long term(long index) {
    return index == snapshot.end().index() ? snapshot.end().term() : entry(index).term();
  }

  public Position end() {
    return at(last());
  }

  /// The place of an entry that is still there, or where the snapshot ends.
  public Position at(long index) {
    return new Position(term(index), index);
  }

  public Snapshot snapshot() {
    return snapshot;
  }

  /// Some entries, `most` at the most.
  public List<Entry> from(long index, int most) {
    int begin = (int) (index - first());
    return List.copyOf(entries.subList(begin, begin + Math.min(entries.size() - begin, most)));
  }

  /// Who votes: as the last entry about that says, committed or not.
  public Members members() {
    return changes.isEmpty() ? snapshot.members() : changes.lastEntry().getValue();
  }

  /// The last entry that changed the members, or 0.
  public long lastChange() {
    return changes.isEmpty() ? 0 : changes.lastKey();
  }

  /// Adds an entry at the end.
  public void append(Entry entry) {
    entries.add(entry);
    changedFrom = Math.min(changedFrom, last());
    if (entry.kind() == Entry.Kind.MEMBERS) {
      changes.put(last(), Members.of(entry.text()));
    }
  }

  /// Takes away an entry and all after it.
  private void cut(long index) {
    entries.subList((int) (index - first()), entries.size()).clear();
    changedFrom = Math.min(changedFrom, index);
    changes.tailMap(index, true).clear();
  }

  /// Exercise 7.3: the consistency check of AppendEntries. Whether this log is known to be
  /// identical to the leader's up to `place`, which may be any index.
  public boolean matches(Position place) {
    throw new UnsupportedOperationException(
        "exercise 7.3: check prevLogIndex and prevLogTerm against this log");
  }

  /// Exercise 7.3: stores the entries of an AppendEntries whose prevLogIndex, `previous`, has
  /// passed the consistency check. The log is truncated only at a conflicting entry.
  ///
  /// The message may be stale, so entries after its last one stay unless there was a conflict.
  public void merge(long previous, List<Entry> more) {
    throw new UnsupportedOperationException(
        "exercise 7.3: store the leader's entries, truncating only on a conflict");
  }

  /// Exercise 7.3: the nextIndex to suggest after a failed consistency check. From there the leader
  /// resends all that this log lacks and all of its conflicting term, but no more.
  ///
  /// Skipping a whole term per rejection repairs a long divergent log in few round trips.
  public long retry(Position place) {
    throw new UnsupportedOperationException(
        "exercise 7.3: suggest the leader's next index after a rejection");
  }

  /// Exercise 7.6: replaces the entries up to the snapshot's last index with the snapshot, and
  /// marks it as unsaved. Later entries stay only if the log matches the snapshot's last index and
  /// term.
  public void install(Snapshot theirs) {
    throw new UnsupportedOperationException(
        "exercise 7.6: replace a prefix of the log with this snapshot");
  }

  /// Exercise 7.6: compacts the log through `index`. The snapshot records `state`, that entry's
  /// index and term, and the configuration in effect at that index.
  public void compact(long index, String state) {
    throw new UnsupportedOperationException("exercise 7.6: compact the log through this index");
  }

  /// Begins with what was saved.
  void restore(Snapshot saved, List<Entry> more) {
    snapshot = saved;
    entries.clear();
    changes.clear();
    more.forEach(this::append);
    saved();
  }

  /// The first index that has changed since [#saved()]; after the end if none has.
  long changedFrom() {
    return Math.min(changedFrom, last() + 1);
  }

  boolean hasNewSnapshot() {
    return hasNewSnapshot;
  }

  /// All of it is on the disk.
  void saved() {
    changedFrom = Long.MAX_VALUE;
    hasNewSnapshot = false;
  }
}
