package dev.rediscover.server.replication.fullsync;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Databases;
import dev.rediscover.persistence.RdbException;
import dev.rediscover.rdb.CollectionFormats;
import dev.rediscover.replication.SnapshotInbox;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.storage.AppendOnlyFile;
import dev.rediscover.storage.Pace;
import dev.rediscover.store.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The snapshot that a primary sends. It is stored in a file, loaded beside the node's data, and
/// replaces them only when all of it has loaded. If memory cannot hold both, the old data is
/// discarded first, and the node [#lacksData()] until a load succeeds.
///
/// Clients get `LOADING` during the load. With `repl-diskless-load swapdb` they read the old data
/// instead, if it has the same replication ID.
///
/// Thread: engine.
public final class PrimarySnapshot {
  /// What an operator can do while the node [#lacksData()].
  public static final String REMEDY =
      "This replica has discarded its data for a full resync, so it answers LOADING and saves"
          + " nothing until one succeeds. Repair the primary, follow another one with REPLICAOF,"
          + " or restart this server to load its own files.";

  private static final Logger LOG = LoggerFactory.getLogger(PrimarySnapshot.class);
  private static final long SLICE_NANOS = 1_000_000;

  private final NodeContext context;
  private final AppendOnlyFile log;
  private final CollectionFormats formats;
  private final Runnable lacksDataChanged;

  /// Null if none is under way, or it can't be kept.
  private SnapshotInbox inbox;

  private boolean isSwapDb;
  private boolean isBesides;
  private boolean isServed;
  private boolean lacksData;
  private Pace pace;

  /// What has become of a snapshot that is being loaded.
  public enum Progress {
    MORE,
    /// There is more, but not before a millisecond has passed: see [Pace].
    WAITS,
    WHOLE,
    /// It's given up.
    FAILED
  }

  /// @param lacksDataChanged runs when the result of [#lacksData()] has changed
  public PrimarySnapshot(
      NodeContext context,
      AppendOnlyFile log,
      CollectionFormats formats,
      Runnable lacksDataChanged) {
    this.context = context;
    this.log = log;
    this.formats = formats;
    this.lacksDataChanged = lacksDataChanged;
  }

  /// One begins to come.
  ///
  /// @param length of the snapshot, or -1 if nobody knows yet
  /// @param isOfSameStream whether what the node has is an older state of the same data
  public void begin(long length, boolean isOfSameStream) {
    giveUp();
    isSwapDb = context.config().replication.replDisklessLoad.get().equals("swapdb");
    isServed = isSwapDb && isOfSameStream;
    try {
      inbox = new SnapshotInbox(context.config().general.dir.get(), length);
    } catch (IOException noFile) {
      LOG.warn("Cannot store the primary's snapshot: {}", noFile.getMessage());
    }
  }

  /// More of it has come.
  public void write(Slice bytes) {
    if (inbox == null) {
      return;
    }
    try {
      inbox.write(bytes);
    } catch (IOException full) {
      LOG.warn("Cannot store the primary's snapshot: {}", full.getMessage());
      giveUp();
    }
  }

  /// The transfer is complete. [#goOn()] does the loading.
  public void load() {
    if (inbox == null) {
      return;
    }
    LOG.info("Loading the primary's snapshot, {} bytes", inbox.received());
    discardOldDataUnlessRoomFor(inbox.memoryBytes());
    isBesides = hasData() || isServed();
    pace = new Pace(context.config().snapshots.keyLoadDelay::get);
    inbox.begin(target(), formats);
  }

  private boolean hasData() {
    Databases databases = context.engine().databases();
    return databases.size() > 0 || !databases.libraries().isEmpty();
  }

  private void discardOldDataUnlessRoomFor(long bytes) {
    if (!hasData() || (context.engine().budget().fitsBeside(bytes) && !wouldEvictFor(bytes))) {
      return;
    }
    LOG.warn("Discarding the old data set before the load: memory cannot hold both");
    lacksData = true;
    log.suspend();
    lacksDataChanged.run();
    clear(context.engine().databases());
  }

