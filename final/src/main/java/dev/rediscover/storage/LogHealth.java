package dev.rediscover.storage;

import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.persistence.AppendLog;
import java.io.IOException;
import java.nio.file.FileSystemException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// How the disk does with the append log: whether it takes writes, and whether it follows. What changes is
/// said in the server's log.
///
/// Thread: engine.
final class LogHealth {
  private static final Logger LOG = LoggerFactory.getLogger(LogHealth.class);

  private String refusal;
  private boolean isBehind;
  private long delays;

  /// Looks at the log that is written.
  ///
  /// @param writer null if there is none
  /// @return whether clients have to wait who need not have before, or no longer
  boolean look(LogWriter writer, MemoryCeiling ceiling) {
    boolean refuses = writer != null && writer.log().refusesWrites();
    if (refuses && refusal == null) {
      refusal = reason(writer);
      LOG.warn(
          "Error writing to the AOF file: {}. Writes are refused until the error clears.", refusal);
    } else if (!refuses && refusal != null) {
      refusal = null;
      LOG.warn("AOF write error looks solved, Redis can write again.");
    }
    boolean before = isBehind;
    isBehind = writer != null && writer.isBehind();
    isBehind |= writer != null && isOutOfBuffer(writer.log(), ceiling);
    if (isBehind && !before) {
      delays++;
      LOG.info("The disk cannot keep up with the AOF, so writes are paused.");
    }
    return isBehind != before;
  }

  private static boolean isOutOfBuffer(AppendLog log, MemoryCeiling ceiling) {
    return log.failure() == null && log.appended() - log.written() > ceiling.diskQueueBytesMax();
  }

  /// Why the disk has failed, as the system says it.
  static String reason(LogWriter writer) {
    IOException failure = writer.log().failure();
    String said = failure instanceof FileSystemException file ? file.getReason() : message(failure);
    return said == null ? "Input/output error" : said;
  }

  private static String message(IOException failure) {
    return failure == null ? null : failure.getMessage();
  }

  /// Why writes are to be refused, or null.
  String refusal() {
    return refusal;
  }

  /// Whether writes are to wait.
  boolean isBehind() {
    return isBehind;
  }

  /// How often they had to.
  long delays() {
    return delays;
  }

  /// Sets back to 0 what INFO counts.
  void reset() {
    delays = 0;
  }
}
