package dev.rediscover.storage;

import dev.rediscover.engine.Engine;
import dev.rediscover.persistence.ValueFormat;
import java.io.IOException;

/// Loads the node's data again from its files while everybody waits: DEBUG RELOAD and DEBUG LOADAOF.
///
/// If a file can't be loaded the node holds a part of it.
///
/// Thread: engine.
public final class Reload {
  private final Engine engine;
  private final Loading loading;
  private final RdbSaver snapshots;
  private final AppendOnlyFile log;
  private final ValueFormat format;
  private final Disk disk;

  /// @param format of values that are not byte strings
  public Reload(
      Engine engine,
      Loading loading,
      RdbSaver snapshots,
      AppendOnlyFile log,
      ValueFormat format,
      Disk disk) {
    this.engine = engine;
    this.loading = loading;
    this.snapshots = snapshots;
    this.log = log;
    this.format = format;
    this.disk = disk;
  }

  /// Loads the snapshot.
  ///
  /// @param saves whether what the node holds is saved before
  /// @param clears whether that is dropped before the file is loaded
  public void snapshot(SnapshotSettings file, boolean saves, boolean clears) throws IOException {
    if (saves) {
      snapshots.cancel();
      snapshots.save();
    }
    if (clears && !engine.moduleTypes().isEmpty()) {
      RdbDryRun.check(
          file.name(),
          disk.folder(file.folder()).open(file.name()),
          format,
          engine.databases().count());
    }
    if (clears) {
      clear();
    }
    var folder = disk.folder(file.folder());
    loading.now(SnapshotLoad.open(folder, file, engine.databases(), format, engine.nowMillis()));
  }

  /// Loads the append only file in the place of what the node holds.
  public void log() throws IOException {
    DataLoad logged = log.reload();
    clear();
    loading.now(logged);
    snapshots.history().forgetChanges();
  }

  private void clear() {
    for (int i = 0; i < engine.databases().count(); i++) {
      engine.databases().clear(i);
    }
  }
}