  /// Both data sets count for `maxmemory`, and eviction could take keys from the new one.
  private boolean wouldEvictFor(long bytes) {
    long limit = context.engine().housekeeping().memoryLimit().maxBytes();
    return !context.config().replication.replicaIgnoreMaxmemory.get()
        && limit > 0
        && bytes > limit - context.engine().memory().limitedBytes();
  }

  private static void clear(Databases databases) {
    SnapshotInbox.clear(databases);
    databases.libraries(List.of());
  }

  private Databases target() {
    return isBesides ? context.engine().keyspaces().besides() : context.engine().databases();
  }

  private boolean isLoading() {
    return inbox != null && inbox.loads();
  }

  /// Whether the old data was discarded and no snapshot has replaced it yet. The node must then
  /// neither serve nor save its databases, whatever its role and its link.
  public boolean lacksData() {
    return lacksData;
  }

  /// Whether the node's databases hold neither the old data nor the whole snapshot.
  public boolean isIncomplete() {
    return lacksData || (isLoading() && !isBesides);
  }

  /// Whether clients have to wait for it.
  public boolean holdsUp() {
    return lacksData || (!isServed() && (isLoading() || (inbox != null && isSwapDb)));
  }

  /// Whether one is on its way, or being loaded, beside the node's data, which are served meanwhile.
  public boolean isServed() {
    return inbox != null && isServed && !lacksData;
  }

  /// Loads one slice, after [#load()].
  public Progress goOn() {
    if (inbox == null) {
      return Progress.FAILED;
    }
    try {
      if (!step()) {
        return Progress.WHOLE;
      }
      return mustWait() ? Progress.WAITS : Progress.MORE;
    } catch (RdbException | StoreException | UncheckedIOException damaged) {
      LOG.warn(
          "Cannot load the primary's snapshot: {} {}",
          damaged.getMessage(),
          lacksData ? REMEDY : "This replica keeps its data and retries.");
      giveUp();
      return Progress.FAILED;
    } catch (RuntimeException | Error fault) {
      // The next slice would continue after the key that was not stored.
      context.engine().failStop().stop(fault);
      throw fault;
    }
  }

  /// @return whether there is more
  private boolean step() {
    if (isBesides) {
      // The size in the snapshot's header is only an estimate.
      discardOldDataUnlessRoomFor(0);
    }
    if (!context.engine().budget().makeRoomForLoad()) {
      return true;
    }
    return context.config().snapshots.keyLoadDelay.get() == 0
        ? inbox.step(SLICE_NANOS)
        : mustWait() || inbox.step(0, 1);
  }

  private boolean mustWait() {
    return pace.mustWait(inbox.keys());
  }

  /// Makes the loaded snapshot the node's data set, and starts a new AOF from it.
  ///
  /// @return the database that the stream is in behind it
  public int end() {
    int database = inbox.streamDatabase();
    inbox.close();
    inbox = null;
    log.suspend();
    if (isBesides) {
      context.engine().keyspaces().takeOver();
    }
    log.resume();
    if (lacksData) {
      lacksData = false;
      lacksDataChanged.run();
    }
    return database;
  }

  /// It's not wanted any more. What is half loaded goes.
  public void giveUp() {
    if (isLoading()) {
      clear(target());
    }
    if (inbox != null) {
      inbox.close();
      inbox = null;
    }
  }

  /// Bytes that have come; -1 if none is under way.
  public long receivedBytes() {
    return inbox == null ? -1 : inbox.received();
  }

  /// Bytes of all of it; -1 if nobody knows.
  public long length() {
    return inbox == null ? -1 : inbox.length();
  }

  /// Bytes that were loaded.
  public long loadedBytes() {
    return inbox == null ? 0 : inbox.loaded();
  }
}
