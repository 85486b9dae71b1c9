package dev.rediscover.persistence;

import dev.rediscover.bytes.Slice;
import org.jspecify.annotations.NullMarked;

/// Buffers AOF commands, hands them to the disk thread in batches, and tracks their progress.
/// Offsets count bytes since the log was opened, across all of its files.
///
/// ```
///   | stable storage | page cache |   batch   |  pending  |
///   0             durable      written      taken      appended
/// ```
///
/// Thread: engine; the disk thread reads [#batch] while it is in flight.
/// Invariant: `durable <= written <= taken <= appended`.
@NullMarked
final class AofBuffer {
  final LogBuffer pending = new LogBuffer();
  final LogBuffer batch;
  boolean inFlight;

  long appended;
  long taken;
  long written;
  long durable;

  /// The database of the latest SELECT, or -1 if the next command needs a SELECT in any case.
  int selectedDatabase = -1;

  /// The offset at which the current file ends, or `Long.MAX_VALUE` if no file switch is in
  /// progress. [AppendLog] resets it once it has closed that file.
  long fileEnd = Long.MAX_VALUE;

  AofBuffer(LogBuffer batch) {
    this.batch = batch;
  }

  /// Exercise 3.1: buffers a command, after a SELECT unless its database is already selected.
  ///
  /// @param entry the command in RESP
  void append(int database, Slice entry) {
    throw new UnsupportedOperationException(
        "exercise 3.1: buffer the command, after a SELECT if its database differs");
  }

  /// Exercise 3.1: moves [#bytesReadyForBatch()] pending bytes to the end of the batch, which is
  /// then in flight even if it is empty.
  ///
  /// @throws IllegalStateException if a batch is already in flight
  void take() {
    if (inFlight) {
      throw new IllegalStateException("a batch is already in flight");
    }
    throw new UnsupportedOperationException("exercise 3.1: form the next batch");
  }

  /// Exercise 3.1: records how far the batch in flight got. If it was not written, its bytes stay
  /// in [#batch] for the retry.
  void complete(boolean wasWritten, boolean isDurable) {
    throw new UnsupportedOperationException(
        "exercise 3.1: end the batch, and advance the offsets as far as it got");
  }

  /// How many pending bytes the next batch takes: all of them, except during a file switch.
  int bytesReadyForBatch() {
    return (int) (Math.min(appended, fileEnd) - taken);
  }

  /// Buffers an annotation, a complete comment line that belongs to no database.
  void annotate(Slice line) {
    pending.append(line);
    appended += line.length();
  }

  /// Ends the current file after the bytes appended so far. The next command belongs to
  /// a new file, which has no selected database.
  ///
  /// @throws IllegalStateException if the previous switch is still in progress
  void switchFile() {
    if (fileEnd != Long.MAX_VALUE) {
      throw new IllegalStateException("the previous file switch is still in progress");
    }
    fileEnd = appended;
    selectedDatabase = -1;
  }
}
