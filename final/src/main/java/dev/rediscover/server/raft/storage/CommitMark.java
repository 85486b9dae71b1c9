package dev.rediscover.server.raft.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records, outside the log, the index of a committed entry on this member's disk. Raft never
/// truncates such an entry, so a log that ends before the mark has lost data.
///
/// The mark is a lower bound and needs no fsync: if a crash leaves it outdated, torn or missing,
/// it causes no alarm. The file holds the index and its complement, which reveals a torn write.
///
/// Thread: any; it writes on a thread of its own.
@NullMarked
public final class CommitMark implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CommitMark.class);
  private static final int BYTES = 2 * Long.BYTES;
  private static final long INTERVAL_MILLIS = 100;

  private final ScheduledExecutorService writer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("raft-commit-mark").factory());
  private long written;
  private boolean hasWarned;

  static Path file(Path group) {
    return group.resolve("commit-mark");
  }

  /// The recorded index, or -1 if there is no valid one.
  static long read(Path group) throws IOException {
    if (!Files.exists(file(group)) || Files.size(file(group)) != BYTES) {
      return -1;
    }
    ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file(group)));
    long index = content.getLong();
    return content.getLong() == ~index ? index : -1;
  }

  /// Keeps the mark in a group's directory current until [#close()].
  ///
  /// @param storedCommit the index of a committed and synced entry, or -1
  public void start(Path group, LongSupplier storedCommit) throws IOException {
    written = read(group);
    var _ =
        writer.scheduleWithFixedDelay(
            () -> advance(group, storedCommit.getAsLong()),
            0,
            INTERVAL_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  private void advance(Path group, long index) {
    if (index <= written) {
      return;
    }
    try {
      byte[] content = ByteBuffer.allocate(BYTES).putLong(index).putLong(~index).array();
      Files.write(file(group), content, CREATE, WRITE);
      written = index;
    } catch (IOException failed) {
      if (!hasWarned) {
        hasWarned = true;
        LOG.warn("Can't write {}: {}", file(group), failed.toString());
      }
    }
  }

  @Override
  public void close() {
    writer.close();
  }
}
