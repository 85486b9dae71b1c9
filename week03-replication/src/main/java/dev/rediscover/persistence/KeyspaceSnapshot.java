package dev.rediscover.persistence;

import dev.rediscover.store.Keyspace;
import dev.rediscover.store.RecordGuard;
import java.util.BitSet;

/// One keyspace's part of a [Snapshot].
///
/// ```
///   handles   1   2   3   4   5   6   7   8   9
///             +-----------+-------------------+-----
///             | walked    | to do             | new
///             +-----------+---^---------------+-----
///                      next   |            last: the highest handle at the start
///                             5 is about to change: write it now, and pass it by later
/// ```
///
/// The walk goes by handle. A table that grows or shrinks moves its buckets and not its handles, so the
/// walk needs to know nothing of that.
///
/// A large hash or set of the server is a table as the keyspace is, so this serves for its elements as well.
///
/// Thread: engine.
/// Invariant: an entry that was there at the start and was not written yet is still as it was at the start.
///
/// Exercise 3.5.
public final class KeyspaceSnapshot implements RecordGuard {
  private final int database;
  private final Keyspace keyspace;
  private final RecordSink sink;

  /// The highest handle when the snapshot began. Every entry above it is newer.
  private final int last;

  /// The walk has passed every handle below this one.
  private int next = 1;

  /// Handles that the walk must pass by: written already, or of an entry that is newer than the snapshot.
  private final BitSet done;

  /// Begins a snapshot of a keyspace: the point in time is now.
  public KeyspaceSnapshot(int database, Keyspace keyspace, RecordSink sink) {
    this.database = database;
    this.keyspace = keyspace;
    this.sink = sink;
    this.last = keyspace.highestRecord();
    // At its full size, because growing it to megabytes would cause garbage collections.
    this.done = new BitSet(last + 1);
    keyspace.plugIn(this);
  }

  /// Exercise 3.5: visits up to `handles` more handles in ascending order, and writes each entry
  /// that still belongs in the snapshot. It stops as soon as the sink is full.
  ///
  /// @return whether any handles remain to be visited
  public boolean step(int handles) {
    throw new UnsupportedOperationException(
        "exercise 3.5: advance the scan by up to this many handles");
  }

  /// Exercise 3.5: called before an entry is modified or deleted. If the entry existed when the
  /// snapshot began and has not been written, it is written now, even if the sink is full.
  @Override
  public void changing(int handle) {
    sink.changing(database, handle);
    throw new UnsupportedOperationException(
        "exercise 3.5: preserve the entry's old state in the snapshot");
  }

  /// Exercise 3.5: called after an entry is inserted. The entry must never appear in the snapshot,
  /// even if it reuses a handle that the scan has not reached.
  @Override
  public void added(int handle) {
    throw new UnsupportedOperationException("exercise 3.5: keep the new entry out of the snapshot");
  }

  /// Exercise 3.5: called before all entries are removed. Every entry that the snapshot still
  /// needs is written now, even if the sink is full.
  @Override
  public void clearing() {
    sink.clearing(database);
    throw new UnsupportedOperationException(
        "exercise 3.5: complete the snapshot before the keyspace is flushed");
  }

  /// Nobody needs to tell it any more.
  public void close() {
    keyspace.plugIn(RecordGuard.NONE);
  }
}
