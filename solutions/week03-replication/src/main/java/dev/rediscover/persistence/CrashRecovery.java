package dev.rediscover.persistence;

import dev.rediscover.persistence.LogReader.Found;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Scans one AOF file before replay. It finds the valid prefix, and decides whether the rest is a
/// torn write, which the server drops, or corruption, which prevents it from starting.
///
/// Thread: any one at a time.
@NullMarked
final class CrashRecovery {
  static final String TORN_RECORD = "the file ends in the middle of an entry";
  static final String UNFINISHED_TRANSACTION = "the file ends in the middle of a transaction";

  final LogReader reader;
  final AofIntegrity integrity;

  /// The file offset at which the valid prefix ends. It starts at the first record.
  long validEnd;

  CrashRecovery(LogReader reader, AofIntegrity integrity) {
    this.reader = reader;
    this.integrity = integrity;
    this.validEnd = reader.entryStart();
  }

  /// Exercise 3.2: reads records until [Found#END] or the first defect, and advances [#validEnd].
  ///
  /// @return [#TORN_RECORD], [#UNFINISHED_TRANSACTION], or null if the file is intact
  /// @throws DamagedLogException if a record is malformed or a checksum does not match
  @Nullable String scan() throws IOException {
    // exercise 3.2 begin: advance the valid prefix over complete records and transactions
    boolean inTransaction = false;
    for (Found found = reader.next(); found != Found.END; found = reader.next()) {
      if (found == Found.TORN) {
        return TORN_RECORD;
      } else if (found == Found.NOTE) {
        integrity.verify(reader);
      } else if (reader.is("MULTI")) {
        inTransaction = true;
      } else if (reader.is("EXEC")) {
        inTransaction = false;
      }
      if (!inTransaction) {
        validEnd = reader.entryEnd();
      }
    }
    return inTransaction ? UNFINISHED_TRANSACTION : null;
    // exercise 3.2 end
  }

  /// Exercise 3.2: scans the file, and leaves the end of its valid prefix in [#validEnd].
  ///
  /// @return why the bytes after the valid prefix are dropped, or null if the file is intact
  /// @throws DamagedLogException if the defect is corruption
  @Nullable String recover() throws IOException {
    // exercise 3.2 begin: scan the file, and tell a torn write from corruption
    String reason = scanToFirstDefect();
    if (reason != null && integrity.hasChecksumFrom(validEnd)) {
      throw integrity.corruption(validEnd, reason);
    }
    return reason;
    // exercise 3.2 end
  }

  /// Like [#scan()], but it also returns the reason for a malformed record or a checksum mismatch,
  /// and moves [#validEnd] back before the damaged bytes.
  ///
  /// @throws DamagedLogException if the AOF has no checksums to show where its unsynced tail
  ///     begins, and the malformed bytes are not just the zeros that a power loss leaves
  @Nullable String scanToFirstDefect() throws IOException {
    try {
      return scan();
    } catch (DamagedLogException e) {
      validEnd = Math.min(validEnd, e.offset());
      if (!integrity.usesChecksums() && !integrity.isZeroFrom(validEnd)) {
        throw integrity.corruption(validEnd, e.what());
      }
      return e.what();
    }
  }
}
