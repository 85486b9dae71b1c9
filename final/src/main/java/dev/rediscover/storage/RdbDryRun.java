package dev.rediscover.storage;

import dev.rediscover.command.Databases;
import dev.rediscover.expiry.Deadlines;
import dev.rediscover.persistence.DataFile;
import dev.rediscover.persistence.RdbLoad;
import dev.rediscover.persistence.ValueFormat;
import dev.rediscover.store.Keyspace;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// Loads an RDB file without keeping its keys. DEBUG RELOAD does this before it drops the data
/// set, because a plugin may fail to load what it has saved.
///
/// Thread: engine.
@NullMarked
public final class RdbDryRun {
  private static final int STEP_KEYS = 100;

  private RdbDryRun() {}

  /// @throws IOException if the file cannot be loaded
  static void check(String name, DataFile file, ValueFormat format, int databaseCount)
      throws IOException {
    Databases scratch = new Databases(databaseCount, _ -> newKeyspace());
    try (SnapshotLoad load = new SnapshotLoad(name, file, scratch, format, RdbLoad.KEEP_ALL)) {
      load.withoutChecksum();
      while (load.step(STEP_KEYS)) {
        scratch.flush();
      }
    }
  }

  /// Returns a keyspace outside the engine whose keys keep their deadlines but never expire.
  public static Keyspace newKeyspace() {
    Keyspace keyspace = Keyspace.standalone();
    keyspace.plugIn(new Deadlines(() -> 0));
    return keyspace;
  }
}
