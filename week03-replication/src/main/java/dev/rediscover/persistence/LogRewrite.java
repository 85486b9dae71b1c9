package dev.rediscover.persistence;

import java.io.IOException;

/// Makes the log short again while it is written to: a new base in the place of all that was logged.
///
/// ```
///   before     base 1   incr 1
///   1          base 1   incr 1   incr 2        an empty increment, and a manifest with it
///   2          base 1   incr 1 | incr 2 …      at one moment: entries go there, the snapshot begins
///   3          (temporary file) | incr 2 …     the snapshot is written, however long that takes
///   4          base 2            incr 2 …      it gets its name, and a manifest that forgets the rest
///   5                                          the files that are forgotten are deleted
/// ```
///
/// Whenever it ends in between, the manifest leads to files that hold every entry once. Each method is
/// one step, and says where it runs: those of the disk block, those of the engine do not.
///
/// A node that keeps no log yet begins one in the same way. Then increment 2 is in no manifest before
/// step 4: without its base it would say nothing.
///
/// Thread: one step after another, in the threads that they name.
public final class LogRewrite extends LogRewriteBase {
  /// @param format of the base's file: `rdb` or `aof`
  public LogRewrite(LogFolder folder, AppendLog log, String format) {
    this(folder, log, false, format);
  }

  /// The base of a node that keeps no log at the moment.
  ///
  /// @param beginsLog whether one begins with it, in [#increment()]
  /// @param format of the base's file: `rdb` or `aof`
  public LogRewrite(LogFolder folder, boolean beginsLog, String format) {
    this(folder, null, beginsLog, format);
  }

  private LogRewrite(LogFolder folder, AppendLog log, boolean beginsLog, String format) {
    this.folder = folder;
    this.log = log;
    this.beginsLog = beginsLog;
    this.base = folder.manifest().nextBase(folder.log(), format);
  }

  /// Exercise 3.3: step 4, on the disk thread. Closes the finished [#snapshot] file and makes it
  /// the [#base] in the stored manifest. The manifest must never list a file whose content or name
  /// is not durable.
  public void publish() throws IOException {
    go(State.BEGUN, State.PUBLISHED);
    throw new UnsupportedOperationException(
        "exercise 3.3: make the snapshot the durable base file of the manifest");
  }

  /// Disk: step 5.
  public void deleteHistory() throws IOException {
    go(State.PUBLISHED, State.ENDED);
    deleteHistory(folder);
  }

  /// Exercise 3.3: step 5, on the disk thread. Deletes the manifest's history files and removes
  /// them from the stored manifest. If it is interrupted, a later call must be able to finish the
  /// job.
  public static void deleteHistory(LogFolder folder) throws IOException {
    throw new UnsupportedOperationException(
        "exercise 3.3: delete the history files, so that a crash never orphans one");
  }

  private String temporary() {
    return temporaryFileName();
  }

  private void go(State from, State to) {
    changeState(from, to);
  }
}
