package dev.rediscover.raft;

import java.io.IOException;
import java.util.List;

/// Where a node keeps what it must not forget. Each method returns when all is safe on the disk.
public interface RaftStorage {
  /// Keeps nothing: for nodes that never come back.
  RaftStorage NONE =
      new RaftStorage() {
        @Override
        public Saved load() {
          return null;
        }

        @Override
        public void save(long term, int votedFor, long from, List<Entry> entries) {}

        @Override
        public void replace(Saved all) {}
      };

  /// All that a node must not forget.
  ///
  /// @param votedFor who has its vote in this term, or [Election#NOBODY]
  /// @param snapshot what stands before the entries
  /// @param entries those after the snapshot
  record Saved(long term, int votedFor, Snapshot snapshot, List<Entry> entries) {}

  /// What is there, or null on the first start.
  Saved load() throws IOException;

  /// Adds to what is there.
  ///
  /// @param from the index of the first of these entries: what was there from this place on is void
  void save(long term, int votedFor, long from, List<Entry> entries) throws IOException;

  /// Puts this in the place of everything.
  void replace(Saved all) throws IOException;
}
