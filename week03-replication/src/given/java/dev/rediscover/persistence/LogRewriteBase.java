package dev.rediscover.persistence;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The given part of [LogRewrite]: its state, and the steps before the snapshot is published.
@NullMarked
@SuppressWarnings("NullAway.Init") // The subclass's constructor and open() set the fields.
public abstract class LogRewriteBase {
  static final String TEMPORARY = "temp-rewrite.";

  enum State {
    NEW,
    OPENED,
    BEGUN,
    PUBLISHED,
    ENDED
  }

  LogFolder folder;

  /// Null if the AOF is off.
  @Nullable AppendLog log;

  boolean beginsLog;
  State state = State.NEW;

  /// The new base file.
  LogPart base;

  /// The first incremental file that the new base file does not contain.
  LogPart first;

  @Nullable LogFile increment;

  /// The temporary file that receives the snapshot.
  DataFile snapshot;

  LogRewriteBase() {}

  /// Step 1, on the disk thread: creates the temporary file and the next incremental file.
  public void open() throws IOException {
    changeState(State.NEW, State.OPENED);
    folder.forgetAhead();
    first = folder.manifest().nextIncrement(folder.log());
    snapshot = folder.directory().create(temporaryFileName());
    if (log != null) {
      increment = folder.openNew();
    } else if (beginsLog) {
      increment = folder.openAhead();
    }
  }

  /// The incremental file that follows the new base file, or null if the AOF is off.
  public @Nullable LogFile increment() {
    return increment;
  }

  /// Step 2, on the engine thread: switches files. The snapshot must begin before the next command.
  ///
  /// @return the file for the snapshot, which the caller must not close
  public DataFile begin() {
    changeState(State.OPENED, State.BEGUN);
    if (log != null) {
      log.switchTo(increment);
    }
    return snapshot;
  }

  /// On the engine thread: whether the old incremental file is complete, so that step 4 may run.
  public boolean mayPublish() {
    return state == State.BEGUN && (log == null || !log.isSwitching());
  }

  /// On the engine thread: tells the log that step 4 is done.
  public void published() {
    if (log != null) {
      log.rewritten();
    }
  }

  /// On the disk thread: gives up after a failed step. An existing AOF continues with one more
  /// incremental file. An AOF that this rewrite was to start must not be written any more.
  public void abandon() {
    state = State.ENDED;
    try {
      if (snapshot != null) {
        snapshot.close();
        if (folder.directory().exists(temporaryFileName())) {
          folder.directory().delete(temporaryFileName());
        }
      }
      folder.forgetAhead();
    } catch (IOException e) {
      // A leftover file is harmless, because the next rewrite deletes or empties it.
    }
  }

  String temporaryFileName() {
    return TEMPORARY + base.name();
  }

  void changeState(State from, State to) {
    if (state != from) {
      throw new IllegalStateException("a step out of order: " + from + " is due, it is " + state);
    }
    state = to;
  }
}
