package dev.rediscover.storage;

import dev.rediscover.config.SavePoints;
import dev.rediscover.engine.Engine;
import dev.rediscover.persistence.RdbInfo;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.persistence.SnapshotRun;
import dev.rediscover.persistence.ValueFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the RDB file: for SAVE and BGSAVE, at save points, after FLUSHALL and at shutdown.
/// [SaveHistory] decides when a save is due.
///
/// Thread: engine.
@NullMarked
public final class RdbSaver implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RdbSaver.class);

  /// `Idle` and `Saving` alternate until the final save. A blocking save needs no state, because
  /// nothing else runs on the engine thread meanwhile.
  private sealed interface State {}

  private record Idle() implements State {}

  /// A background save.
  private record Saving(SnapshotFile file, SnapshotWalk walk, RdbInfo header) implements State {}

  private record Stopped() implements State {}

  private final Engine engine;
  private final EngineLoop loop;
  private final ValueFormat format;
  private final RdbTarget target;
  private final Supplier<RdbInfo> header;
  private final LongSupplier keyDelayMicros;
  private final SaveHistory history;
  private final SnapshotLock lock = new SnapshotLock(this::isSaving);
  private final List<Consumer<Boolean>> listeners = new ArrayList<>();
  private State state = new Idle();

  /// Creates an idle saver.
  ///
  /// @param header the auxiliary fields of a file that is started now
  /// @param keyDelayMicros the minimum time per key, for tests
  public RdbSaver(
      Engine engine,
      EngineLoop loop,
      ValueFormat format,
      RdbTarget target,
      Supplier<RdbInfo> header,
      LongSupplier keyDelayMicros) {
    this.engine = engine;
    this.loop = loop;
    this.format = format;
    this.target = target;
    this.header = header;
    this.keyDelayMicros = keyDelayMicros;
    this.history = new SaveHistory(engine);
  }

  public RdbTarget target() {
    return target;
  }

  public SaveHistory history() {
    return history;
  }

  /// The lock that this saver shares with the other users of snapshots.
  public SnapshotLock lock() {
    return lock;
  }

  /// Adds a listener that is told whether each background save succeeded.
  public void addListener(Consumer<Boolean> listener) {
    listeners.add(listener);
  }

  /// Whether a background save is running.
  public boolean isSaving() {
    return state instanceof Saving;
  }

  /// Saves while all clients wait. No background save may be running.
  public void save() throws IOException {
    save(header.get());
  }

  private void save(RdbInfo info) throws IOException {
    SnapshotSettings settings = begin();
    SnapshotFile file = target.create(settings, engine.budget().ceiling());
    IOException failure;
    try {
      failure =
          new WaitingSave(engine.databases(), format)
              .write(file, settings, info, new Pace(keyDelayMicros));
    } catch (RuntimeException | OutOfMemoryError fault) {
      // Saving only reads the data, so the server can continue and try again.
      engine.memory().releaseSpare();
      file.abandon();
      failure = new IOException(fault.toString(), fault);
    }
    recordResult(failure, 0);
    if (failure != null) {
      throw failure;
    }
  }

  private SnapshotSettings begin() throws IOException {
    if (!(state instanceof Idle)) {
      throw new IOException(isSaving() ? "A save is running" : "The server is shutting down");
    }
    history.begins();
    return target.claim();
  }

  /// Starts a background save. The [#lock()] must be free.
  public void saveInBackground() throws IOException {
    SnapshotSettings settings;
    SnapshotFile file;
    try {
      settings = begin();
      file = target.create(settings, engine.budget().ceiling());
    } catch (IOException failure) {
      history.failedInBackground();
      throw failure;
    }
    RdbInfo info = header.get();
    var out = new RdbWriter(file.chunks(), settings.packs(), settings.sums());
    var pace = new Pace(keyDelayMicros);
    BooleanSupplier isFull = () -> file.chunks().isFull() || pace.mustWait(currentKeys());
    var run = new SnapshotRun(engine.databases(), out, format, settings.uses(), info, isFull);
    Runnable seal = () -> file.finish(failure -> loop.execute(() -> finish(file, failure)));
    LOG.info("Background saving started");
    var walk = new SnapshotWalk(engine, loop, run, file.chunks(), isFull, seal);
    state = new Saving(file, walk, info);
  }

  private void finish(SnapshotFile file, @Nullable IOException failure) {
    // The disk thread also reports saves that were cancelled in the meantime.
    if (state instanceof Saving saving && saving.file().equals(file)) {
      state = new Idle();
      engine.readClock();
      recordResult(failure, saving.walk().bytesMax());
      if (failure != null) {
        history.failedInBackground();
      }
      listeners.forEach(listener -> listener.accept(failure == null));
    }
  }

  private void recordResult(@Nullable IOException failure, long peakBytes) {
    history.ended(failure == null, peakBytes);
    if (failure == null) {
      LOG.info("DB saved on disk");
    } else {
      LOG.warn("The snapshot could not be saved: {}", reason(failure));
    }
  }

  private static String reason(IOException failure) {
    return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
  }

  /// Cancels the background save, if there is one.
  public void cancel() {
    if (state instanceof Saving saving) {
      state = new Idle();
      saving.walk().cancel();
      saving.file().abandon();
      LOG.info("Background saving cancelled");
      listeners.forEach(listener -> listener.accept(false));
    }
  }

  /// Replaces the file inside FLUSHALL, so that a crash after the reply cannot restore the keys. As
  /// in Redis, a failure does not fail the command. No background save may be running.
  ///
  /// @param changes those of the command, which the engine has not counted yet
  public void saveFlushed(long changes) {
    RdbInfo now = header.get();
    try {
      // The replication offset is still the one before FLUSHALL, so it does not describe this data.
      save(new RdbInfo(now.version(), now.createdSeconds(), now.usedBytes(), false, null));
      history.alsoSaved(changes);
    } catch (IOException failure) {
      LOG.warn("FLUSHALL could not replace the RDB file: {}", reason(failure));
      history.schedule();
    }
  }

  /// Starts a background save if one is due and the lock is free.
  public void startIfDue(SavePoints points) {
    if (state instanceof Idle && !lock.isHeld() && history.isDue(points)) {
      try {
        saveInBackground();
      } catch (IOException failure) {
        LOG.warn("The snapshot could not be started: {}", reason(failure));
      }
    }
  }

  /// Refuses all later saves.
  ///
  /// @param savesFirst whether to write a final snapshot
  /// @throws IOException if that fails, in which case the saver is not stopped
  public void stop(boolean savesFirst) throws IOException {
    if (!(state instanceof Stopped)) {
      cancel();
      if (savesFirst) {
        save();
      }
      close();
    }
  }

  /// The replication offset of the running save; null if there is no save or no offset.
  public RdbInfo.@Nullable Point currentPoint() {
    return state instanceof Saving saving ? saving.header().point() : null;
  }

  /// The duration of the running save, or -1.
  public long currentSeconds() {
    return isSaving() ? history.seconds() : -1;
  }

  /// The number of keys that the running save has written.
  public long currentKeys() {
    return state instanceof Saving saving ? saving.walk().keys() : 0;
  }

  /// The approximate number of keys that the running save will write.
  public long currentKeysTotal() {
    return state instanceof Saving saving ? saving.walk().keysInAll() : 0;
  }

  @Override
  public void close() {
    cancel();
    state = new Stopped();
    target.release();
  }
}
