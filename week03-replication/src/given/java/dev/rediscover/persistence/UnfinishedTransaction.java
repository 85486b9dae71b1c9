package dev.rediscover.persistence;

import dev.rediscover.persistence.LogReader.Found;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// Recognizes an AOF that ends in a transaction whose first part was synced.
///
/// The server writes a large or slow transaction in several batches, and can stop between them.
/// [LogScan] takes a checksum line after the `MULTI` as proof of corruption. But if every checksum
/// matches and no `EXEC` precedes the last one, the transaction is only a torn write.
///
/// Thread: any one at a time.
@NullMarked
final class UnfinishedTransaction {
  private UnfinishedTransaction() {}

  /// Returns the end of the valid prefix if `defect` is such a transaction.
  ///
  /// @throws DamagedLogException `defect` itself otherwise
  static LogEnd drop(DataFile file, DamagedLogException defect) throws IOException {
    long start = defect.offset();
    LogReader reader = new LogReader(defect.file(), file, start);
    if (nextOrTorn(reader) != Found.ENTRY || !reader.is("MULTI")) {
      throw defect;
    }
    // The dropped checksums also cover bytes before the MULTI, which the next one must cover again.
    long uncovered = Long.MAX_VALUE;
    Found found = nextOrTorn(reader);
    while (found == Found.NOTE || (found == Found.ENTRY && !reader.is("EXEC"))) {
      Sums.Sum checksum = found == Found.NOTE ? Sums.parse(reader.note()) : null;
      if (checksum != null) {
        if (!Sums.holds(checksum, file, reader.entryStart())) {
          throw defect;
        }
        uncovered = Math.min(uncovered, reader.entryStart() - checksum.length());
      }
      found = nextOrTorn(reader);
    }
    if (found == Found.ENTRY || uncovered > start || Sums.isAfter(file, reader.entryStart())) {
      throw defect;
    }
    return new LogEnd(defect.file(), start, uncovered, file.size(), defect.what());
  }

  private static Found nextOrTorn(LogReader reader) throws IOException {
    try {
      return reader.next();
    } catch (DamagedLogException _) {
      return Found.TORN;
    }
  }
}
