package dev.rediscover.raft;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// A disk that works, or doesn't.
final class MemoryStorage implements RaftStorage {
  Saved saved;
  boolean fails;
  int saves;

  /// How many entries were written, in all saves together.
  int written;

  @Override
  public Saved load() {
    return saved;
  }

  @Override
  public void save(long term, int votedFor, long from, List<Entry> entries) throws IOException {
    if (fails) {
      throw new IOException("the disk fails");
    }
    saves++;
    Snapshot snapshot =
        saved == null ? new Snapshot(Position.START, Members.first(3), "") : saved.snapshot();
    var all = new ArrayList<Entry>();
    if (saved != null) {
      all.addAll(saved.entries().subList(0, (int) (from - snapshot.end().index() - 1)));
    }
    all.addAll(entries);
    written += entries.size();
    saved = new Saved(term, votedFor, snapshot, all);
  }

  @Override
  public void replace(Saved all) {
    saves++;
    written += all.entries().size();
    saved = all;
  }
}
