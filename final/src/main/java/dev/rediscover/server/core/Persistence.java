package dev.rediscover.server.core;

import dev.rediscover.collection.CompactLimits;
import dev.rediscover.config.Config;
import dev.rediscover.engine.Engine;
import dev.rediscover.persistence.RdbInfo;
import dev.rediscover.persistence.RdbSave;
import dev.rediscover.rdb.CollectionFormats;
import dev.rediscover.server.info.Version;
import dev.rediscover.server.process.Environment;
import dev.rediscover.storage.AppendOnlyFile;
import dev.rediscover.storage.Disk;
import dev.rediscover.storage.EngineLoop;
import dev.rediscover.storage.Loading;
import dev.rediscover.storage.RdbSaver;
import dev.rediscover.storage.RdbTarget;
import dev.rediscover.storage.SnapshotLock;
import dev.rediscover.storage.SnapshotSettings;
import dev.rediscover.storage.Startup;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// RDB snapshots, the AOF and loading, which replication, migration and Raft build on.
///
/// Thread: engine.
///
/// @param formats the RDB encodings of collections
/// @param diskThread writes snapshots and manages the AOF's files
/// @param isLoadingFromPrimary whether a full resync is being loaded
@NullMarked
public record Persistence(
    CollectionFormats formats,
    Loading loading,
    RdbSaver snapshots,
    AppendOnlyFile aof,
    Startup startup,
    ExecutorService diskThread,
    BooleanSupplier isLoadingFromPrimary) {
  /// Creates the parts and attaches the AOF to the engine. No file is opened yet.
  public static Persistence create(
      NodeContext context,
      Environment environment,
      CompactLimits limits,
      BooleanSupplier isLoadingFromPrimary,
      RdbTarget.Guard fileLock,
      Supplier<RdbInfo.@Nullable Point> replicationPoint) {
    Config config = context.config();
    Engine engine = context.engine();
    EngineLoop loop = context.loop();
    Disk disk = environment.disk();
    ExecutorService diskThread =
        Executors.newSingleThreadExecutor(
            work -> Thread.ofPlatform().daemon().name("disk").unstarted(work));
    var formats = new CollectionFormats(limits, engine.moduleTypes());
    var loading = new Loading(engine, loop, config.snapshots.keyLoadDelay::get);
    var target = new RdbTarget(() -> snapshotSettings(config), fileLock, disk, diskThread);
    RdbSaver snapshots = rdbSaver(context, formats, target, replicationPoint);
    SnapshotLock lock = snapshots.lock();
    var aof =
        new AppendOnlyFile(
            engine,
            loop,
            formats,
            Version.REDIS,
            disk,
            diskThread,
            environment.uptime(),
            () -> lock.isHeld() || isLoadingFromPrimary.getAsBoolean());
    lock.register(SnapshotLock.User.AOF_REWRITE, aof::isRewriting);
    context.writeLogs().addFile(aof.output(), aof.output()::bufferedBytes);
    engine.budget().setAofLimit(aof.output()::makeRoom);
    var startup = new Startup(engine, loading, aof, formats, disk);
    return new Persistence(
        formats, loading, snapshots, aof, startup, diskThread, isLoadingFromPrimary);
  }

  /// Creates a saver of the engine's data, whose files record the given replication offset.
  public static RdbSaver rdbSaver(
      NodeContext context,
      CollectionFormats formats,
      RdbTarget target,
      Supplier<RdbInfo.@Nullable Point> point) {
    Engine engine = context.engine();
    Supplier<RdbInfo> header =
        () ->
            new RdbInfo(
                Version.REDIS,
                engine.nowMillis() / 1000,
                engine.memory().usedBytes(),
                false,
                point.get());
    return new RdbSaver(
        engine,
        context.loop(),
        formats,
        target,
        header,
        context.config().snapshots.rdbKeySaveDelay::get);
  }

  /// The lock that allows one snapshot at a time.
  public SnapshotLock snapshotLock() {
    return snapshots.lock();
  }

  /// Whether the data set is incomplete, because it is being loaded from disk or from a primary.
  public boolean isLoading() {
    return loading.isOn() || isLoadingFromPrimary.getAsBoolean();
  }

  /// The location and options of the RDB file under the current settings.
  public static SnapshotSettings snapshotSettings(Config config) {
    RdbSave.Uses uses =
        switch (config.memory.maxmemoryPolicy.get()) {
          case ALLKEYS_LRU, VOLATILE_LRU -> RdbSave.Uses.IDLE;
          case ALLKEYS_LFU, VOLATILE_LFU -> RdbSave.Uses.FREQUENCY;
          default -> RdbSave.Uses.NONE;
        };
    return new SnapshotSettings(
        config.general.dir.get(),
        config.snapshots.dbfilename.get(),
        config.snapshots.rdbCompression.get(),
        config.snapshots.rdbChecksum.get(),
        config.snapshots.rdbSaveIncrementalFsync.get(),
        uses);
  }
}
