package dev.rediscover.storage;

import dev.rediscover.config.SavePoints;
import dev.rediscover.engine.Engine;

/// How the snapshots into the file went so far, and what has changed since the last one.
///
/// ```
///   changes   ──────┬─────────────────┬───────▶
///                   │ a snapshot      │ it's in its file: what changed since it began
///                   │ begins          │ is all that isn't saved
/// ```
///
/// Thread: engine.
public final class SaveHistory {
  /// How long after a failure it is tried again by itself.
  private static final long RETRY_MILLIS = 5000;

  private final Engine engine;

  private long startMillis;
  private long changesAtStart;

  private long changesSaved;
  private long lastSaveMillis;
  private long lastSeconds = -1;
  private boolean lastFailed;
  private long count;
  private long lastBytes;
  private boolean isScheduled;

  SaveHistory(Engine engine) {
    this.engine = engine;
    this.lastSaveMillis = engine.nowMillis();
  }

  /// One begins: its point in time is now.
  void begins() {
    startMillis = engine.nowMillis();
    changesAtStart = engine.changes();
    isScheduled = false;
  }

  /// Makes a save due, whatever the save points say.
  public void schedule() {
    isScheduled = true;
  }

  /// It has ended.
  ///
  /// @param well whether it's in its file
  /// @param bytes the most that it took at a time, besides what the node holds
  void ended(boolean well, long bytes) {
    lastBytes = bytes;
    lastSeconds = seconds();
    if (well) {
      count++;
      lastFailed = false;
      lastSaveMillis = engine.nowMillis();
      changesSaved = changesAtStart;
    }
  }

  /// One in the background has failed, or could not begin.
  void failedInBackground() {
    lastFailed = true;
  }

  /// Counts the changes of the running command as saved.
  void alsoSaved(long changes) {
    changesSaved += changes;
  }

  /// Counts changes that no command has made, so that they reach a save point too.
  public void addChanges(long changes) {
    changesSaved -= changes;
    changesAtStart -= changes;
  }

  /// What the node holds is in a file.
  void forgetChanges() {
    changesSaved = engine.changes();
  }

  /// What the node holds was loaded from its file just now.
  public void loaded() {
    forgetChanges();
    lastSaveMillis = engine.nowMillis();
  }

  /// Whether it's time for one.
  boolean isDue(SavePoints points) {
    long now = engine.nowMillis();
    boolean mayTry = !lastFailed || now - startMillis > RETRY_MILLIS;
    return isScheduled || mayTry && points.isDue((now - lastSaveMillis) / 1000, changes());
  }

  /// How long the one that is under way has taken, in seconds.
  long seconds() {
    return (engine.nowMillis() - startMillis) / 1000;
  }

  /// Changes since the last snapshot.
  public long changes() {
    return engine.changes() - changesSaved;
  }

  /// When the last snapshot was finished, or when the node began.
  public long lastSaveMillis() {
    return lastSaveMillis;
  }

  /// Whether the last one in the background has failed, and none has ended well since. A SAVE that fails does
  /// not count: whoever asked for it is told.
  public boolean lastFailed() {
    return lastFailed;
  }

  /// How long the last one took, in seconds; -1 if there was none.
  public long lastSeconds() {
    return lastSeconds;
  }

  /// The most bytes that the last one took at a time, besides what the node holds.
  public long lastBytes() {
    return lastBytes;
  }

  /// Snapshots since the start.
  public long count() {
    return count;
  }
}
