package dev.rediscover.persistence;

import java.io.IOException;

/// What the disk is to do next for the log: write these bytes, then perhaps wait until they are safe.
/// One object, used again and again: there is never more than one work under way.
///
/// Thread: whoever has it: the engine fills it, the disk's thread carries it out, the engine reads how
/// it ended.
public final class DiskWork {
  private final LogBuffer bytes = new LogBuffer();
  private LogFile file;
  private boolean isSummed;
  private boolean isSynced;
  private boolean isLast;

  private final BatchWriter writer = new BatchWriter();
  private IOException failure;
  private long writeNanos;
  private long syncNanos;

  DiskWork() {}

  /// What is to be written: filled between two works.
  LogBuffer bytes() {
    return bytes;
  }

  /// Says what is to be done with the bytes.
  ///
  /// @param sums whether a line with a sum comes before the bytes: all before it is safe
  /// @param syncs whether it is to wait for the disk
  /// @param isLastOfFile whether a sum and the file's end follow
  void plan(LogFile target, boolean sums, boolean syncs, boolean isLastOfFile) {
    file = target;
    isSummed = sums;
    isSynced = syncs;
    isLast = isLastOfFile;
    writer.written = false;
    writer.durable = false;
    failure = null;
  }

  /// Does it. Blocks; never throws.
  public void carryOut() {
    long start = System.nanoTime();
    long waitedBefore = file.waitedNanos();
    try {
      if (isSummed) {
        file.writeSum();
      }
      writer.flush(file, bytes, isSynced);
      if (isLast) {
        file.end();
      }
    } catch (IOException e) {
      failure = e;
    }
    syncNanos = file.waitedNanos() - waitedBefore;
    writeNanos = System.nanoTime() - start - syncNanos;
  }

  /// It did not end at all.
  void broken(Throwable bug) {
    failure = new IOException(bug.toString(), bug);
  }

  /// Whether the bytes are in the file.
  public boolean isWritten() {
    return writer.written;
  }

  /// Whether they, and all that was written before, are safe.
  public boolean isSafe() {
    return writer.durable;
  }

  /// Why it did not end well, or null.
  public IOException failure() {
    return failure;
  }

  /// How long it took to write.
  public long writeNanos() {
    return writeNanos;
  }

  /// How long it took until that was safe.
  public long syncNanos() {
    return syncNanos;
  }

  /// Whether it waits for the disk.
  public boolean isSynced() {
    return isSynced;
  }

  /// Whether the file is closed at its end.
  boolean isLast() {
    return isLast;
  }

  boolean isSummed() {
    return isSummed;
  }
}
