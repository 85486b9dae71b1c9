package dev.rediscover.storage;

import dev.rediscover.engine.Engine;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Loads data while clients are told that they have to wait: a step in each turn of the event loop.
///
/// Thread: engine.
public final class Loading {
  private static final Logger LOG = LoggerFactory.getLogger(Loading.class);

  /// Between two lines of progress in the log.
  private static final long PROGRESS_MILLIS = 2_000;

  private static final long WAIT_MILLIS = 1;

  /// Keys or commands in a step: about a millisecond of small ones.
  private static final int STEP = 2_000;

  private final Engine engine;
  private final EngineLoop loop;
  private final LongSupplier keyDelayMicros;

  private DataLoad load;
  private Consumer<IOException> end;
  private boolean isHeldUp;
  private String error;
  private Pace pace;
  private long pacedSteps;
  private long startMillis;
  private long progressMillis;
  private long loadedKeys;
  private long expiredKeys;

  /// @param keyDelayMicros how long each key takes at least: see [Pace]
  public Loading(Engine engine, EngineLoop loop, LongSupplier keyDelayMicros) {
    this.engine = engine;
    this.loop = loop;
    this.keyDelayMicros = keyDelayMicros;
  }

  /// Whether it is under way: then clients have to wait.
  public boolean isOn() {
    return load != null || isHeldUp;
  }

  /// Lets clients wait on although all is loaded, or no longer: something else has to come before them.
  public void holdUp(boolean yes) {
    isHeldUp = yes;
  }

  /// Says why the data cannot be loaded for now. Clients get this error instead of LOADING.
  ///
  /// @param reply an error code and a message, or null once the obstacle is gone
  public void setError(String reply) {
    error = reply;
  }

  /// The reply from [#setError], or null.
  public String error() {
    return error;
  }

  /// Begins to load into an empty node.
  ///
  /// @param whenDone gets null, or why it could not be loaded: the node holds a part of it then
  public void begin(DataLoad data, Consumer<IOException> whenDone) {
    begin(data);
    end = whenDone;
    loop.nextTurn(this::goOn);
  }

  private void begin(DataLoad data) {
    load = data;
    pace = new Pace(keyDelayMicros);
    pacedSteps = 0;
    startMillis = System.currentTimeMillis();
    progressMillis = startMillis;
    engine.applying(true);
  }

  /// Loads while everybody waits, into what there is: DEBUG RELOAD.
  ///
  /// @throws IOException if it can't be loaded: the node holds a part of it then
  public void now(DataLoad data) throws IOException {
    begin(data);
    try {
      while (step()) {
        Thread.onSpinWait();
      }
    } finally {
      end();
    }
  }

  private boolean step() throws IOException {
    if (!engine.budget().makeRoomForLoad()) {
      return true;
    }
    if (keyDelayMicros.getAsLong() == 0) {
      return load.step(STEP);
    }
    if (pace.mustWait(pacedSteps)) {
      return true;
    }
    pacedSteps++;
    return load.step(1);
  }

  private void goOn() {
    IOException failure = null;
    try {
      if (step()) {
        tellProgress();
        if (load.isWaiting() || pace.mustWait(pacedSteps)) {
          loop.schedule(this::goOn, WAIT_MILLIS);
        } else {
          loop.nextTurn(this::goOn);
        }
        return;
      }
      LOG.info(
          "DB loaded from {}: {} keys, {} expired keys skipped, {} ms",
          load.file(),
          engine.databases().size(),
          load.expired(),
          System.currentTimeMillis() - startMillis);
    } catch (IOException failed) {
      failure = failed;
    } catch (RuntimeException | AssertionError bug) {
      failure = new IOException(load.file() + " can't be loaded: " + bug, bug);
    }
    end();
    end.accept(failure);
  }

  private void end() {
    loadedKeys = load.keys();
    expiredKeys = load.expired();
    load.close();
    load = null;
    engine.applying(false);
  }

  private void tellProgress() {
    long now = System.currentTimeMillis();
    if (now - progressMillis >= PROGRESS_MILLIS) {
      progressMillis = now;
      LOG.info(
          "Loading {}: {} of {} MB, {} keys",
          load.file(),
          mega(loadedBytes()),
          mega(totalBytes()),
          engine.databases().size());
    }
  }

  private static long mega(long bytes) {
    return bytes >> 20;
  }

  /// When it began, in seconds since 1970.
  public long startSeconds() {
    return startMillis / 1000;
  }

  /// Bytes of the files.
  public long totalBytes() {
    return load == null ? 0 : load.totalBytes();
  }

  /// Bytes of them that were loaded.
  public long loadedBytes() {
    return load == null ? 0 : load.loadedBytes();
  }

  /// Bytes of memory that the data took where they were saved; 0 if nobody knows.
  public long usedBytes() {
    return load == null ? 0 : load.usedBytes();
  }

  /// How many seconds it will take, if it goes on as it did; at least 1.
  public long etaSeconds() {
    long millis = System.currentTimeMillis() - startMillis;
    long left = totalBytes() - loadedBytes();
    return Math.max(1, loadedBytes() == 0 ? 1 : millis * left / loadedBytes() / 1000);
  }

  /// Keys that the last one has loaded from a snapshot.
  public long loadedKeys() {
    return loadedKeys;
  }

  /// Keys that the last one has left out because their deadline was past.
  public long expiredKeys() {
    return expiredKeys;
  }
}
