package dev.rediscover.project.raft.program;

import module java.base;

import org.jspecify.annotations.NullMarked;

/// Keeps the data of snapshots in the host, and gives the program a short handle as their `DATA`. A
/// leader repeats InstallSnapshot with every heartbeat to a member that is down, and printing the
/// data each time would delay the heartbeats to the others.
///
/// A program may still send or restore a snapshot after it has saved a newer one, so the recently
/// used handles stay valid too.
@NullMarked
final class SnapshotHandles {
  private static final long KEPT_BYTES = 64 << 20;

  /// The least that a snapshot counts toward that limit, which bounds the number of handles.
  private static final int MIN_BYTES = 64 << 10;

  private final Supplier<String> savedData;

  /// The data of each handle, the least recently used first.
  private final SequencedMap<String, String> snapshots = new LinkedHashMap<>();

  private long issued;

  SnapshotHandles(Supplier<String> savedData) {
    this.savedData = savedData;
  }

  /// The handle for an input line. Equal data has the same handle.
  String handleOf(String data) {
    String handle =
        snapshots.entrySet().stream()
            .filter(entry -> entry.getValue().equals(data))
            .map(Map.Entry::getKey)
            .findFirst()
            .orElseGet(() -> "snapshot-" + ++issued);
    long bytes = 0;
    for (var older = snapshots.sequencedValues().reversed().iterator(); older.hasNext(); ) {
      String other = older.next();
      if (bytes >= KEPT_BYTES && !other.equals(savedData.get())) {
        older.remove();
      }
      bytes += Math.max(other.length(), MIN_BYTES);
    }
    snapshots.putLast(handle, data);
    return handle;
  }

  /// The data for a handle in an output line.
  String dataOf(String handle) {
    String data = snapshots.get(handle);
    if (data == null) {
      throw new ProgramFault(
          "the DATA of the saved snapshot or of a recent one",
          '"' + ProgramFault.printable(handle) + '"',
          "your Raft passes DATA on unchanged");
    }
    snapshots.putLast(handle, data);
    return data;
  }
}
