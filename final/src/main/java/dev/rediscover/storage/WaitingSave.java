package dev.rediscover.storage;

import dev.rediscover.command.Databases;
import dev.rediscover.persistence.RdbInfo;
import dev.rediscover.persistence.RdbSave;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.persistence.ValueFormat;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/// A snapshot that is written while all clients wait: SAVE, and the last one before the process ends.
///
/// Thread: engine.
///
/// @param format of values that are not byte strings
record WaitingSave(Databases databases, ValueFormat format) {
  private static final long WAIT_NANOS = 1_000_000;

  /// Writes it, and waits until it's safe.
  ///
  /// @param pace how long it takes at least
  /// @return why it could not be written, or null
  IOException write(SnapshotFile file, SnapshotSettings settings, RdbInfo info, Pace pace) {
    while (pace.mustWait(databases.size() - 1)) {
      LockSupport.parkNanos(this, WAIT_NANOS);
    }
    file.chunks().waits();
    RdbWriter out = new RdbWriter(file.chunks(), settings.packs(), settings.sums());
    new RdbSave(out, format, settings.uses()).writeAll(info, databases);
    IOException[] failure = new IOException[1];
    Semaphore ended = new Semaphore(0);
    file.finish(cause -> {
      failure[0] = cause;
      ended.release();
    });
    ended.acquireUninterruptibly();
    return failure[0];
  }
}
