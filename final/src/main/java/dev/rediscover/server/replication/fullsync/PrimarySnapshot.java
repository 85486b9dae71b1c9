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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The snapshot that a primary sends, until it is loaded: in the place of what the node has, or beside that,
/// and then it takes the place at once (`repl-diskless-load swapdb`).
///
/// In the second case clients read what the node has meanwhile, if that is the same data, only older. Data of
/// another stream have nothing to do with what they ask for: they wait, as they do in the first case.
///
/// Thread: engine.
/// Invariant: the node's data change only when the snapshot is whole.
public final class PrimarySnapshot {
  private static final Logger LOG = LoggerFactory.getLogger(PrimarySnapshot.class);
  private static final long SLICE_NANOS = 1_000_000;

  private final NodeContext context;
  private final AppendOnlyFile log;
  private final CollectionFormats formats;

  /// Null if none is under way, or it can't be kept.
  private SnapshotInbox inbox;

  private boolean isBesides;
  private boolean isServed;

  /// The first slice was all of it: whoever goes on hears of that.
  private boolean isWhole;

  private Pace pace;

  /// What has become of a snapshot that is being loaded.
  public enum Progress {
    /// None is.
    NONE,
    MORE,
    /// There is more, but not before a millisecond has passed: see [Pace].
    WAITS,
    WHOLE,
    /// It's given up.
    FAILED
  }

  public PrimarySnapshot(NodeContext context, AppendOnlyFile log, CollectionFormats formats) {
    this.context = context;
    this.log = log;
    this.formats = formats;
  }

  /// One begins to come.
  ///
  /// @param length of the snapshot, or -1 if nobody knows yet
  /// @param isOfSameStream whether what the node has is an older state of the same data
  public void begin(long length, boolean isOfSameStream) {
    giveUp();
    isBesides = context.config().replication.replDisklessLoad.get().equals("swapdb");
    isServed = isBesides && isOfSameStream;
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

  /// All of it has come, and it's loaded from here on. The first slice is at once, so that nobody is told to
  /// wait for a few keys.
  ///
  /// @return whether it could be kept and isn't damaged, as far as we know
  public boolean load() {
    if (inbox == null) {
      return false;
    }
    LOG.info("Loading the primary's snapshot, {} bytes", inbox.received());
    if (isBesides && !context.engine().budget().fitsBeside(inbox.memoryBytes())) {
      LOG.warn("Discarding the old data set before the load: memory cannot hold both");
      isBesides = false;
      isServed = false;
    }
    if (!isBesides) {
      log.suspend();
    }
    pace = new Pace(context.config().snapshots.keyLoadDelay::get);
    inbox.begin(target(), formats);
    Progress progress = slice();
    isWhole = progress == Progress.WHOLE;
    return progress != Progress.FAILED;
  }

  private Databases target() {
    return isBesides ? context.engine().keyspaces().besides() : context.engine().databases();
  }

  private boolean isLoading() {
    return inbox != null && inbox.loads();
  }

  /// Whether it has taken the place of the node's data, which are gone: little by little, or all at once.
  public boolean isInPlace() {
    return isLoading() && (isWhole || !isBesides);
  }

  /// Whether clients have to wait for it.
  public boolean holdsUp() {
    return isInPlace() && !isWhole || inbox != null && isBesides && !isServed;
  }

  /// Whether one is on its way, or being loaded, beside the node's data, which are served meanwhile.
  public boolean isServed() {
    return inbox != null && isServed;
  }

  /// Goes on loading.
  public Progress goOn() {
    if (!isLoading()) {
      return Progress.NONE;
    }
    return isWhole ? Progress.WHOLE : slice();
  }

  private Progress slice() {
    try {
      if (!step()) {
        return Progress.WHOLE;
      }
      return mustWait() ? Progress.WAITS : Progress.MORE;
    } catch (RdbException | StoreException damaged) {
      LOG.warn("Cannot load the primary's snapshot: {}", damaged.getMessage());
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
    if (!context.engine().budget().makeRoomForLoad()) {
      return true;
    }
    boolean more =
        context.config().snapshots.keyLoadDelay.get() == 0
            ? inbox.step(SLICE_NANOS)
            : mustWait() || inbox.step(0, 1);
    if (!more && isBesides) {
      log.suspend();
      context.engine().keyspaces().takeOver();
    }
    return more;
  }

  private boolean mustWait() {
    return pace.mustWait(inbox.keys());
  }

  /// All of it was loaded.
  ///
  /// @return the database that the stream is in behind it
  public int end() {
    int database = inbox.streamDatabase();
    inbox.close();
    inbox = null;
    isWhole = false;
    log.resume();
    return database;
  }

  /// It's not wanted any more. What is half loaded goes.
  public void giveUp() {
    if (isLoading()) {
      SnapshotInbox.clear(target());
    }
    isWhole = false;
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
