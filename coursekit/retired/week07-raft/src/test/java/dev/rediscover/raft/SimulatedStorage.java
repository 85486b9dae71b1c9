package dev.rediscover.raft;

import dev.rediscover.simulator.SimulatedDisk;
import dev.rediscover.simulator.SimulatedFile;
import java.io.IOException;
import java.util.List;

/// The journal of a node on a disk that forgets what was not synced.
final class SimulatedStorage implements RaftStorage {
  private static final String FILE = "journal";
  private static final String NEXT = "journal.next";

  private final SimulatedDisk disk;
  private final Saved first;
  private SimulatedFile file;

  SimulatedStorage(SimulatedDisk disk, Members members) {
    this.disk = disk;
    first = new Saved(0, Election.NOBODY, new Snapshot(Position.START, members, ""), List.of());
  }

  @Override
  public Saved load() throws IOException {
    if (!disk.exists(FILE)) {
      replace(first);
      return null;
    }
    Saved saved = Journal.read(disk.bytes(FILE), first);
    // What was read may be in memory only, and behind it may be half a record.
    replace(saved);
    return saved;
  }

  @Override
  public void save(long term, int votedFor, long from, List<Entry> entries) throws IOException {
    write(Journal.more(term, votedFor, from, entries));
    file.sync();
  }

  @Override
  public void replace(Saved all) throws IOException {
    if (disk.exists(NEXT)) {
      disk.delete(NEXT);
    }
    file = disk.create(NEXT);
    write(Journal.all(all));
    file.sync();
    disk.rename(NEXT, FILE);
    disk.syncDirectory();
  }

  private void write(byte[] bytes) throws IOException {
    for (int written = 0; written < bytes.length; ) {
      written += file.append(bytes, written, bytes.length - written);
    }
  }
}
